package parley.frontend.v1.pictures;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import parley.common.host.PictureFolder;
import parley.frontend.call.FrontendServices;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.ClipFile;
import parley.frontend.pictures.HostPictures;
import parley.frontend.pictures.PictureSource;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.proto.store.Clip;
import parley.proto.v1.ErrorReason;

/**
 * Reads only the files that the log names. A disk may hold others: after a restore, it still has
 * the files of later posts, and nobody could delete those. Any thread may call.
 *
 * <p>A known name needs no primary. An unknown name may be newer than this frontend's timeline, so
 * the frontend catches up and looks again before it denies the file.
 */
public final class LoggedPictures implements PictureSource {

  private static final int TIMEOUT_MS = 10_000;
  private static final int WAITING_MAX = 1_024;

  /** The oldest use of a file is its upload, so one small page nearly always suffices. */
  private static final int USES_AT_ONCE = 4;

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final HostPictures files;
  private final Semaphore lookups = new Semaphore(WAITING_MAX);

  /** Without a primary, unknown names wait until their timeout, and must not crowd out others. */
  private final Semaphore catchUps = new Semaphore(WAITING_MAX);

  /**
   * @param files reads any file that a host has
   */
  public LoggedPictures(FrontendLoop loop, FrontendServices services, HostPictures files) {
    this.loop = loop;
    this.services = services;
    this.files = files;
  }

  @Override
  public CompletionStage<Optional<byte[]>> read(String name) {
    return find(name)
        .thenCompose(
            found ->
                found
                    .map(
                        it ->
                            files.read(
                                Picture.name(it.clip().map(Clip::getPoster).orElse(it.file()))))
                    .orElse(CompletableFuture.completedStage(Optional.empty())));
  }

  @Override
  public CompletionStage<Optional<ClipFile>> clip(String name) {
    return find(name)
        .thenApply(
            found -> found.flatMap(Picture::clip).map(clip -> new ClipFile(clip, files::open)));
  }

  private CompletionStage<Optional<Picture>> find(String name) {
    if (!PictureFolder.isName(name)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return ask(lookups, result -> search(name, 0, false, result))
        .thenCompose(
            known -> known.isPresent() ? CompletableFuture.completedStage(known) : catchUp(name));
  }

  private CompletionStage<Optional<Picture>> catchUp(String name) {
    return ask(
        catchUps,
        result ->
            services
                .reads()
                .whenCurrent(Requester.of(result), () -> search(name, 0, false, result)));
  }

  /** Starts a step on the loop, unless too many wait. */
  private CompletionStage<Optional<Picture>> ask(
      Semaphore places, Consumer<CompletableFuture<Optional<Picture>>> step) {
    if (!places.tryAcquire()) {
      return CompletableFuture.failedStage(
          new ApiError(ErrorReason.HOST_BUSY, "too many files are being read here; try again later")
              .toGrpc());
    }
    CompletableFuture<Optional<Picture>> result = new CompletableFuture<>();
    CompletionStage<Optional<Picture>> released =
        result.whenComplete((found, why) -> places.release());
    loop.execute(
        () -> {
          loop.after(TIMEOUT_MS, () -> expire(result));
          Requester.of(result).guard(() -> step.accept(result));
        });
    return released;
  }

  private static void expire(CompletableFuture<Optional<Picture>> result) {
    if (!result.isDone()) {
      result.completeExceptionally(
          new ApiError(
                  ErrorReason.HOSTS_UNAVAILABLE,
                  "this host cannot find out now whether the file exists; try again")
              .toGrpc());
    }
  }

  /**
   * Searches the file's list after an index. Other files may share it, as its key is a hash.
   *
   * @param wasUploaded whether the list's earlier part has the file's first upload
   */
  private void search(
      String name,
      long afterIndex,
      boolean wasUploaded,
      CompletableFuture<Optional<Picture>> result) {
    long asOf = services.timeline().appliedIndex();
    if (asOf == 0) {
      result.complete(Optional.empty());
      return;
    }
    Lookup oldest =
        new Lookup().list(PostingKind.picture(name)).part(afterIndex, asOf, true, USES_AT_ONCE);
    Consumer<Lookup.Found> then =
        found -> {
          List<Long> uses = found.lists().get(0);
          boolean isUploaded =
              wasUploaded || found.commands().values().stream().anyMatch(LoggedPictures::isUpload);
          Optional<Picture> named =
              found.commands().values().stream()
                  .flatMap(use -> pictures(use, isUploaded))
                  .filter(picture -> picture.name().equals(name) && !picture.isPending())
                  .findAny();
          if (named.isPresent() || uses.size() < USES_AT_ONCE) {
            result.complete(named);
          } else {
            search(name, uses.get(USES_AT_ONCE - 1), isUploaded, result);
          }
        };
    services.ask(Reader.HOST, oldest, Requester.of(result), then);
  }

  private static boolean isUpload(Command use) {
    return use instanceof Command.AddPicture add && add.again() == 0 && !add.removed();
  }

  /**
   * The upload alone does not decide, because a report can outlast the user who uploaded. A clip's
   * conversion counts only with its upload, which is all that DeletePicture removes.
   */
  private static Stream<Picture> pictures(Command use, boolean isUploaded) {
    return use instanceof Command.AddPicture add && !add.removed() && isUploaded
        ? Stream.of(add.picture())
        : Picture.shownBy(use).stream();
  }
}
