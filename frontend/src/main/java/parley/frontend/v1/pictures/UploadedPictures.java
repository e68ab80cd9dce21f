package parley.frontend.v1.pictures;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.Command.AddPicture;
import parley.log.More;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.proto.v1.CreatePostRequest.ShownPicture;

/**
 * Finds a user's pictures by their ids, and decides whether posts and profiles may show them. Owned
 * by the loop.
 */
public final class UploadedPictures {
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final int DAYS_UPLOADS_MAX = 1_000;

  /**
   * The number of newest uses of a picture that are looked at: posts, profiles and descriptions.
   */
  private static final int USES = 16;

  private static final int SEARCHED_POSTS = 1_024;

  private final FrontendServices services;
  private final ReadBarrier readings;

  public UploadedPictures(FrontendServices services, ReadBarrier readings) {
    this.services = services;
    this.readings = readings;
  }

  /**
   * An uploaded picture.
   *
   * @param picture with its newest description
   * @param isUsed whether a post shows it, or it was added within a day
   */
  record Upload(Picture picture, boolean isUsed) {}

  /**
   * Reads pictures. Ends the call if the caller may not act as their user, or if a picture was
   * removed.
   *
   * @param field the request's field with the ids
   * @param then takes the pictures in the order of their ids
   */
  void find(
      PendingCall call, NamedUser user, String field, List<Long> ids, Consumer<List<Upload>> then) {
    readings.whenCurrentWithPictures(
        call,
        () ->
            readings.whenAdmitted(
                call, user, account -> findUploads(call, user.name(), field, ids, then)));
  }

  /**
   * Does the same for pictures that a post or profile will show. Also ends the call if hosts will
   * soon remove one.
   */
  public void findUsable(
      PendingCall call,
      NamedUser user,
      String field,
      List<Long> ids,
      Consumer<List<Picture>> then) {
    find(
        call,
        user,
        field,
        ids,
        uploads -> {
          List<Picture> pictures = uploads.stream().map(Upload::picture).toList();
          List<Picture> unused =
              uploads.stream().filter(u -> !u.isUsed()).map(Upload::picture).toList();
          if (unused.isEmpty()) {
            then.accept(pictures);
            return;
          }
          readProfile(
              call,
              user,
              profile -> {
                for (Picture picture : unused) {
                  if (!picture.file().equals(profile.picture().file())) {
                    CallError.unusedPicture(field, picture.upload()).end(call);
                    return;
                  }
                }
                then.accept(pictures);
              });
        });
  }

