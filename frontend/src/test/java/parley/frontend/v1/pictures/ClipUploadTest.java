package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.FakeConverter.video;

import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.proto.v1.Clip;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;

/** Clips from their upload to the end of their conversion. */
class ClipUploadTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();

  @Test
  void aClipIsPolledAtAnyHostPostedAndDownloaded() throws Exception {
    String token = "Bearer " + cluster.store().signUp("ann");
    ParleyClient here = cluster.parleyClient(1, token);
    ParleyClient there = cluster.parleyClient(2, token);
    byte[] file = video(5 << 20);
    cluster.converter().hold();
    Picture pending = here.uploadClip("ann", file).picture();
    String clip = "user: 'ann' id: " + pending.getId();
    Simulation.settle();
    assertThat(there.call(ParleyGrpc.getGetPictureMethod(), clip).getClip().getState())
        .isEqualTo(Clip.State.CONVERTING);
    cluster.converter().release();
    Simulation.settle();
    Picture ready = there.call(ParleyGrpc.getGetPictureMethod(), clip);
    assertThat(ready.getClip().getState()).isEqualTo(Clip.State.READY);
    String post = "author: 'ann' request_id: '1' pictures { id: %d }".formatted(pending.getId());
    assertThat(there.call(ParleyGrpc.getCreatePostMethod(), post).getPicturesList())
        .containsExactly(ready);
    Browser http = cluster.browser(3);
    var request = http.request("/media/" + ready.getName() + ".mp4").build();
    assertThat(http.client().send(request, BodyHandlers.ofByteArray()).body()).isEqualTo(file);
    assertThat(cluster.spooled()).isEmpty();
    assertThat(here.addClip("ann", video(99)).getClip().getSizeBytes()).isEqualTo(99);
  }
}
