package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Generates clips of six seconds for the browser tests, and plays them. */
final class Recordings {
  /** The body of an async function. It plays the page's clip, then from 4 s, and says "played". */
  static final String PLAY_AND_SEEK =
      """
      const media = document.querySelector('main :is(video, audio)');
      const next = type => new Promise((resolve, reject) => {
        media.addEventListener(type, resolve, { once: true });
        media.addEventListener('error', () => reject(new Error(`media error ${media.error?.code}`)));
      });
      await media.play();
      while (!media.currentTime) await next('timeupdate');
      media.pause();
      media.currentTime = 4;
      await next('seeked');
      if (Math.abs(media.currentTime - 4) > 0.5) return `sought to ${media.currentTime}`;
      await media.play();
      while (media.currentTime < 4.2) await next('timeupdate');
      return media.videoWidth === 0 ? 'no picture' : 'played';
      """;

  private static final String TONE = "-f lavfi -i aevalsrc=sin(2000*t)*sin(3*t):d=6";

  private Recordings() {}

  static Path video(Path folder) throws IOException, InterruptedException {
    return generate(
        folder.resolve("video1.mov"),
        TONE + " -f lavfi -i testsrc2=s=320x180:r=10:d=6 -pix_fmt yuv420p -g 10 -preset ultrafast");
  }

  static Path sound(Path folder) throws IOException, InterruptedException {
    return generate(folder.resolve("sound1.wav"), TONE);
  }

  private static Path generate(Path file, String options) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(("ffmpeg -nostdin -v error " + options).split(" ")));
    command.add(file.toString());
    Process ffmpeg = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(ffmpeg.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(ffmpeg.waitFor()).as(output).isZero();
    return file;
  }
}