  /** Refuses a request's field {@code pictures} if no post or message can have it. */
  public static void checkShown(List<ShownPicture> shown) throws InvalidInput {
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

  /**
   * Continues with the usable pictures of such a field, described as it wants. Continues at once if
   * it has none.
   */
  public void findShown(
      PendingCall call, NamedUser user, List<ShownPicture> shown, Consumer<List<Picture>> then) {
    if (shown.isEmpty()) {
      then.accept(List.of());
      return;
    }
    List<Long> ids = shown.stream().map(ShownPicture::getId).toList();
    findUsable(call, user, "pictures.id", ids, found -> then.accept(describe(found, shown)));
  }

  /** Gives pictures the descriptions that a request has for them. */
  public static List<Picture> describe(List<Picture> pictures, List<ShownPicture> shown) {
    return Streams.zip(
            pictures.stream(),
            shown.stream(),
            (picture, wanted) ->
                wanted.hasDescription() ? picture.withAbout(wanted.getDescription()) : picture)
        .toList();
  }

  /**
   * Reads a user's profile as of the newest index that this frontend has applied. It is empty if
   * there is no such user.
   */
  public void readProfile(PendingCall call, NamedUser user, Consumer<Command.Profile> then) {
    long asOf = services.timeline().appliedIndex();
    ReplicaCallback<List<PublicProfile>> answer =
        call.callback(
            found -> then.accept(found.isEmpty() ? Command.Profile.EMPTY : found.get(0).own()));
    services.replicas().as(Reader.HOST).profiles(List.of(user.name()), List.of(), "", asOf, answer);
  }

  /**
   * Adds up the sizes of a user's uploads of the last day. Each upload counts at least a thousandth
   * of the limit, and so does each new description. So the newest thousand suffice.
   */
  void readDaysBytes(PendingCall call, int user, long limit, LongConsumer then) {
    long asOf = services.timeline().appliedIndex();
    long since = services.time().nowMs() - DAY_MS;
    long least = limit / DAYS_UPLOADS_MAX + 1;
    lookup(
        call,
        new Lookup(asOf).list(PostingKind.UPLOADS.key(user)).part(0, asOf, false, DAYS_UPLOADS_MAX),
        found ->
            then.accept(
                found.commands().values().stream()
                    .filter(command -> command instanceof AddPicture add && add.timeMs() > since)
                    .map(AddPicture.class::cast)
                    .mapToLong(add -> add.again() == 0 ? add.picture().bytes() : 0)
                    .map(bytes -> Math.max(least, bytes))
                    .sum()));
  }

  /**
   * Finds whether a post of a user shows this user's picture. The picture's list has an edit that
   * added it, but no reader gets edits. So after such a use it searches the user's newest posts.
   */
  void findWhetherPosted(PendingCall call, int user, ByteString file, Consumer<Boolean> then) {
    long asOf = services.timeline().appliedIndex();
    Predicate<Lookup.Found> showsIt =
        found -> found.commands().values().stream().anyMatch(use -> isPostWith(use, file));
    lookup(
        call,
        new Lookup(asOf).list(PostingKind.picture(file)).part(0, asOf, false, USES),
        uses -> {
          if (showsIt.test(uses) || uses.commands().keySet().containsAll(uses.lists().get(0))) {
            then.accept(showsIt.test(uses));
          } else {
            lookup(
                call,
                new Lookup(asOf)
                    .list(PostingKind.POSTS.key(user))
                    .part(0, asOf, false, SEARCHED_POSTS),
                posts -> then.accept(showsIt.test(posts)));
          }
        });
  }

  /** Finds the id of a picture that was just added. */
  void findId(PendingCall call, ByteString file, LongConsumer then) {
    lookup(
        call,
        new Lookup(services.timeline().appliedIndex()).list(PostingKind.picture(file)),
        found -> then.accept(found.lists().get(0).get(0)));
  }

  private void findUploads(
      PendingCall call, String user, String field, List<Long> ids, Consumer<List<Upload>> then) {
    Lookup lookup = new Lookup(services.timeline().appliedIndex());
    ids.forEach(lookup::command);
    lookup(
        call,
        lookup,
        found -> {
          List<AddPicture> firsts = new ArrayList<>();
          for (long id : ids) {
            if (found.commands().get(id) instanceof AddPicture add
                && add.name().equals(user)
                && add.again() == 0
                && !add.removed()) {
              firsts.add(add);
            } else {
              CallError.noPicture(field, user, id).end(call);
              return;
            }
          }
          findUses(call, ids, firsts, then);
        });
  }

  private void findUses(
      PendingCall call, List<Long> ids, List<AddPicture> firsts, Consumer<List<Upload>> then) {
    long asOf = services.timeline().appliedIndex();
    Lookup lookup = new Lookup(asOf).part(0, asOf, false, USES);
    firsts.forEach(add -> lookup.list(PostingKind.picture(add.picture().file())));
    lookup(
        call,
        lookup,
        found -> {
          List<Upload> uploads = new ArrayList<>();
          for (int i = 0; i < ids.size(); i++) {
            List<Command> uses =
                found.lists().get(i).stream()
                    .map(found.commands()::get)
                    .filter(Objects::nonNull)
                    .toList();
            uploads.add(upload(ids.get(i), firsts.get(i), uses));
          }
          then.accept(uploads);
        });
  }

  /**
   * @param uses newest first; other pictures may share the list, because its key is a hash
   */
  private Upload upload(long id, AddPicture first, List<Command> uses) {
    ByteString file = first.picture().file();
    AddPicture newest =
        uses.stream()
            .filter(use -> use instanceof AddPicture add && add.picture().file().equals(file))
            .map(AddPicture.class::cast)
            .findFirst()
            .orElse(first);
    // Hosts remove a picture two days after its last use. The second day leaves time for posts that
    // are still on their way.
    boolean isNew = services.time().nowMs() - newest.timeMs() < DAY_MS;
    return new Upload(
        newest.picture().withUpload(id),
        isNew || uses.stream().anyMatch(use -> isPostWith(use, file)));
  }

  /** Returns whether the command is a post that shows this file. */
  static boolean isPostWith(Command command, ByteString file) {
    return command instanceof Command.Post post
        && More.decode(post.more()).pictures().stream()
            .anyMatch(shown -> shown.file().equals(file));
  }

  /** Asks the posting index for uses of pictures, also those that the caller may not read. */
  private void lookup(PendingCall call, Lookup lookup, Consumer<Lookup.Found> then) {
    services.replicas().as(Reader.HOST).lookup(lookup, call.callback(then));
  }
}
