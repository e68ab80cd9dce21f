package parley.frontend.v1.community;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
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
    NamedUser user = new NamedUser("user", request.getUser());
    relations.check(user, new NamedUser("about", request.getAbout()), "report");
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
    Consumer<Map<Long, Command.TalkMessage>> read =
        messages -> copy(call, request, posts, messages);
    Consumer<PrivateAccount> admitted =
        account -> {
          Lookup lookup = new Lookup(services.timeline().appliedIndex());
          posts.forEach(lookup::command);
          talks.readForReport(call, user, account, lookup, read);
        };
    readings.whenCurrent(
        call, EntryCodec.COMMUNITY_FORMAT, () -> readings.whenAdmitted(call, user, admitted));
  }

  /**
   * Copies posts of an author. It reads as the host, because a block between the two users must not
   * prevent a report. So the reporting user must not see the copy.
   *
   * @param messages those messages at these indexes that were sent to the reporting user
   */
  private void copy(
      UnaryCall<?, Report> call,
      AddReportRequest request,
      List<Long> named,
      Map<Long, Command.TalkMessage> messages) {
    lookUp(
        call,
        Reader.HOST,
        named,
        posts -> {
          Map<Long, Command> found = new HashMap<>(posts);
          found.putAll(messages);
          ReportEvidence evidence = ReportEvidence.of(request.getAbout(), named, found);
          if (!named.isEmpty() && request.getText().isEmpty() && evidence.indexes().isEmpty()) {
            CallError.noPost("posts", request.getAbout(), named.get(0)).end(call);
          } else if (evidence.fits()) {
            addTold(call, request, evidence.indexes(), evidence.copy());
          } else {
            String text = "the posts are too long for one report: name fewer, or describe them";
            CallError.invalid(new InvalidInput("posts", text)).end(call);
          }
        });
  }

  private void addTold(
      UnaryCall<?, Report> call, AddReportRequest request, List<Long> posts, ByteString copy) {
    String about = request.getAbout();
    community.readAsHost(
        call,
        "",
        view -> {
          List<String> told = CommunityReader.toTell(view, about);
          submit(
              call,
              new Command.Report(
                  request.getUser(), about, posts, request.getText(), copy, told, 0));
        });
  }

  private void submit(UnaryCall<?, Report> call, Command.Report report) {
    Submissions.submitIfFits(
        services,
        call,
        "posts",
        report,
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(encodeForReporter(index, (Command.Report) done));
            case INVALID_USER -> CallError.noUser(new NamedUser("about", report.about())).end(call);
            case TOO_MANY -> call.fail(MANY_REPORTS);
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), report.name()).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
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
        .build();
  }

  private static Report encodeForReporter(long index, Command.Report report) {
    Report.Builder encoded = withoutPosts(index, report);
    report
        .posts()
        .forEach(post -> encoded.addPostsBuilder().setIndex(post).setAuthor(report.about()));
    return encoded.build();
  }

  private static Report.Builder withoutPosts(long index, Command.Report report) {
    Report.Builder encoded =
        Report.newBuilder()
            .setIndex(index)
            .setUser(report.name())
            .setAbout(report.about())
            .setText(report.text())
            .addAllMessages(report.copiedMessages());
    return report.timeMs() == 0
        ? encoded
        : encoded.setCreateTime(PostMapping.time(report.timeMs()));
  }
}
