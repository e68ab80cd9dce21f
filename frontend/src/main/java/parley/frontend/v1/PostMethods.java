package parley.frontend.v1;

import com.google.common.collect.Streams;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.DeletePostResponse;
import parley.proto.v1.Post;

/**
 * Answers CreatePost and DeletePost. Each request_id stands for a writer that posts only once.
 * Owned by the loop.
 */
final class PostMethods {
  private static final int REQUEST_ID_BYTES_MAX = 64;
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
    checkRequestId(request.getRequestId());
    More more = PostMapping.readMore("", request);
    Command.Post post =
        PostMapping.command(
            request.getAuthor(),
            request.getText(),
            "author_time",
            request.getAuthorTime(),
            request.hasAuthorTime(),
            writer(request.getRequestId()),
            SEQUENCE);
    List<ShownPicture> shown = request.getPicturesList();
    checkPictures(shown);
    Consumer<More> submit = complete -> submit(call, post, complete, request.getAnnounce());
    if (shown.isEmpty()) {
      submit.accept(more);
      return;
    }
    pictures.findUsable(
        call,
        new NamedUser("author", post.author()),
        "pictures.id",
        shown.stream().map(ShownPicture::getId).toList(),
        found -> submit.accept(more.withPictures(describe(found, shown))));
  }

  /** Refuses pictures that no post can show. */
  static void checkPictures(List<ShownPicture> shown) throws InvalidInput {
    if (shown.size() > Picture.EACH_MAX) {
      throw new InvalidInput(
          "pictures",
          "%d pictures are too many: the limit is %d for a post"
              .formatted(shown.size(), Picture.EACH_MAX));
    }
    for (ShownPicture picture : shown) {
      InputRules.checkIndex("pictures.id", picture.getId());
      InputRules.checkDescription("pictures.description", picture.getDescription());
    }
  }

  /** Gives pictures the descriptions that a request has for them. */
  static List<Picture> describe(List<Picture> pictures, List<ShownPicture> shown) {
    return Streams.zip(
            pictures.stream(),
            shown.stream(),
            (picture, wanted) ->
                wanted.hasDescription() ? picture.withAbout(wanted.getDescription()) : picture)
        .toList();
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
    commands.add(new Command.RemovePost(author, post.index(), !kept.isEmpty()));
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

  /** Returns the writer for a request_id; never 0, which stands for none. */
  static long writer(String requestId) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(requestId.getBytes(StandardCharsets.UTF_8));
      long writer = ByteBuffer.wrap(digest).getLong();
      return writer == 0 ? 1 : writer;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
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

  private static void checkRequestId(String id) throws InvalidInput {
    int bytes = id.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0) {
      throw new InvalidInput(
          "request_id", "the request_id is empty; without one the call cannot be repeated safely");
    }
    if (bytes > REQUEST_ID_BYTES_MAX) {
      throw new InvalidInput(
          "request_id",
          "the request_id %s is too long: it has %d bytes, and the limit is %d"
              .formatted(InputRules.shown(id), bytes, REQUEST_ID_BYTES_MAX));
    }
  }
}
