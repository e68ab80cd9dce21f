package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import org.junit.jupiter.api.Test;
import parley.proto.v1.ParleyGrpc;

/** A direct message keeps the descriptions with which its pictures were sent. */
class SentPictureTest extends MastodonTest {
  @Test
  void aNewDescriptionIsRefusedUntilTheMessageIsDeleted() throws Exception {
    String picture = Long.toString(cluster.store().addPicture("alice", "A cat"));
    // Without another use, the picture would be erased with the message.
    cluster
        .groupClient(1, "Bearer " + alice)
        .call(ParleyGrpc.getUpdateUserMethod(), "name: 'alice' picture: " + picture);
    String send = "POST /api/v1/statuses?visibility=direct";
    String message = fields(json(alice, send, "status", "@bob Look", "media_ids[]", picture), "id");
    String describe = "PUT /api/v1/media/" + picture;

    assertThat(refusal(as(alice, describe, "description", "A wolf")))
        .startsWith("422 This picture is already in a message");

    json(alice, "DELETE /api/v1/statuses/" + message);
    assertThat(as(alice, describe, "description", "A wolf").body()).contains("A wolf");
  }
}
