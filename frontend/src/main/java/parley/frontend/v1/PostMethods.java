package parley.frontend.v1;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.FoundPosts;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PostQuery;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.RequestIds;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.DeletePostResponse;
import parley.proto.v1.Post;

/**
 * Answers CreatePost and DeletePost. Each request_id stands for a writer that posts only once.
 * Owned by the loop.
 */
final class PostMethods {
  private static final long SEQUENCE = 1;

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final UploadedPictures pictures;
  private final ResentPostLookup resentPostLookup;
  private final PostSender sender;

  PostMethods(
      FrontendServices services,
      ReadBarrier readings,
      UploadedPictures pictures,
      ResentPostLookup resentPostLookup,
      PostSender sender) {
    this.readings = readings;
    this.services = services;
    this.pictures = pictures;
    this.resentPostLookup = resentPostLookup;
    this.sender = sender;
  }

  void create(UnaryCall<?, Post> call, CreatePostRequest request) throws InvalidInput {
    services.rules().checkAsked("author", request.getAuthor());
    services.rules().checkPost("", request.getText(), request.getWarning());
    RequestIds.check(request.getRequestId());
    More more = PostMapping.readMore("", request);
    Command.Post post =
        PostMapping.command(
            request.getAuthor(),
            request.getText(),
            "author_time",
            request.getAuthorTime(),
            request.hasAuthorTime(),
            RequestIds.writer(request.getRequestId()),
            SEQUENCE);
    UploadedPictures.checkShown(request.getPicturesList());
    pictures.findShown(
        call,
        new NamedUser("author", post.author()),
        request.getPicturesList(),
        shown -> submit(call, post, more.withPictures(shown), request.getAnnounce()));
  }

  /** Reads the post before it removes it, because the state machine does not know who wrote it. */
  void delete(UnaryCall<?, DeletePostResponse> call, DeletePostRequest request)
      throws InvalidInput {
    NamedUser author = NamedUser.checked(services.rules(), "author", request.getAuthor());
    InputRules.checkIndex("index", request.getIndex());
    Runnable find = () -> findToRemove(call, author, request);
    readings.whenRuleExists(call, request.getRule(), () -> readings.whenCurrent(call, find));
  }

  private void findToRemove(
      UnaryCall<?, DeletePostResponse> call, NamedUser author, DeletePostRequest request) {
    long index = request.getIndex();
    CallError gone = CallError.noPost("index", author.name(), index);
    if (index > services.timeline().appliedIndex()) {
      gone.end(call);
      return;
    }
    Consumer<FoundPosts> answer =
        newest -> {
          if (newest.posts().isEmpty() || newest.posts().get(0).index() != index) {
            gone.end(call);
          } else {
            remove(call, newest.posts().get(0), request, gone);
          }
        };
    PostQuery query = PostQuery.newest(new PostQuery.Author(author.name()), index);
    // Administrators also remove the posts of users whom they block.
    Reader reader = call.caller().administers() ? Reader.HOST : call.reader();
    services.replicas().as(reader).posts(query, 1, author.callback(call, answer));
  }

  /**
   * Removes a post. If its pictures should stay, it adds them again first. Hosts remove pictures
   * that nothing shows.
   */
  private void remove(
      UnaryCall<?, DeletePostResponse> call,
      IndexedPost post,
      DeletePostRequest request,
      CallError gone) {
    String author = post.post().author();
    boolean moderates = call.caller().administers() && !call.caller().mayActAs(author);
    boolean keepsPictures = request.getKeepPictures() && !moderates;
    List<Picture> kept = keepsPictures ? More.decode(post.post().more()).pictures() : List.of();
    List<Command> commands = new ArrayList<>();
    kept.forEach(
        picture -> commands.add(new Command.AddPicture(author, picture, picture.upload())));
    commands.add(
        Command.RemovePost.of(
            post.post(), post.index(), !kept.isEmpty(), services.logFormat().getAsInt()));
    services.submit(
        call,
        request.getRule(),
        commands,
        (command, outcome, index) -> {
          if (!(command instanceof Command.RemovePost)) {
            return;
          }
          switch (outcome) {
            case DONE -> call.reply(DeletePostResponse.getDefaultInstance());
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), author).end(call);
            case NO_SUCH_POST, INVALID_USER -> gone.end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  private void submit(UnaryCall<?, Post> call, Command.Post bare, More more, boolean announces) {
    Command.Post post = bare.with(more);
    if (announces) {
      readings.whenCurrent(call, EntryCodec.TALK_FORMAT, () -> announce(call, post));
    } else {
      OutcomeListener answer = (sent, outcome, index) -> onOutcome(call, sent, outcome, index);
      readings.whenKnown(call, more.format(), () -> sender.send(call, post, answer));
    }
  }

  private void announce(UnaryCall<?, Post> call, Command.Post post) {
    OutcomeListener answer =
        (sent, outcome, index) -> {
          if (outcome == Outcome.NOT_PROVEN) {
            CallError.mayNotAnnounce(call.caller(), post.author()).end(call);
          } else {
            onOutcome(call, sent, outcome, index);
          }
        };
    sender.announce(call, post, answer);
  }

  private void onOutcome(UnaryCall<?, Post> call, Command sent, Outcome outcome, long index) {
    IndexedPost post = new IndexedPost(index, (Command.Post) sent);
    if (outcome == Outcome.INVALID_USER) {
      CallError.noUser(new NamedUser("author", post.post().author())).end(call);
    } else if (outcome == Outcome.NOT_PROVEN) {
      CallError.mayNotActAs(call.caller(), post.post().author()).end(call);
    } else if (outcome == Outcome.NO_SUCH_POST) {
      CallError.noPostToAnswer("reply_to", post.post()).end(call);
    } else if (outcome != Outcome.DONE && outcome != Outcome.ALREADY_POSTED) {
      CallError.unexpected(outcome).end(call);
    } else if (post.index() > 0) {
      call.reply(PostMapping.encode(post));
    } else {
      replyWithOriginal(call, post);
    }
  }

  /**
   * @param unplaced the reply if the original post can no longer be found
   */
  private void replyWithOriginal(UnaryCall<?, Post> call, IndexedPost unplaced) {
    Command.Post post = unplaced.post();
    resentPostLookup.find(
        call,
        post.author(),
        post.key().writer(),
        () -> Long.MAX_VALUE,
        found -> call.reply(PostMapping.encode(found.getOrDefault(SEQUENCE, unplaced))));
  }
}
