package parley.frontend.preview;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.error.Bugs;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.replicas.PictureSender;

/**
 * Adds link previews to new public posts. Owned by the loop.
 *
 * <p>Every frontend queues the posts that it sees, until their previews appear in the log. Only the
 * primary's frontend fetches. So a new primary continues without reading the log, and no post from
 * before a frontend's start is fetched ({@code PreviewWorkerTest}).
 */
public final class PreviewWorker implements PrimaryRole.Work, NoticeListener {
  private static final Logger LOG = LoggerFactory.getLogger(PreviewWorker.class);

  private final FrontendLoop loop;
  private final PreviewWriter writer;
  private final Executor threads;
  private final PreviewQueue queue = new PreviewQueue();

  private PreviewWorker(HostSteps host, PreviewWriter writer) {
    this.writer = writer;
    loop = host.loop();
    threads =
        host.services()
            .platform()
            .newBlockingPool("previews", PreviewQueue.RUNNING_MAX, PreviewQueue.RUNNING_MAX);
  }

  /** Starts the work. Call it before the loop starts. */
  public static void start(
      HostSteps host,
      PrimaryRole role,
      PageSource pages,
      PictureTranscoder transcoder,
      PictureSender pictures) {
    PreviewWorker worker =
        new PreviewWorker(host, new PreviewWriter(host, pages, transcoder, pictures));
    host.services().timeline().onNotices(worker);
    role.run(worker);
  }

  @Override
  public void onLinkPosted(long index, String author, String link) {
    queue.offer(index, author, link, loop.nanoTime());
  }

  /** Also runs for each edit and amendment, before any {@link #onLinkPosted} for it. */
  @Override
  public void onRemoved(String author, long post) {
    queue.remove(post);
  }

  @Override
  public void standBy() {
    queue.expire(loop.nanoTime());
  }

  @Override
  public void tick() {
    long nowNanos = loop.nanoTime();
    queue.expire(nowNanos);
    queue.start(nowNanos).ifPresent(job -> threads.execute(() -> run(job)));
  }

  /** Never retries, and logs no link, because the log would outlast the post. */
  private void run(PreviewQueue.Job job) {
    try {
      writer.addPreview(job.post(), job.link());
    } catch (IOException | StatusRuntimeException e) {
      LOG.debug("Post {} gets no link preview: {}", job.post(), e.toString());
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report("The link preview of post " + job.post(), e);
    } finally {
      loop.execute(() -> queue.finish(job));
    }
  }
}
