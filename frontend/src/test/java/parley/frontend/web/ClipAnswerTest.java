package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeConverter.sound;
import static parley.frontend.fake.FakeConverter.video;
import static parley.log.Picture.CHUNK_BYTES;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.testing.Sampled;

/** Players download a clip from a host that did not convert it. */
@Tag("exhaustive")
class ClipAnswerTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final String token = "Bearer " + cluster.store().signUp("ann");
  private final ParleyClient ann = cluster.parleyClient(1, token);
  private final Browser http = cluster.browser(2);

  private String add(byte[] file) {
    return "/media/" + ann.addClip("ann", file).getName();
  }

  private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = http.request(path).header("accept-encoding", "gzip");
    return http.client()
        .send(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            BodyHandlers.ofByteArray());
  }

  private static String header(HttpResponse<?> answer, String name) {
    return answer.headers().firstValue(name).orElse("");
  }

  @Test
  @Sampled
  void aClipOfSeveralChunksIsUploadedOverHttpAndServedWholeOrInRanges() throws Exception {
    int bytes = 2 * CHUNK_BYTES + 1_000;
    byte[] file = video(bytes);
    HttpRequest upload =
        http.request("/v1/users/ann/clips?description=cat")
            .header("authorization", token)
            .POST(BodyPublishers.ofByteArray(file))
            .build();
    HttpResponse<String> added = http.client().send(upload, BodyHandlers.ofString());
    assertThat(fields(added, "description", "clip.state")).isEqualTo("cat WAITING");
    Simulation.settle();
    String path = "/media/" + fields(added, "name") + ".mp4";

    HttpResponse<byte[]> whole = get(path);
    assertThat(whole.statusCode()).isEqualTo(200);
    assertThat(whole.body()).isEqualTo(file);
    assertThat(header(whole, "content-type")).isEqualTo("video/mp4");
    assertThat(header(whole, "accept-ranges")).isEqualTo("bytes");

    assertRange(path, "0-1", file, 0, 2);
    assertRange(path, "4194303-4194303", file, CHUNK_BYTES - 1, CHUNK_BYTES);
    assertRange(path, "4194303-4194304", file, CHUNK_BYTES - 1, CHUNK_BYTES + 1);
    assertRange(path, "8388608-", file, 2 * CHUNK_BYTES, bytes);
    assertRange(path, "8388000-99999999999999999999", file, 8_388_000, bytes);
    assertRange(path, "-1001", file, bytes - 1_001, bytes);
    assertRange(path, "-99999999999", file, 0, bytes);
  }

  private void assertRange(String path, String range, byte[] file, int from, int to)
      throws Exception {
    HttpResponse<byte[]> part = get(path, "range", "bytes=" + range);
    assertThat(part.statusCode()).as(range).isEqualTo(206);
    assertThat(header(part, "content-range"))
        .isEqualTo("bytes %d-%d/%d".formatted(from, to - 1, file.length));
    assertThat(part.body()).isEqualTo(Arrays.copyOfRange(file, from, to));
  }

  @Test
  void aRangeOutsideTheFileIsRefusedAndAStrangeOneIgnored() throws Exception {
    String path = add(video(99)) + ".mp4";
    for (String outside : new String[] {"bytes=99-", "bytes=-0", "bytes=5-2"}) {
      HttpResponse<byte[]> refused = get(path, "range", outside);
      assertThat(refused.statusCode()).as(outside).isEqualTo(416);
      assertThat(header(refused, "content-range")).isEqualTo("bytes */99");
      assertThat(header(refused, "cache-control")).doesNotContain("immutable");
    }
    for (String strange : new String[] {"bytes=-", "bytes=0-1,5-6", "seconds=0-1"}) {
      assertThat(get(path, "range", strange).body()).as(strange).hasSize(99);
    }
  }

  @Test
  void conditionalRequestsUseTheTagAndHeadReportsTheLength() throws Exception {
    String path = add(sound(99)) + ".m4a";
    HttpResponse<String> head = http.send("HEAD " + path, "");
    assertThat(header(head, "content-length")).isEqualTo("99");
    assertThat(header(head, "content-type")).isEqualTo("audio/mp4");
    assertThat(head.body()).isEmpty();

    String tag = header(head, "etag");
    assertThat(get(path, "if-none-match", tag).statusCode()).isEqualTo(304);
    assertThat(get(path, "range", "bytes=0-1", "if-range", tag).body()).hasSize(2);
    assertThat(get(path, "range", "bytes=0-1", "if-range", "\"other\"").body()).hasSize(99);
    assertThat(header(get(path + "?download"), "content-disposition")).isEqualTo("attachment");
  }

  @Test
  void theBareNameIsThePreviewAndLeadsAPersonToTheClip() throws Exception {
    String path = add(video(99));
    assertThat(header(get(path), "content-type")).startsWith("image/");
    assertThat(header(get(path + "/small"), "content-type")).startsWith("image/");
    HttpResponse<byte[]> followed = get(path, "accept", "text/html,*/*");
    assertThat(followed.uri().resolve(header(followed, "location")).getPath())
        .isEqualTo(path + ".mp4");
    assertThat(get(path + ".m4a").statusCode()).isEqualTo(404);
  }

  @Test
  void noPartOfAClipIsServedUnderItsOwnName() throws Exception {
    add(video(99));
    var converted = (Command.AddPicture) cluster.store().command(cluster.store().index());
    for (String part : converted.picture().names().subList(1, 3)) {
      assertThat(get("/media/" + part).statusCode()).isEqualTo(404);
      assertThat(get("/media/" + part + ".mp4").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void aChunkThatNoHostHasAbortsADownloadAndLeavesOtherRanges() throws Exception {
    byte[] file = video(CHUNK_BYTES + 99);
    String path = add(file) + ".mp4";
    var converted = (Command.AddPicture) cluster.store().command(cluster.store().index());
    cluster.store().losePictureFile(converted.picture().names().get(3));

    assertThatThrownBy(() -> get(path)).hasCauseInstanceOf(IOException.class);
    HttpResponse<byte[]> lost = get(path, "range", "bytes=-99");
    assertThat(lost.statusCode()).isEqualTo(404);
    assertThat(header(lost, "cache-control")).doesNotContain("immutable");
    assertRange(path, "0-98", file, 0, 99);
  }

  @Test
  void aPendingOrDeletedClipIsNotServed() throws Exception {
    cluster.converter().hold();
    Picture clip = ann.uploadClip("ann", video(99)).picture();
    String path = "/media/" + clip.getName() + ".mp4";
    assertThat(get(path).statusCode()).isEqualTo(404);
    cluster.converter().release();
    Simulation.settle();
    assertThat(get(path).statusCode()).isEqualTo(200);

    String name = "name: '%s'".formatted(clip.getName());
    cluster.operator(1).call(ParleyGrpc.getDeletePictureMethod(), name);
    Simulation.settle();
    assertThat(get(path).statusCode()).isEqualTo(404);
    assertThat(get("/media/" + clip.getName()).statusCode()).isEqualTo(404);
  }
}
