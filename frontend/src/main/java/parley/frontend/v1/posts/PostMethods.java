package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.FoundPosts;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PostQuery;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.Handlers;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.DeletePostResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Answers CreatePost and DeletePost. Each request_id stands for a writer that posts only once. */
public record PostMethods(
    FrontendServices services,
    PersonalRulesCache personal,
    ReadBarrier readings,
    Handlers handlers,
    ResentPostLookup resentPostLookup,
    PostSender sender) {
  public static final List<Rpc<PostMethods>> CALLS =
      List.of(
          Rpc.onLoop(
              ParleyGrpc.getCreatePostMethod(),
              "POST /v1/users/{author}/posts",
              PostMethods::create),
          Rpc.of(
              ParleyGrpc.getDeletePostMethod(),
              "DELETE /v1/users/{author}/posts/{index}",
              PostMethods::delete));

  private static final long SEQUENCE = 1;

  void create(UnaryCall<?, Post> call, CreatePostRequest request) {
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
    if (request.getPicturesCount() == 0) {
      submit(call, post, more, request);
      return;
    }
    NamedUser author = new NamedUser("author", post.author());
    handlers.run(
        call,
        request,
        false,
        blocking -> {
          List<Picture> shown =
              UploadedPictures.findShown(blocking, author, request.getPicturesList(), List.of());
          submit(call, post, more.withPictures(shown), request);
        });
  }

  private void submit(
      UnaryCall<?, Post> call, Command.Post bare, More more, CreatePostRequest request) {
    personal.read(
        bare.author(),
        call::isPending,
        rules ->
            submit(
                call,
                bare,
                PostMapping.withDefaults(more, request, rules.defaults()),
                request.getAnnounce()));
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
            call.fail(mayNotAnnounce(call.caller(), post.author()));
          } else {
            onOutcome(call, sent, outcome, index);
          }
        };
    sender.announce(call, post, answer);
  }

  private void onOutcome(UnaryCall<?, Post> call, Command sent, Outcome outcome, long index) {
    IndexedPost post = new IndexedPost(index, (Command.Post) sent);
    if (outcome == Outcome.INVALID_USER) {
      call.fail(CallError.noUser(new NamedUser("author", post.post().author())));
    } else if (outcome == Outcome.NOT_PROVEN) {
      call.fail(CallError.mayNotActAs(call.caller(), post.post().author()));
    } else if (outcome == Outcome.NO_SUCH_POST) {
      call.fail(CallError.noPostToAnswer("reply_to", post.post()));
    } else if (outcome != Outcome.DONE && outcome != Outcome.ALREADY_POSTED) {
      call.fail(CallError.unexpected(outcome));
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

  private static ApiError mayNotAnnounce(Principal caller, String author) {
    if (caller.mayActAs(author)) {
      return new ApiError(
          ErrorReason.ADMINISTRATORS_ONLY,
          "only administrators can post announcements, and '{name}' is none",
          author);
    }
    return caller.administers()
        ? CallError.mayNotActAs(caller, author)
        : CallError.notAdministrator(caller);
  }

  /** Reads the post before it removes it, because the state machine does not know who wrote it. */
  private DeletePostResponse delete(Call call, DeletePostRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.requireRule(request.getRule());
    call.sync();
    ApiError gone = CallError.noPost("index", author.name(), index);
    if (index > call.asOf()) {
      throw gone;
    }
    // Administrators also remove the posts of users whom they block.
    Reader reader = call.caller().administers() ? Reader.HOST : call.reader();
    PostQuery query = PostQuery.newest(new PostQuery.Author(author.name()), index);
    FoundPosts newest = call.ask(reader, author, (replica, then) -> replica.posts(query, 1, then));
    if (newest.posts().isEmpty() || newest.posts().get(0).index() != index) {
      throw gone;
    }
    Command.Post post = newest.posts().get(0).post();
    boolean moderates = call.caller().administers() && !call.caller().mayActAs(post.author());
    List<Command> commands = new ArrayList<>();
    if (request.getKeepPictures() && !moderates) {
      // Hosts remove pictures that nothing shows, unless they are added again first.
      for (Picture picture : More.decode(post.more()).pictures()) {
        commands.add(new Command.AddPicture(post.author(), picture, picture.upload()));
      }
    }
    commands.add(
        Command.RemovePost.of(post, index, !commands.isEmpty(), services.logFormat().getAsInt()));
    call.submitAll(commands, request.getRule())
        .get(commands.size() - 1)
        .failWith(gone, Outcome.NO_SUCH_POST, Outcome.INVALID_USER)
        .check();
    return DeletePostResponse.getDefaultInstance();
  }
}
