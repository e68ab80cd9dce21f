package parley.frontend.v1.posts;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.protobuf.util.Timestamps;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostChange;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PublishedPost;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.LinkPreview;
import parley.log.More;
import parley.log.Poll;
import parley.log.TokenScope;
import parley.proto.store.PollResults;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.UpdatePostRequest;

/**
 * Answers UpdatePost. It reads the post first, because the state machine knows neither its author
 * nor what it answers.
 *
 * <p>A delayed edit cannot undo a later one ({@code EditMethodTest}):
 *
 * <ol>
 *   <li>This frontend reads the post as of index 90, sends the edit, and is cut off.
 *   <li>The author gives up, and edits the post at another frontend. That edit gets index 95.
 *   <li>The first edit arrives. The log refuses it, because 95 is after 90.
 *   <li>If its caller still waited, this frontend would read the post and decide again.
 * </ol>
 */
public record EditMethod(Pages pages) {
  public static final List<Rpc<EditMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getUpdatePostMethod(),
                  "PUT /v1/users/{author}/posts/{index}",
                  EditMethod::update)
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES));

  private static final Splitter WORDS = Splitter.on(CharMatcher.whitespace()).omitEmptyStrings();

  private Post update(Call call, UpdatePostRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    InputRules.checkIndex("index", request.getIndex());
    if (!Timestamps.isValid(request.getReplaces())) {
      throw new InvalidInput(
          "replaces",
          "'replaces' is not a valid time: send the post's edit_time, or else its create_time");
    }
    Draft draft = DraftRules.validate(call.rules(), Draft.of(request));
    call.sync();
    Viewer viewer = new Viewer(author.name(), call.actAs(author).id(), true);
    Post post = PostMapping.encode(edit(call, draft, request));
    return pages.detailed(call, viewer, List.of(post)).get(0);
  }

  private LoggedPost edit(Call call, Draft draft, UpdatePostRequest request) {
    NamedUser author = draft.user();
    long index = request.getIndex();
    ApiError gone = CallError.noPost("index", author.name(), index);
    while (true) {
      long readIndex = call.asOf();
      LoggedPost found =
          call.ask(call.readerAs(author.name()), Lookup.post(index))
              .filter(it -> it.post().author().equals(author.name()))
              .orElseThrow(() -> gone);
      Command.Post post = found.post();
      GroupRef group = found.group();
      More before = More.decode(post.more());
      String text = SheetMapping.withoutNotice(draft.text(), before);
      More wanted = PostPipeline.resolveFiles(call, draft, before.pictures()).more();
      if (request.getKeepLanguage()) {
        wanted = new More(wanted.message().toBuilder().setLanguage(before.language()).build());
      }
      More more = LinkPreview.keptFrom(post, text, wanted.withPlaceOf(before));
      // The command's lane adds the mentions later.
      if (post.text().equals(text)
          && before.withMentions(List.of()).withAnnouncement(false, false).equals(more)) {
        return new LoggedPost(index, post, group);
      }
      checkVersion(request, post);
      DraftRules.checkNotEmpty(text, more, "write something, add a picture, or delete the post");
      if (before.poll().isPresent()) {
        boolean rewords = !(keeps(post.text(), text) && keeps(before.warning(), more.warning()));
        more = more.withPoll(revise(call, author, index, before.poll().get(), rewords));
      }
      Optional<Command> edit =
          PostPipeline.change(
              call,
              author.name(),
              new PublishedPost(found, readIndex),
              new PostChange.Edit(text, more));
      if (edit.isPresent()) {
        Command.Post after = post.after((Command.EditPost) edit.get());
        return new LoggedPost(
            index, before.isAnnouncement() ? after.asAnnouncement() : after, group);
      }
      call.sync();
    }
  }

  /**
   * Returns whether a text still has all its words in one piece. "Pay 50" does not keep "Pay 5".
   */
  static boolean keeps(String before, String after) {
    return Collections.indexOfSubList(WORDS.splitToList(after), WORDS.splitToList(before)) >= 0;
  }

  /** Only a sheet that is not final can be reworded after answers, because it marks them. */
  private static Poll revise(Call call, NamedUser author, long index, Poll poll, boolean rewords) {
    if (!rewords && poll.sheet().isEmpty()) {
      return poll;
    }
    PollResults results =
        call.ask(call.readerAs(author.name()), new Lookup().poll(index))
            .reply()
            .getPollsOrDefault(index, PollResults.getDefaultInstance());
    long nowMs = call.services().time().nowMs();
    if (poll.sheet().isPresent() && !results.getClosed() && nowMs < poll.closesMs()) {
      return poll.revised()
          .recording(SheetCorrection.ofText(rewords).setBy(author.name()).setTimeMs(nowMs).build());
    }
    if (rewords && results.getVoters() > 0) {
      String why =
          poll.sheet().isPresent()
              ? "the sign-up is final, so its wording must stay: add text before or after it"
              : "people have already voted, so the wording must stay: add text before or after it,"
                  + " or start a new poll";
      throw CallError.unmet("POLL", "text", new ApiError(ErrorReason.POLL_HAS_VOTES, why));
    }
    return poll.revised();
  }

  private static void checkVersion(UpdatePostRequest request, Command.Post post) {
    long versionMs = post.editedMs() == 0 ? post.timeMs() : post.editedMs();
    if (request.hasReplaces() && !request.getReplaces().equals(PostMapping.time(versionMs))) {
      throw conflict(request.getIndex());
    }
  }

  static ApiError conflict(long index) {
    String text = "post {index} was edited in the meantime: read it again before you replace it";
    return CallError.unmet(
        "VERSION", "replaces", new ApiError(ErrorReason.EDIT_CONFLICT, text, index));
  }
}
