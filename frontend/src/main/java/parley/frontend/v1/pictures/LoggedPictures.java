package parley.frontend.v1.pictures;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import parley.common.host.PictureFolder;
import parley.frontend.call.FrontendServices;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.ClipFile;
import parley.frontend.pictures.HostPictures;
import parley.frontend.pictures.PictureSource;
import parley.frontend.pictures.RedraftKey;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.proto.store.AccountRequest;
import parley.proto.store.Clip;
import parley.proto.v1.ErrorReason;

/**
 * Reads only the files that the log names. A disk may hold others: after a restore, it still has
 * the files of later posts, and nobody could delete those. Any thread may call.
 *
 * <p>If all that has shown a file is deleted, the file may stay for a redraft. Only a {@link
 * RedraftKey} reads it then.
 *
 * <p>The frontend catches up first, so a deletion holds at every host at once. If no primary
 * answers in time, it still serves the names that it knows, but denies none.
 */
public final class LoggedPictures implements PictureSource {

  private static final int TIMEOUT_MS = 10_000;
  private static final int PRIMARY_WAIT_MS = 1_000;
  private static final int WAITING_MAX = 1_024;

  /**
   * A file's upload and first post are its oldest uses, so one small page nearly always suffices.
   */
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
    return withKey("").read(name);
  }

  @Override
  public CompletionStage<Optional<ClipFile>> clip(String name) {
    return withKey("").clip(name);
  }

  @Override
  public PictureSource withKey(String key) {
    return new PictureSource() {
      @Override
      public CompletionStage<Optional<byte[]>> read(String name) {
        return find(name, key)
            .thenCompose(found ->
                found
                    .map(it -> it.clip().map(Clip::getPoster).orElse(it.file()))
                    .map(file -> files.read(Picture.name(file)))
                    .orElse(CompletableFuture.completedStage(Optional.empty())));
      }

      @Override
      public CompletionStage<Optional<ClipFile>> clip(String name) {
        return find(name, key)
            .thenApply(
                found -> found.flatMap(Picture::clip).map(it -> new ClipFile(it, files::open)));
      }
    };
  }

  private CompletionStage<Optional<Picture>> find(String name, String key) {
    if (!PictureFolder.isName(name)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return ask(lookups, result -> new Search(name, key, result).startSoon())
        .thenCompose(known ->
            known.isPresent()
                ? CompletableFuture.completedStage(known)
                : ask(catchUps, result -> new Search(name, key, result).startWhenCurrent()));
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
    loop.execute(() -> {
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
   * Reads a file's list, oldest first, until something shows the file. Other files may share the
   * list, as its key is a hash. Owned by the loop.
   */
  private final class Search {
    private final String name;
    private final String key;
    private final CompletableFuture<Optional<Picture>> result;
    private boolean isStarted;
    private boolean isUploaded;
    private Optional<Command.AddPicture> added = Optional.empty();
    private int additions;

    Search(String name, String key, CompletableFuture<Optional<Picture>> result) {
      this.name = name;
      this.key = key;
      this.result = result;
    }

    void startSoon() {
      loop.after(PRIMARY_WAIT_MS, () -> Requester.of(result).guard(this::start));
      startWhenCurrent();
    }

    void startWhenCurrent() {
      services.reads().whenCurrent(Requester.of(result), this::start);
    }

    private void start() {
      if (!isStarted) {
        isStarted = true;
        readAfter(0);
      }
    }

    /** The list is open-ended, so a replaced profile or scheduled post has its successor in it. */
    private void readAfter(long index) {
      if (services.timeline().appliedIndex() == 0) {
        result.complete(Optional.empty());
        return;
      }
      long list = PostingKind.picture(name);
      Lookup oldest = new Lookup().list(list).length(list).openEnded(true);
      services.ask(
          Reader.HOST.withGroups().withMessages(),
          oldest.part(index, Long.MAX_VALUE, true, USES_AT_ONCE),
          Requester.of(result),
          this::onPage);
    }

    /** The upload alone does not decide, because a report can outlast the user who uploaded. */
    private void onPage(Lookup.Found found) {
      for (Command use : found.commands().values()) {
        Optional<Picture> shown = Picture.shownBy(use).stream().filter(this::isNamed).findAny();
        if (shown.isPresent()) {
          result.complete(shown);
          return;
        } else if (use instanceof Command.AddPicture add && !add.removed()) {
          onAdded(add);
        }
      }
      List<Long> uses = found.lists().get(0);
      if (uses.size() == USES_AT_ONCE) {
        readAfter(uses.get(USES_AT_ONCE - 1));
      } else if (added.isEmpty() || additions >= found.length(PostingKind.picture(name))) {
        // The length counts deleted uses, so nothing has ever shown this upload.
        result.complete(added.map(Command.AddPicture::picture));
      } else {
        checkKey(added.get());
      }
    }

    /** A clip's conversion counts only with its upload, which is all that DeletePicture removes. */
    private void onAdded(Command.AddPicture add) {
      additions++;
      isUploaded |= add.again() == 0;
      if (isUploaded && isNamed(add.picture())) {
        added = Optional.of(add);
      }
    }

    private boolean isNamed(Picture picture) {
      return picture.name().equals(name) && !picture.isPending();
    }

    private void checkKey(Command.AddPicture upload) {
      if (key.isEmpty()) {
        result.complete(Optional.empty());
        return;
      }
      services.ask(
          Reader.HOST,
          Queries.account(AccountRequest.newBuilder().setName(upload.name())),
          Requester.of(result),
          owner -> result.complete(owner.filter(this::hasKey).map(any -> upload.picture())));
    }

    private boolean hasKey(PrivateAccount owner) {
      return owner.tokens().stream()
          .anyMatch(token -> RedraftKey.matches(key, token.digest(), name));
    }
  }
}
