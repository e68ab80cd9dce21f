package parley.frontend.preview;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.PictureFolder;
import parley.frontend.background.HostSteps;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.pictures.TranscodedPicture;
import parley.frontend.pictures.UnreadablePictureException;
import parley.frontend.replicas.PictureSender;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PublishedPost;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.LinkPreview;
import parley.log.Picture;

/**
 * Fetches the preview of one post, and stores it. Blocks, as {@link HostSteps} does.
 *
 * <p>The preview's picture takes a thousandth of the author's daily quota.
 */
record PreviewWriter(
    HostSteps host, PageSource pages, PictureTranscoder transcoder, PictureSender pictures) {
  private static final Logger LOG = LoggerFactory.getLogger(PreviewWriter.class);

  /** An edit of this post, or of one in the same bucket, makes the log refuse an attempt. */
  private static final int ATTEMPTS_MAX = 5;

  /**
   * Does nothing unless the post still needs a preview of this link. An author's edit or deletion
   * always wins. Hosts delete an unused picture after two days.
   *
   * @throws IOException if the link gets no preview
   */
  void addPreview(long index, String link) throws IOException {
    if (read(index, link).isEmpty()) {
      return;
    }
    PageSource.Page page = pages.fetch(link);
    Optional<Picture> picture =
        page.pictures().stream()
            .flatMap(candidate -> transcode(candidate).stream())
            .findFirst()
            .flatMap(drawn -> read(index, link).flatMap(it -> store(it.post().author(), drawn)));
    LinkPreview preview = new LinkPreview(page.url(), page.title(), page.description(), picture);
    boolean isDue = true;
    for (int i = 0; i < ATTEMPTS_MAX && isDue; i++) {
      isDue =
          read(index, link)
              .map(current ->
                  PostPipeline.amendment(current, current.more().withLinkPreview(preview)))
              .filter(edit -> host.fits(GroupRef.NONE, edit.commands().get(0)))
              .map(edit -> host.submit(edit).isConflict())
              .orElse(false);
    }
  }

  private Optional<PublishedPost> read(long index, String link) {
    host.sync();
    long readIndex = host.onLoop(host.services().timeline()::appliedIndex);
    return host.publicPost(index)
        .filter(post -> LinkPreview.missingIn(post).equals(Optional.of(link)))
        .map(post -> new PublishedPost(index, post, GroupRef.NONE, readIndex));
  }

  private Optional<TranscodedPicture> transcode(PageSource.Download candidate) {
    try {
      byte[] file = candidate.fetch();
      return Optional.of(host.services().platform().await(transcoder.transcodePreview(file)));
    } catch (IOException e) {
      LOG.debug("A link preview skips a picture: {}", e.toString());
      return Optional.empty();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof UnreadablePictureException unreadable)) {
        throw e;
      }
      LOG.debug("A link preview skips a picture: {}", unreadable.getMessage());
      return Optional.empty();
    }
  }

  /** Adds the picture in the author's name, so that it is deleted with the account. */
  private Optional<Picture> store(String author, TranscodedPicture drawn) {
    ByteString name = ByteString.fromHex(PictureFolder.nameOf(drawn.file()));
    Picture picture =
        Picture.ofPreview(
            name, drawn.width(), drawn.height(), drawn.file().length, drawn.blurhash());
    ByteString file = UnsafeByteOperations.unsafeWrap(drawn.file());
    boolean isStored = host.await(result -> pictures.send(name, file, new Storing(result)));
    return isStored && host.submit(new Command.AddPicture(author, picture, 0)).isDone()
        ? Optional.of(picture)
        : Optional.empty();
  }

  private record Storing(CompletableFuture<Boolean> isStored) implements PictureSender.Listener {
    @Override
    public void onStored() {
      isStored.complete(true);
    }

    @Override
    public void onRefused(Status why) {
      isStored.complete(false);
    }

    @Override
    public void onReleased() {}
  }
}
