package parley.frontend.v1.community;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.common.primitives.Ints;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpenReports;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.talks.TalkReader;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.log.ReportText;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.v1.AddReportRequest;
import parley.proto.v1.CloseReportRequest;
import parley.proto.v1.CloseReportResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListReportsRequest;
import parley.proto.v1.ListReportsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Report;

/** Answers AddReport, ListReports and CloseReport. */
public record ReportMethods(Pages pages, TalkReader talks) {
  public static final List<Rpc<ReportMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getAddReportMethod(), "POST /v1/reports", ReportMethods::add)
              .fromAnywhere()
              .needs(TokenScope.WRITE_REPORTS),
          Rpc.of(ParleyGrpc.getListReportsMethod(), "GET /v1/reports", ReportMethods::list)
              .allow(Audience.ADMINISTRATORS)
              // Apps show a report in its notification.
              .onlyForRoutesWith(TokenScope.READ_NOTIFICATIONS),
          Rpc.of(
                  ParleyGrpc.getCloseReportMethod(),
                  "DELETE /v1/reports/{index}",
                  ReportMethods::close)
              .allow(Audience.ADMINISTRATORS));

  /** This many reports of any length fit into one answer of a replica. */
  private static final int AT_ONCE = 100;

  /** How many of the reported user's newest messages are searched for those to the reporter. */
  private static final int SEARCHED_MESSAGES = 1_024;

  private static final ApiError MANY_REPORTS =
      new ApiError(
          ErrorReason.TOO_MANY_REPORTS,
          "Many of your reports are still open. Try again when administrators have looked at"
              + " them.");

  /**
   * Reads as the host, because a block must not prevent a report. So the response and the errors
   * repeat only what the request has named.
   */
  private Report add(Call call, AddReportRequest request) {
    NamedUser user = call.user("user", request.getUser());
    if (!request.getAbout().isEmpty() || request.getAboutId() < 1) {
      user.checkDiffers(call.user("about", request.getAbout()), "report");
    }
    String text = new ReportText(request.getRulesList(), request.getText()).format();
    InputRules.checkChars("text", text, Command.Report.TEXT_CHARS_MAX);
    List<Long> named = request.getPostsList().stream().distinct().sorted().toList();
    InputRules.checkCount("posts", named.size(), Command.Report.POSTS_MAX, "posts", "for a report");
    named.forEach(index -> InputRules.checkIndex("posts", index));
    call.requireRoom("blocks, reports or links");
    call.sync();
    for (int rule : request.getRulesList()) {
      if (call.services().settings().rule(rule).isEmpty()) {
        throw new InvalidInput(
            "rules", ErrorReason.UNKNOWN_RULE, "the community has no rule {rule}", rule);
      }
    }
    ReportEvidence evidence = findEvidence(call, request, user, named);
    String about = evidence.author();
    List<String> told = CommunityReader.toTell(CommunityReader.readAsHost(call, ""), about);
    Command.Report report =
        new Command.Report(user.name(), about, evidence.indexes(), text, evidence.copy(), told, 0);
    CommandResult sent = call.submit(Write.of(report).sizedBy("posts"));
    sent.failWith(noUser(request), Outcome.INVALID_USER)
        .failWith(MANY_REPORTS, Outcome.TOO_MANY)
        .check();
    Report.Builder encoded =
        withoutPosts(sent.index(), (Command.Report) sent.command())
            .setAbout(request.getAbout())
            .addAllMessages(report.copiedMessages().stream().filter(named::contains).toList());
    report.posts().stream()
        .filter(named::contains)
        .forEach(post -> encoded.addPostsBuilder().setIndex(post).setAuthor(request.getAbout()));
    return encoded.build();
  }

  private ReportEvidence findEvidence(
      Call call, AddReportRequest request, NamedUser user, List<Long> named) {
    PrivateAccount account = call.actAs(user);
    Profile reported = findReported(call, request);
    Lookup lookup =
        request.getWithNewestMessages()
            ? call.newest(PostingKind.SENT.key(reported.getId()), SEARCHED_MESSAGES)
            : new Lookup();
    named.forEach(lookup::command);
    Map<Long, Command.TalkMessage> messages = talks.readForReport(call, user, account, lookup);
    Map<Long, Command> found = new HashMap<>(findPosts(call, user, named));
    found.putAll(messages);
    ReportEvidence evidence = ReportEvidence.of(reported.getName(), named, found);
    boolean hasOnlyIndexes =
        !named.isEmpty()
            && request.getText().isEmpty()
            && request.getRulesCount() == 0
            && !request.getWithNewestMessages();
    if (hasOnlyIndexes && evidence.indexes().isEmpty()) {
      throw request.getAbout().isEmpty()
          ? CallError.nothingAt(ErrorReason.POST_NOT_FOUND, "post by this user", named.get(0))
          : CallError.noPost("posts", reported.getName(), named.get(0));
    } else if (!evidence.fits()) {
      String text = "the posts are too long for one report: name fewer, or describe them";
      throw new InvalidInput("posts", ErrorReason.REQUEST_TOO_LARGE, text);
    }
    return evidence.withNewest(messages);
  }

  /**
   * Ignores blocks, but not groups. Otherwise an administrator could read any post by reporting it.
   */
  private static Map<Long, Command> findPosts(Call call, NamedUser user, List<Long> named) {
    if (!call.readerAs(user.name()).readsGroups()) {
      return call.commands(Reader.HOST, named);
    }
    Lookup.Found found = call.ask(Reader.HOST.withGroups(), Lookup.of(named));
    List<Integer> ids =
        found.entries().values().stream()
            .map(Entry::group)
            .filter(group -> !group.isNone())
            .map(GroupRef::id)
            .distinct()
            .toList();
    List<GroupRef> own =
        call.ask(Queries.groups(List.of(), ids)).stream()
            .filter(GroupView::isMember)
            .map(GroupView::ref)
            .toList();
    Set<Long> readable = call.commands(call.reader(), named).keySet();
    return Maps.filterKeys(
        found.commands(),
        index ->
            found.group(index).isNone()
                || readable.contains(index)
                || found.group(index).followersOf().equals(user.name())
                || own.contains(found.group(index)));
  }

  private static Profile findReported(Call call, AddReportRequest request) {
    boolean isById = request.getAbout().isEmpty();
    // Ids begin with 1 in this interface, and with 0 inside.
    List<Integer> ids = isById ? List.of(Ints.saturatedCast(request.getAboutId()) - 1) : List.of();
    List<String> names = isById ? List.of() : List.of(request.getAbout());
    List<Profile> found =
        call.ask(
            Reader.HOST,
            Queries.profiles(ProfilesRequest.newBuilder().addAllNames(names).addAllIds(ids)));
    if (found.isEmpty() || Standing.of(found.get(0).getStandingValue()) == Standing.WAITING) {
      throw noUser(request);
    } else if (found.get(0).getName().equals(request.getUser())) {
      throw new InvalidInput(
          "about_id", ErrorReason.SELF_NOT_ALLOWED, "users can't report themselves");
    }
    return found.get(0);
  }

  private static ApiError noUser(AddReportRequest request) {
    return request.getAbout().isEmpty()
        ? new ApiError(ErrorReason.USER_NOT_FOUND, "no user has the id {id}", request.getAboutId())
        : CallError.noUser(new NamedUser("about", request.getAbout()));
  }

  private ListReportsResponse list(Call call, ListReportsRequest request) {
    int size = Math.min(AT_ONCE, PageSize.of(request.getPageSize()));
    Stretch stretch = pages.range(call, ResumeToken.REPORTS, request.getPageToken());
    List<Long> rest = OpenReports.upTo(call, stretch.upTo(), size + 1);
    List<Long> wanted = rest.subList(0, Math.min(size, rest.size()));
    Lookup.Found found = call.ask(new Lookup().commands(wanted).withReportedGroups());
    ListReportsResponse.Builder page = ListReportsResponse.newBuilder();
    int taken = 0;
    for (int bytes = 0; taken < wanted.size() && bytes < PageSize.BYTES_MAX; taken++) {
      // Somebody may have closed the report a moment ago.
      if (found.commands().get(wanted.get(taken)) instanceof Command.Report report) {
        Report encoded = encode(wanted.get(taken), report, found);
        page.addReports(encoded);
        bytes += encoded.getSerializedSize();
      }
    }
    long next = taken < rest.size() ? rest.get(taken - 1) : 0;
    return page.setNextPageToken(stretch.token(next)).build();
  }

  private CloseReportResponse close(Call call, CloseReportRequest request) {
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    if (request.getResult() == Report.Result.UNRECOGNIZED) {
      throw new InvalidInput("result", "the result can be ACTION_TAKEN or NO_ACTION");
    }
    ApiError gone = CallError.nothingAt(ErrorReason.REPORT_NOT_FOUND, "open report", index);
    call.sync();
    if (!(call.commands(call.reader(), List.of(index)).get(index)
        instanceof Command.Report report)) {
      throw gone;
    }
    Command.CloseReport close =
        Command.CloseReport.of(
            report, index, Command.CloseReport.Result.valueOf(request.getResult().name()));
    call.submit(close).asAdministrator().failWith(gone, Outcome.NO_SUCH_POST).check();
    Report.Result recorded = Report.Result.valueOf(close.result().name());
    return recorded == Report.Result.RESULT_UNSPECIFIED
        ? CloseReportResponse.getDefaultInstance()
        : CloseReportResponse.newBuilder().setResult(recorded).build();
  }

  private static Report encode(long index, Command.Report report, Lookup.Found found) {
    Set<Long> deleted = Set.copyOf(found.reply().getReportedDeletedList());
    Stream<LoggedPost> copies =
        Streams.zip(
            report.posts().stream(),
            report.copied().stream(),
            (at, post) -> new LoggedPost(at, post, found.reportedGroup(at)));
    return withoutPosts(index, report)
        .addAllPosts(copies.map(PostMapping::encode).toList())
        .addAllMessages(report.copiedMessages())
        .addAllDeletedPosts(report.posts().stream().filter(deleted::contains).toList())
        .build();
  }

  private static Report.Builder withoutPosts(long index, Command.Report report) {
    Report.Builder encoded =
        Report.newBuilder()
            .setIndex(index)
            .setUser(report.name())
            .setAbout(report.about())
            .setText(EntryCodec.unlessErased(report.text()));
    ReportText text = ReportText.parse(report.text());
    if (!text.rules().isEmpty()) {
      encoded.addAllRules(text.rules()).setComment(text.comment());
    }
    return report.timeMs() == 0
        ? encoded
        : encoded.setCreateTime(PostMapping.time(report.timeMs()));
  }
}
