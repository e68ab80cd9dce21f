package parley.frontend.v1.community;

import com.google.common.collect.Streams;
import com.google.common.primitives.Ints;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Relations;
import parley.frontend.v1.steps.Submissions;
import parley.frontend.v1.talks.TalkReader;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostingKind;
import parley.log.Standing;
import parley.proto.v1.AddReportRequest;
import parley.proto.v1.CloseReportRequest;
import parley.proto.v1.CloseReportResponse;
import parley.proto.v1.ListReportsRequest;
import parley.proto.v1.ListReportsResponse;
import parley.proto.v1.Report;

/** Answers AddReport, ListReports and CloseReport. Owned by the loop. */
public final class ReportMethods {
  /** This many reports of any length fit into one answer of a replica. */
  private static final int AT_ONCE = 100;

  /** How many of the reported user's newest messages are searched for those to the reporter. */
  private static final int SEARCHED_MESSAGES = 1_024;

  private static final Status MANY_REPORTS =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "Many of your reports are still open. Try again when administrators have looked at"
              + " them.");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final CommunityReader community;
  private final Pages pages;
  private final Relations relations;
  private final TalkReader talks;

  public ReportMethods(
      FrontendServices services,
      ReadBarrier readings,
      CommunityReader community,
      Pages pages,
      Relations relations,
      TalkReader talks) {
    this.services = services;
    this.readings = readings;
    this.community = community;
    this.pages = pages;
    this.relations = relations;
    this.talks = talks;
  }

  /** Answers AddReport. */
  public void add(UnaryCall<?, Report> call, AddReportRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    if (!request.getAbout().isEmpty() || request.getAboutId() < 1) {
      relations.check(user, new NamedUser("about", request.getAbout()), "report");
    }
    InputRules.checkChars("text", request.getText(), Command.Report.TEXT_CHARS_MAX);
    List<Long> posts = request.getPostsList().stream().distinct().sorted().toList();
    if (posts.size() > Command.Report.POSTS_MAX) {
      throw new InvalidInput(
          "posts",
          "%d posts are too many: the limit is %d for a report"
              .formatted(posts.size(), Command.Report.POSTS_MAX));
    }
    for (long index : posts) {
      InputRules.checkIndex("posts", index);
    }
    if (services.full().getAsBoolean()) {
      CallError.noRoom().end(call);
      return;
    }
    Consumer<PrivateAccount> admitted =
        account -> new Reporting(call, request, user, account, posts).findReported();
    readings.whenCurrent(
        call, EntryCodec.COMMUNITY_FORMAT, () -> readings.whenAdmitted(call, user, admitted));
  }

  /**
   * One call of AddReport, with its steps in order. It reads as the host, because a block must not
   * prevent a report. So the response and the errors repeat only what the request has named.
   */
  private final class Reporting {
    private final UnaryCall<?, Report> call;
    private final AddReportRequest request;
    private final NamedUser user;
    private final PrivateAccount account;
    private final List<Long> named;
    private final boolean isById;

    Reporting(
        UnaryCall<?, Report> call,
        AddReportRequest request,
        NamedUser user,
        PrivateAccount account,
        List<Long> named) {
      this.call = call;
      this.request = request;
      this.user = user;
      this.account = account;
      this.named = named;
      isById = request.getAbout().isEmpty();
    }

    void findReported() {
      Consumer<List<PublicProfile>> answer =
          found -> {
            if (found.isEmpty() || found.get(0).standing() == Standing.WAITING) {
              endWithoutUser();
            } else if (found.get(0).name().equals(user.name())) {
              String text = "users can't report themselves";
              CallError.invalid(new InvalidInput("about_id", text)).end(call);
            } else {
              findEvidence(found.get(0));
            }
          };
      // Ids begin with 1 in this interface, and with 0 inside.
      List<Integer> ids =
          isById ? List.of(Ints.saturatedCast(request.getAboutId()) - 1) : List.of();
      List<String> names = isById ? List.of() : List.of(request.getAbout());
      long asOf = services.timeline().appliedIndex();
      services.replicas().as(Reader.HOST).profiles(names, ids, "", asOf, call.callback(answer));
    }

    private void findEvidence(PublicProfile reported) {
      long asOf = services.timeline().appliedIndex();
      Lookup lookup = new Lookup(asOf);
      named.forEach(lookup::command);
      if (request.getWithNewestMessages()) {
        lookup.list(PostingKind.SENT.key(reported.id())).part(0, asOf, false, SEARCHED_MESSAGES);
      }
      Consumer<Map<Long, Command.TalkMessage>> findPosts =
          messages ->
              lookUp(call, Reader.HOST, named, posts -> select(reported.name(), posts, messages));
      talks.readForReport(call, user, account, lookup, findPosts);
    }

    private void select(
        String author, Map<Long, Command> posts, Map<Long, Command.TalkMessage> messages) {
      Map<Long, Command> found = new HashMap<>(posts);
      found.putAll(messages);
      ReportEvidence evidence = ReportEvidence.of(author, named, found);
      boolean hasOnlyIndexes =
          !named.isEmpty() && request.getText().isEmpty() && !request.getWithNewestMessages();
      if (hasOnlyIndexes && evidence.indexes().isEmpty()) {
        (isById
                ? CallError.nothingAt("post by this user", named.get(0))
                : CallError.noPost("posts", author, named.get(0)))
            .end(call);
      } else if (evidence.fits()) {
        ReportEvidence all = evidence.withNewest(messages);
        community.readAsHost(call, "", view -> submit(all, CommunityReader.toTell(view, author)));
      } else {
        String text = "the posts are too long for one report: name fewer, or describe them";
        CallError.invalid(new InvalidInput("posts", text)).end(call);
      }
    }

    private void submit(ReportEvidence evidence, List<String> told) {
      Submissions.submitIfFits(
          services,
          call,
          "posts",
          new Command.Report(
              user.name(),
              evidence.author(),
              evidence.indexes(),
              request.getText(),
              evidence.copy(),
              told,
              0),
          (done, outcome, index) -> {
            switch (outcome) {
              case DONE -> reply(index, (Command.Report) done);
              case INVALID_USER -> endWithoutUser();
              case TOO_MANY -> call.fail(MANY_REPORTS);
              case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
              default -> CallError.unexpected(outcome).end(call);
            }
          });
    }

    private void reply(long index, Command.Report report) {
      Report.Builder encoded =
          withoutPosts(index, report)
              .setAbout(request.getAbout())
              .addAllMessages(report.copiedMessages().stream().filter(named::contains).toList());
      report.posts().stream()
          .filter(named::contains)
          .forEach(post -> encoded.addPostsBuilder().setIndex(post).setAuthor(request.getAbout()));
      call.reply(encoded.build());
    }

    private void endWithoutUser() {
      if (isById) {
        call.fail(Status.NOT_FOUND.withDescription("no user has the id " + request.getAboutId()));
      } else {
        CallError.noUser(new NamedUser("about", request.getAbout())).end(call);
      }
    }
  }

  /** Answers ListReports. */
  public void list(UnaryCall<?, ListReportsResponse> call, ListReportsRequest request)
      throws InvalidInput {
    int size = Math.min(AT_ONCE, PageSize.of(request.getPageSize()));
    pages.whenHere(
        call,
        ResumeToken.REPORTS,
        request.getPageToken(),
        stretch -> community.read(call, "", view -> readPage(call, view, stretch, size)));
  }

  private void readPage(
      UnaryCall<?, ListReportsResponse> call, CommunityView view, Stretch stretch, int size) {
    List<Long> rest = view.reports().stream().filter(index -> index <= stretch.upTo()).toList();
    List<Long> wanted = rest.subList(0, Math.min(size, rest.size()));
    lookUp(
        call,
        call.reader(),
        wanted,
        found -> {
          ListReportsResponse.Builder page = ListReportsResponse.newBuilder();
          int taken = 0;
          for (int bytes = 0; taken < wanted.size() && bytes < PageSize.BYTES_MAX; taken++) {
            // Somebody may have closed the report a moment ago.
            if (found.get(wanted.get(taken)) instanceof Command.Report report) {
              Report encoded = encode(wanted.get(taken), report);
              page.addReports(encoded);
              bytes += encoded.getSerializedSize();
            }
          }
          long next = taken < rest.size() ? rest.get(taken - 1) : 0;
          call.reply(page.setNextPageToken(stretch.token(next)).build());
        });
  }

  /** Answers CloseReport. */
  public void close(UnaryCall<?, CloseReportResponse> call, CloseReportRequest request)
      throws InvalidInput {
    InputRules.checkIndex("index", request.getIndex());
    services.submit(
        call,
        List.of(new Command.CloseReport(request.getIndex())),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(CloseReportResponse.getDefaultInstance());
            case NO_SUCH_POST -> CallError.nothingAt("open report", request.getIndex()).end(call);
            case NOT_PROVEN -> CallError.notAdministrator(call.caller()).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  /** Reads the commands at some indexes, as far as they last and the reader may see them. */
  private void lookUp(
      PendingCall call, Reader reader, List<Long> indexes, Consumer<Map<Long, Command>> then) {
    Lookup lookup = new Lookup(services.timeline().appliedIndex());
    indexes.forEach(lookup::command);
    services
        .replicas()
        .as(reader)
        .lookup(lookup, call.callback(found -> then.accept(found.commands())));
  }

  private static Report encode(long index, Command.Report report) {
    Stream<IndexedPost> copies =
        Streams.zip(report.posts().stream(), report.copied().stream(), IndexedPost::new);
    return withoutPosts(index, report)
        .addAllPosts(copies.map(PostMapping::encode).toList())
        .addAllMessages(report.copiedMessages())
        .build();
  }

  private static Report.Builder withoutPosts(long index, Command.Report report) {
    Report.Builder encoded =
        Report.newBuilder()
            .setIndex(index)
            .setUser(report.name())
            .setAbout(report.about())
            .setText(report.text());
    return report.timeMs() == 0
        ? encoded
        : encoded.setCreateTime(PostMapping.time(report.timeMs()));
  }
}
