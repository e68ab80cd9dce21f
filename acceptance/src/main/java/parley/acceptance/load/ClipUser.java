package parley.acceptance.load;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.config.HostFolder;

/** A user who uploads and plays videos over HTTP, at any host. For one thread. */
public final class ClipUser {
  /** A frontend converts a sample in this folder soon after its start. */
  public static final String TRIAL_FOLDER = "parley-clip-0";

  private static final String PASSWORD = "a password for clips";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final ProgressWait PATIENCE =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofMillis(200));

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final LocalCluster hosts;
  private final String name;
  private final String token;

  /** An upload that a host has accepted. */
  public record Clip(String id, String name) {}

  /** Creates the account. */
  public ClipUser(LocalCluster hosts, String name) throws IOException, InterruptedException {
    this.hosts = hosts;
    this.name = name;
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontends(), Laboratory.PLAINTEXT_CLIENT)) {
      ParleyClient.await(client.accounts().create(name, PASSWORD));
      token = ParleyClient.await(client.accounts().signIn(name, PASSWORD, "camera"));
    } catch (ParleyException e) {
      throw new IOException(name + " was not created: " + e.getMessage(), e);
    }
  }

  /**
   * Generates a video that repeats one second, which is much quicker than encoding all of it.
   *
   * @param size such as {@code 1920x1080}
   * @param encoder ffmpeg's name, such as {@code libx264}
   */
  public static Path record(Path folder, String size, String encoder, int seconds)
      throws IOException, InterruptedException {
    Path second = folder.resolve("second.mp4");
    Path video = folder.resolve("%s-%s-%d.mp4".formatted(size, encoder, seconds));
    String script =
        ("ffmpeg -v error -y -f lavfi -i testsrc2=s=%s:r=30:d=1 -c:v %s -preset ultrafast \"$0\" &&"
                + " ffmpeg -v error -y -stream_loop %d -i \"$0\" -f lavfi -i sine=d=%d -c:v copy"
                + " \"$1\"")
            .formatted(size, encoder, seconds - 1, seconds);
    List<String> command = List.of("sh", "-c", script, second.toString(), video.toString());
    CommandRun.start(command, folder).await(TIMEOUT).orThrow();
    return video;
  }

  /** Returns the length of each original, and of each unfinished result, on a host's disk. */
  public static List<Long> spooled(LocalCluster hosts, int host) throws IOException {
    Path uploads = HostFolder.of(hosts.data(host), host).uploads();
    if (!Files.exists(uploads)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(uploads)) {
      return folders
          .filter(folder -> !folder.endsWith(TRIAL_FOLDER))
          .flatMap(folder -> Stream.ofNullable(folder.toFile().listFiles()).flatMap(Arrays::stream))
          .map(File::length)
          .toList();
    }
  }

  /** Uploads a file, and returns before its conversion. */
  public Clip upload(int host, Path file) throws IOException, InterruptedException {
    JsonObject added = call(own(host, "/clips").POST(BodyPublishers.ofFile(file)));
    return new Clip(added.get("id").getAsString(), added.get("name").getAsString());
  }

  /** Sends all of a file, but not the end of the request. It breaks off when {@code stop} ends. */
  public CompletableFuture<HttpResponse<String>> uploadUnfinished(
      int host, Path file, CompletableFuture<?> stop) throws IOException {
    InputStream stalled =
        new InputStream() {
          @Override
          public int read() throws IOException {
            return read(new byte[1], 0, 1);
          }

          @Override
          public int read(byte[] into, int offset, int length) throws IOException {
            stop.join();
            throw new IOException("the upload is abandoned");
          }
        };
    InputStream body = new SequenceInputStream(Files.newInputStream(file), stalled);
    return http.sendAsync(
        own(host, "/clips").POST(BodyPublishers.ofInputStream(() -> body)).build(),
        BodyHandlers.ofString());
  }

  /** Returns what a host says of a clip, in JSON: its state, or an error. */
  public String poll(int host, Clip clip) throws IOException, InterruptedException {
    return http.send(own(host, "/pictures/" + clip.id()).build(), BodyHandlers.ofString()).body();
  }

  /** Waits until a host reports a state or an error's reason. Fails at any other {@code CLIP_*}. */
  public void await(int host, Clip clip, String state) throws IOException, InterruptedException {
    PATIENCE.await(
        "clip %s is %s".formatted(clip.id(), state),
        () -> poll(host, clip).matches("(?s).*\"(READY|CLIP_\\w+|" + state + ")\".*"));
    String answer = poll(host, clip);
    if (!answer.contains(state)) {
      throw new IOException("clip %s is not %s: %s".formatted(clip.id(), state, answer));
    }
  }

  /** Ends a conversion, and waits for that. */
  public void cancel(int host, Clip clip) throws IOException, InterruptedException {
    call(own(host, "/clips/" + clip.id()).DELETE());
    await(host, clip, "CLIP_LOST");
  }

  /** Opens a converted video at a byte offset, as a player does. */
  public InputStream play(int host, Clip clip, int from) throws IOException, InterruptedException {
    HttpResponse<InputStream> answer =
        http.send(
            request(host, "/media/" + clip.name() + ".mp4")
                .header("range", "bytes=" + from + "-")
                .build(),
            BodyHandlers.ofInputStream());
    if (answer.statusCode() != 206) {
      answer.body().close();
      throw new IOException("%s has the status %d".formatted(answer.uri(), answer.statusCode()));
    }
    return answer.body();
  }

  private JsonObject call(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> answer = http.send(request.build(), BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new IOException("%s has failed: %s".formatted(answer.uri(), answer.body()));
    }
    return JsonParser.parseString(answer.body()).getAsJsonObject();
  }

  private HttpRequest.Builder own(int host, String path) {
    return request(host, "/v1/users/" + name + path).header("authorization", "Bearer " + token);
  }

  private HttpRequest.Builder request(int host, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + path)).timeout(TIMEOUT);
  }
}
