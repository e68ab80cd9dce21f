package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.load.ClipUser;
import parley.acceptance.load.ClipUser.Clip;

/** A lost host takes only its unconverted clips with it. {@link SharedHosts} counts processes. */
interface LostClips extends Scenario {
  @Test
  default void aHostDiesDuringAnUploadAConversionAndAPlayback(@TempDir Path folder)
      throws Exception {
    Path brief = ClipUser.record(folder, "640x360", "libx264", 2);
    Path lengthy = ClipUser.record(folder, "1920x1080", "libx264", 60);
    ClipUser user = new ClipUser(hosts(), "camera");
    Clip ready = user.upload(1, brief);
    user.await(2, ready, "READY");

    CompletableFuture<Void> stop = new CompletableFuture<>();
    var upload = user.uploadUnfinished(1, brief, stop);
    PATIENCE.await("the upload is on the disk", () -> !ClipUser.spooled(hosts(), 1).isEmpty());
    Clip converting = user.upload(1, lengthy);
    user.await(2, converting, "CONVERTING");
    PATIENCE.await("ffmpeg runs", this::ffmpegRuns);
    byte[] played;
    ActiveFault lost;
    try (InputStream playback = user.play(1, ready, 0)) {
      played = playback.readNBytes(1_000);
      lost = inject(Kind.KILL_HOST.of(1));
    } finally {
      stop.complete(null);
    }

    PATIENCE.await("the upload has failed", upload::isCompletedExceptionally);
    PATIENCE.await("the clip is lost", () -> user.poll(2, converting).contains("CLIP_LOST"));
    assertThat(user.poll(2, converting)).contains("upload it again");
    byte[] whole = Bytes.concat(played, user.play(2, ready, played.length).readAllBytes());
    Clip again = user.upload(2, brief);
    user.await(3, again, "READY");
    assertThat(ClipUser.spooled(hosts(), 1)).hasSizeGreaterThanOrEqualTo(2);

    lost.heal();
    PATIENCE.await("all hosts serve again", hosts()::serving);
    assertThat(user.poll(1, converting)).contains("CLIP_LOST");
    assertThat(ffmpegRuns()).isFalse();
    byte[] later = user.play(2, again, 0).readAllBytes();
    for (int host : List.of(1, 2, 3)) {
      assertThat(ClipUser.spooled(hosts(), host)).isEmpty();
      assertThat(user.play(host, ready, 0).readAllBytes()).isEqualTo(whole);
      assertThat(user.play(host, again, 0).readAllBytes()).isEqualTo(later);
    }
  }

  private boolean ffmpegRuns() {
    return hosts().startedProcesses().stream()
        .filter(process -> !String.join(" ", process.command()).contains(ClipUser.TRIAL_FOLDER))
        .anyMatch(process -> process.command().get(0).endsWith("ffmpeg"));
  }
}
