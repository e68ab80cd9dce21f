package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PendingPost;
import parley.log.Command;
import parley.log.More;
import parley.log.Picture;
import parley.log.PostCommands.AddPicture;
import parley.log.PostingKind;
import parley.log.ProfileDetails;
import parley.log.ScheduledPosts;
import parley.log.TokenScope;
import parley.proto.store.Profile;
import parley.proto.v1.CreatePostRequest.ShownPicture;
import parley.proto.v1.ErrorReason;

/**
 * Finds a user's pictures by their ids, and decides whether posts and profiles may show them.
 *
 * <p>After deleting a post, a client must upload its files again, unless a redraft keeps them. If
 * the frontend misses the deletion, for example because both requests arrive together, it accepts
 * the old id, and the new post shows a broken picture.
 */
public final class UploadedPictures {
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final int DAYS_UPLOADS_MAX = 1_000;

  /**
   * The number of newest uses of a picture that are looked at: posts, profiles and descriptions.
   */
  private static final int USES = 16;

  private static final int SEARCHED_POSTS = 1_024;

  private UploadedPictures() {}

  /**
   * An uploaded picture.
   *
   * @param picture with its newest description
   * @param isUsed whether a post shows it, or it was added within a day
   */
  record Upload(Picture picture, boolean isUsed) {
    /** A description can be written during the conversion, so neither command has everything. */
    private Upload as(Picture converted) {
      return new Upload(converted.withUpload(picture.upload()).withAbout(picture.about()), isUsed);
    }
  }

  /**
   * Reads pictures in the order of their ids. Fails if the caller may not act as their user, or if
   * a picture was removed.
   *
   * @param field the request's field with the ids
   */
  static List<Upload> find(Call call, NamedUser user, String field, List<Long> ids) {
    return find(call, user, ids, false, id -> CallError.noPicture(field, user.name(), id));
  }

