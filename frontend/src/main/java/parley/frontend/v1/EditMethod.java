package parley.frontend.v1;

import com.google.common.base.CharMatcher;
import com.google.protobuf.util.Timestamps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.Post;
import parley.proto.v1.UpdatePostRequest;

/**
 * Answers UpdatePost. It reads the post first, because the state machine knows neither its author
 * nor what it answers. Owned by the loop.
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
final class EditMethod {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final UploadedPictures pictures;
  private final PostDetails details;
  private final PostSender sender;

  EditMethod(
      FrontendServices services,
      ReadBarrier readings,
      UploadedPictures pictures,
      PostDetails details,
      PostSender sender) {
    this.services = services;
    this.readings = readings;
    this.pictures = pictures;
    this.details = details;
    this.sender = sender;
  }

  void update(UnaryCall<?, Post> call, UpdatePostRequest request) throws InvalidInput {
    NamedUser author = NamedUser.checked(services.rules(), "author", request.getAuthor());
    InputRules.checkIndex("index", request.getIndex());
    if (!Timestamps.isValid(request.getReplaces())) {
      throw new InvalidInput(
          "replaces",
          "'replaces' is not a valid time: send the post's edit_time, or else its create_time");
    }
    services.rules().checkPost("", request.getText(), request.getWarning());
    UploadedPictures.checkShown(request.getPicturesList());
    More wanted = PostMapping.readMore("", request);
    Runnable admit =
        () ->
            readings.whenAdmitted(
                call,
                author,
                account ->
                    new Edit(
                            call,
                            request,
                            author,
                            new Viewer(author.name(), account.id(), true),
                            wanted)
                        .readPost());
    readings.whenCurrent(call, EntryCodec.TALK_FORMAT, admit);
  }

  /** One call whose caller may act as the author. */
  private final class Edit {
    private final UnaryCall<?, Post> call;
    private final UpdatePostRequest request;
    private final NamedUser author;
    private final Viewer viewer;
    private final More wanted;

    Edit(
        UnaryCall<?, Post> call,
        UpdatePostRequest request,
        NamedUser author,
        Viewer viewer,
        More wanted) {
      this.call = call;
      this.request = request;
      this.author = author;
      this.viewer = viewer;
      this.wanted = wanted;
    }

    void readPost() {
      long asOf = services.timeline().appliedIndex();
      Lookup lookup = new Lookup(asOf).command(request.getIndex());
      Consumer<Lookup.Found> answer =
          found -> {
            if (found.commands().get(request.getIndex()) instanceof Command.Post post
                && post.author().equals(author.name())) {
              More before = More.decode(post.more());
              findPictures(
                  before.pictures(),
                  shown -> send(post, asOf, wanted.withPictures(shown).withPlaceOf(before)));
            } else {
              refuseAsGone();
            }
          };
      services.replicas().as(call.readerAs(author.name())).lookup(lookup, call.callback(answer));
    }

    /** Finds the request's pictures. Those that the post shows keep their descriptions there. */
    private void findPictures(List<Picture> present, Consumer<List<Picture>> then) {
      Map<Long, Picture> byId = new HashMap<>();
      present.forEach(picture -> byId.put(picture.upload(), picture));
      List<Long> ids = request.getPicturesList().stream().map(ShownPicture::getId).toList();
      Consumer<List<Picture>> complete =
          found -> {
            found.forEach(picture -> byId.put(picture.upload(), picture));
            List<Picture> all = ids.stream().map(byId::get).toList();
            then.accept(UploadedPictures.describe(all, request.getPicturesList()));
          };
      List<Long> added = ids.stream().filter(id -> !byId.containsKey(id)).toList();
      if (added.isEmpty()) {
        complete.accept(List.of());
      } else {
        pictures.findUsable(call, author, "pictures.id", added, complete);
      }
    }

    /**
     * @param asOf the index as of which the post was read
     * @param more without mentions, which the command's lane finds
     */
    private void send(Command.Post post, long asOf, More more) {
      if (post.text().equals(request.getText())
          && More.decode(post.more()).withMentions(List.of()).equals(more)) {
        reply(post);
        return;
      }
      long versionMs = post.editedMs() == 0 ? post.timeMs() : post.editedMs();
      if (request.hasReplaces() && !request.getReplaces().equals(PostMapping.time(versionMs))) {
        CallError.editedMeanwhile(request.getIndex()).end(call);
        return;
      }
      long readIndex = services.knows(EntryCodec.SAFEGUARD_FORMAT) ? asOf : 0;
      if (CharMatcher.whitespace().matchesAllOf(request.getText()) && more.pictures().isEmpty()) {
        String text = "the post would be empty: write something, add a picture, or delete the post";
        CallError.invalid(new InvalidInput("text", text)).end(call);
        return;
      }
      Command edit =
          new Command.EditPost(
              post.author(), request.getIndex(), request.getText(), more, readIndex);
      try {
        services.checkFits("text", call.caller(), edit);
        sender.send(
            call,
            edit,
            (sent, outcome, index) -> onOutcome(post, (Command.EditPost) sent, outcome));
      } catch (InvalidInput e) {
        CallError.invalid(e).end(call);
      }
    }

    private void onOutcome(Command.Post post, Command.EditPost edit, Outcome outcome) {
      switch (outcome) {
        case DONE -> reply(post.after(edit));
        case OUT_OF_SEQUENCE -> readings.whenCurrent(call, this::readPost);
        case NO_SUCH_POST, INVALID_USER -> refuseAsGone();
        case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), author.name()).end(call);
        default -> CallError.unexpected(outcome).end(call);
      }
    }

    private void reply(Command.Post post) {
      Post encoded = PostMapping.encode(new IndexedPost(request.getIndex(), post));
      details.read(call, viewer, List.of(encoded), detailed -> call.reply(detailed.apply(encoded)));
    }

    private void refuseAsGone() {
      CallError.noPost("index", author.name(), request.getIndex()).end(call);
    }
  }
}