  /**
   * Does the same for either documents or pictures. An upload of the other kind counts as missing.
   */
  static List<Upload> find(
      Call call,
      NamedUser user,
      List<Long> ids,
      boolean documents,
      LongFunction<ApiError> missing) {
    call.sync();

    if (!call.actAs(user).isProtected() && !call.caller().mayActAs(user.name()) && !ids.isEmpty()) {
      // The upload is from before the password was removed, and may belong to a private post.
      throw missing.apply(ids.get(0));
    }
    Lookup.Found uploaded = call.ask(Reader.HOST, Lookup.of(ids));
    Map<Long, Command> firsts = uploaded.commands();
    Lookup lookup = new Lookup().part(0, call.asOf(), false, USES);
    for (long id : ids) {
      if (!(firsts.get(id) instanceof AddPicture add
          && add.name().equals(user.name())
          && add.again() == 0
          && add.picture().document() == documents
          && !add.picture().preview()
          && !add.removed())) {
        throw missing.apply(id);
      }
      if (call.caller() instanceof Principal.SignedIn caller
          && !caller.hasSent(uploaded.entries().get(id))) {
        // Ids are easy to guess, so a token that only posts could fetch the files of messages.
        call.requireScope(TokenScope.READ_STATUSES);
      }
      long key = PostingKind.picture(add.picture().file());
      lookup.list(key).length(key);
    }
    Map<Long, Picture> converted =
        converted(
            call,
            ids.stream()
                .filter(id -> ((AddPicture) firsts.get(id)).picture().isPending())
                .toList());
    Lookup.Found found = call.ask(host(call), lookup);
    List<Upload> uploads = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      AddPicture first = (AddPicture) firsts.get(ids.get(i));
      if (isBeingErased(call, first.picture().file(), found.lists().get(i), found)) {
        throw missing.apply(ids.get(i));
      }
      List<Command> uses =
          found.lists().get(i).stream()
              .map(found.commands()::get)
              .filter(Objects::nonNull)
              .toList();
      Upload upload = upload(call, ids.get(i), first, uses);
      uploads.add(
          converted.containsKey(ids.get(i)) ? upload.as(converted.get(ids.get(i))) : upload);
    }
    return uploads;
  }

  /** Returns those of some clips that are converted, by their ids. */
  private static Map<Long, Picture> converted(Call call, List<Long> clips) {
    Map<Long, Picture> converted = new HashMap<>();
    if (!clips.isEmpty()) {
      Lookup lookup = new Lookup().part(0, call.asOf(), false, USES);
      clips.forEach(id -> lookup.list(PostingKind.conversion(id)));
      for (Command command : call.ask(Reader.HOST, lookup).commands().values()) {
        if (command instanceof AddPicture add && add.isConversion()) {
          converted.put(add.again(), add.picture());
        }
      }
    }
    return converted;
  }

  /**
   * Returns whether a file was shown after it was last added, and no longer is. Hosts erase such a
   * file, but its upload looks intact until they have. Deleting a post for a redraft adds its
   * pictures again.
   *
   * @param uses the file's list, newest first. It omits deleted uses, but its length counts them
   */
  private static boolean isBeingErased(
      Call call, ByteString file, List<Long> uses, Lookup.Found found) {
    long key = PostingKind.picture(file);
    List<Long> additions =
        uses.stream().filter(index -> found.commands().get(index) instanceof AddPicture).toList();
    if (uses.size() == USES || additions.isEmpty() || additions.size() == found.length(key)) {
      return false;
    }
    List<Long> shown = new ArrayList<>(uses);
    shown.removeAll(additions);
    if (!shown.isEmpty()) {
      // An edit stays in the list after its post is deleted. A post that remains is listed itself.
      shown.removeAll(
          call.ask(Reader.HOST, call.newest(PostingKind.edits(key), USES)).lists().get(0));
    }
    Lookup whenAdded = new Lookup().length(key).part(0, additions.get(0), false, 1);
    return shown.isEmpty() && call.ask(Reader.HOST, whenAdded).length(key) < found.length(key);
  }

  /**
   * Does the same for pictures that a post or profile will show. Also fails if hosts will soon
   * remove one.
   */
  static List<Picture> findUsable(Call call, NamedUser user, String field, List<Long> ids) {
    List<Upload> uploads = find(call, user, field, ids);
    for (Upload upload : uploads) {
      Picture picture = upload.picture();
      if (!upload.isUsed() && !readProfile(call, user.name()).shows(picture.file())) {
        String text =
            "the picture {id} was not shown for a day, and will be removed; upload it again";
        throw CallError.unmet(
            "PICTURE", field, new ApiError(ErrorReason.PICTURE_EXPIRED, text, picture.upload()));
      }
    }
    return uploads.stream().map(Upload::picture).toList();
  }

  /** Does the same for the picture or the header of a profile, which cannot be a clip. */
  public static Picture findStill(Call call, NamedUser user, String field, long id) {
    Picture picture = findUsable(call, user, field, List.of(id)).get(0);
    if (picture.clip().isPresent()) {
      throw new InvalidInput(
          field,
          ErrorReason.CLIP_MISPLACED,
          "{id} is a video or a sound file; choose a picture",
          id);
    }
    return picture;
  }

  /** Refuses a request's field {@code pictures} if no post or message can have it. */
  public static void checkShown(List<ShownPicture> shown) {
    InputRules.checkCount("pictures", shown.size(), Picture.EACH_MAX, "pictures", "for a post");
    for (ShownPicture picture : shown) {
      InputRules.checkIndex("pictures.id", picture.getId());
      InputRules.checkDescription("pictures.description", picture.getDescription());
    }
  }

  /**
   * Returns the usable pictures of such a field, with the descriptions that it gives them.
   *
   * @param present the pictures of an edited post, which otherwise keep their descriptions there
   */
  public static List<Picture> findShown(
      Call call, NamedUser user, List<ShownPicture> shown, List<Picture> present) {
    Map<Long, Picture> byId = new HashMap<>();
    present.forEach(picture -> byId.put(picture.upload(), picture));
    List<Long> added =
        shown.stream().map(ShownPicture::getId).filter(id -> !byId.containsKey(id)).toList();
    if (!added.isEmpty()) {
      findUsable(call, user, "pictures.id", added).forEach(it -> byId.put(it.upload(), it));
    }
    List<Picture> found =
        shown.stream().map(wanted -> describe(byId.get(wanted.getId()), wanted)).toList();
    found.stream()
        .filter(it -> it.clip().isPresent())
        .forEach(clip -> checkClip(clip, found.size()));
    return found;
  }

  private static void checkClip(Picture clip, int pictures) {
    if (pictures > 1) {
      throw new InvalidInput(
          "pictures",
          ErrorReason.CLIP_MISPLACED,
          "a post can have one video or sound file, and then no pictures; remove the others");
    }
    if (clip.isPending()) {
      String text = "the video or sound file {id} is not ready yet; try again in a moment";
      throw new ApiError(ErrorReason.CLIP_NOT_READY, text, clip.upload()).at("pictures.id");
    }
  }

  private static Picture describe(Picture picture, ShownPicture wanted) {
    return wanted.hasDescription() ? picture.withAbout(wanted.getDescription()) : picture;
  }

  /**
   * Returns the commands that keep a post's pictures for a redraft. Hosts remove pictures that
   * nothing shows, unless they are added again first.
   */
  public static List<AddPicture> renewals(Command.Post post) {
    More more = More.decode(post.more());
    // A deletion keeps all files or none, and documents must go at once.
    return more.documents().isEmpty()
        ? more.pictures().stream()
            .map(picture -> new AddPicture(post.author(), picture, picture.upload()))
            .toList()
        : List.of();
  }

  /**
   * Does the same for a scheduled post. It keeps its documents, too, because nobody else has had
   * them.
   */
  public static List<AddPicture> renewAll(PendingPost scheduled) {
    More more = scheduled.more();
    return Stream.concat(
            more.pictures().stream(), more.documents().stream().map(Documents::asUploaded))
        .map(file -> new AddPicture(scheduled.author(), file, file.upload()))
        .toList();
  }

  /** Reads a user's profile. It is empty if there is no such user. */
  public static Command.Profile readProfile(Call call, String user) {
    return call.profile(Reader.HOST, user, "")
        .map(UploadedPictures::own)
        .orElse(Command.Profile.EMPTY);
  }

  /** Returns the command that changes a user's profile, unless another one does so first. */
  public static Command.SetProfile changeProfile(
      Call call, String user, UnaryOperator<Command.Profile> change) {
    Optional<Profile> present = call.profile(Reader.HOST, user, "");
    return new Command.SetProfile(
        user,
        change.apply(present.map(UploadedPictures::own).orElse(Command.Profile.EMPTY)),
        present.map(Profile::getProfileIndex).orElse(0L));
  }

  /**
   * Finds whether a published post of a user shows this user's picture. The picture's list has an
   * edit that added it, but no reader gets edits. So after such a use it searches the user's newest
   * posts.
   */
  static boolean isPosted(Call call, int user, ByteString file) {
    Predicate<Lookup.Found> showsIt =
        found ->
            found.commands().values().stream()
                .anyMatch(use -> use instanceof Command.Post && isPostWith(use, file));
    Lookup.Found uses = call.ask(host(call), call.newest(PostingKind.picture(file), USES));
    if (showsIt.test(uses) || uses.commands().keySet().containsAll(uses.lists().get(0))) {
      return showsIt.test(uses);
    }
    Lookup posts = call.newest(PostingKind.POSTS.key(user), SEARCHED_POSTS);
    return showsIt.test(call.ask(host(call), posts.list(PostingKind.groupPosts(user))));
  }

  /** Only a picture's own user may learn that a post in a group shows it. */
  private static Reader host(Call call) {
    return call.caller().readsGroups() ? Reader.HOST.withGroups() : Reader.HOST;
  }

  /**
   * @param uses newest first; other pictures may share the list, because its key is a hash
   */
  private static Upload upload(Call call, long id, AddPicture first, List<Command> uses) {
    ByteString file = first.picture().file();
    AddPicture newest =
        uses.stream()
            .filter(use -> use instanceof AddPicture add && add.picture().file().equals(file))
            .map(AddPicture.class::cast)
            .filter(add -> !add.isConversion())
            .findFirst()
            .orElse(first);
    // Hosts remove a picture two days after its last use. The second day leaves time for posts that
    // are still on their way.
    boolean isNew = call.services().time().nowMs() - newest.timeMs() < DAY_MS;
    // An app that resends a scheduled post names only the picture's id, so that post's description
    // counts.
    Optional<Picture> scheduled =
        uses.stream()
            .takeWhile(use -> !use.equals(newest))
            .filter(ScheduledPosts::isWrite)
            .flatMap(use -> Picture.shownBy(use).stream())
            .filter(shown -> shown.upload() == id && !first.picture().document())
            .findFirst();
    return new Upload(
        scheduled.orElse(newest.picture()).withUpload(id),
        isNew || uses.stream().anyMatch(use -> isPostWith(use, file)));
  }

  /** Returns whether the command is a post or a scheduled post that shows this file. */
  static boolean isPostWith(Command command, ByteString file) {
    return (command instanceof Command.Post || ScheduledPosts.isWrite(command))
        && Picture.shownBy(command).stream().anyMatch(shown -> shown.file().equals(file));
  }

  /**
   * Adds up the sizes of a user's uploads of the last day. Each upload counts at least a thousandth
   * of the limit, and so does each new description or link preview. So the newest thousand suffice.
   */
  static void readDaysBytes(PendingCall call, int user, long limit, LongConsumer then) {
    long since = call.services().time().nowMs() - DAY_MS;
    long least = limit / DAYS_UPLOADS_MAX + 1;
    call.ask(
        Reader.HOST,
        new Lookup()
            .list(PostingKind.UPLOADS.key(user))
            .part(0, Long.MAX_VALUE, false, DAYS_UPLOADS_MAX),
        found ->
            then.accept(
                found.commands().values().stream()
                    .filter(command -> command instanceof AddPicture add && add.timeMs() > since)
                    .map(AddPicture.class::cast)
                    .mapToLong(add ->
                        add.addsFiles() && !add.picture().preview() ? add.picture().bytes() : 0)
                    .map(bytes -> Math.max(least, bytes))
                    .sum()));
  }

  /** Finds the id of a picture that was just added. */
  static void findId(PendingCall call, ByteString file, LongConsumer then) {
    call.ask(
        Reader.HOST,
        new Lookup().list(PostingKind.picture(file)),
        found -> then.accept(found.lists().get(0).get(0)));
  }

  /** Decodes the fields of a profile that its user writes. */
  private static Command.Profile own(Profile profile) {
    return new Command.Profile(
        profile.getDisplayName(),
        profile.getAbout(),
        Picture.of(profile.getPicture()),
        ProfileDetails.decode(profile.getDetails()));
  }
}
