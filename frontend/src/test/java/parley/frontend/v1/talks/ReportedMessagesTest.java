package parley.frontend.v1.talks;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getCloseReportMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePictureMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListReportsMethod;

import io.grpc.Status.Code;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.Deed;
import parley.proto.v1.Post;
import parley.proto.v1.Report;
import parley.proto.v1.TalkMessage;

/** Administrators read and delete a message only if one of its readers reports it. */
class ReportedMessagesTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person alice = Person.signUp(cluster, "alice", 1);
  private final Person bob = Person.signUp(cluster, "bob", 1);
  private final Person ann = Person.signUp(cluster, "ann", 1);

  @BeforeEach
  void appointAnn() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
    store.signUp("carol");
  }

  private static Report report(Person reporter, String about, Long... indexes) {
    return reporter.call(
        getAddReportMethod(), "about: '%s' posts: %s".formatted(about, List.of(indexes)));
  }

  @Test
  void aReportCopiesMessagesThatItsReporterMayRead() {
    long post = store.post("alice", "Loud");
    long message = alice.write("Rude", "bob", "carol").getIndex();
    for (Person stranger : List.of(ann, new Person("bob", cluster.operator(1)))) {
      assertRefused(Code.NOT_FOUND, "no post by 'alice'", () -> report(stranger, "alice", message));
    }
    assertRefused(Code.NOT_FOUND, "no post by 'carol'", () -> report(bob, "carol", message));
    assertThat(report(bob, "alice", message, post).getMessagesList()).containsExactly(message);
    Report listed = ann.client().call(getListReportsMethod(), "").getReports(0);
    assertThat(listed.getPostsList()).map(Post::getText).containsExactly("Loud", "Rude");
    assertThat(listed.getMessagesList()).containsExactly(message);
    assertThat(listed.toString()).doesNotContain("carol");
  }

  private Report newestReport() {
    return ann.client().call(getListReportsMethod(), "").getReports(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocks", "is blocked", "leaves"})
  void aMessageIsReportedAfterItsRecipientLostSightOfIt(String bobThen) {
    TalkMessage rude = alice.write("Rude", "bob");
    switch (bobThen) {
      case "blocks" -> store.commit(new Command.Block("bob", "alice", false));
      case "is blocked" -> store.commit(new Command.Block("alice", "bob", false));
      default -> bob.leave(rude.getTalk());
    }
    Report taken = report(bob, "alice", rude.getIndex());
    assertThat(taken.getMessagesList()).containsExactly(rude.getIndex());
    assertThat(taken.toString()).doesNotContain("Rude");
    assertThat(newestReport().getPostsList()).map(Post::getText).containsExactly("Rude");
  }

  @Test
  void aMessageForOthersCountsLikeADeletedOne() {
    TalkMessage rude = alice.write("Rude", "bob", "carol");
    TalkMessage deleted = alice.write("Deleted", rude.getTalk());
    alice.delete(deleted);
    bob.leave(rude.getTalk());
    long later = alice.write("After he left", rude.getTalk()).getIndex();
    long elsewhere = alice.write("For Carol", "carol").getIndex();
    for (long skipped : List.of(deleted.getIndex(), later, elsewhere, 9_999L)) {
      assertThat(report(bob, "alice", rude.getIndex(), skipped).getPostsList())
          .map(Post::getIndex)
          .containsExactly(rude.getIndex());
      assertThat(newestReport().getPostsList()).map(Post::getText).containsExactly("Rude");
      assertRefused(Code.NOT_FOUND, "no post by 'alice'", () -> report(bob, "alice", skipped));
    }
  }

  @Test
  void aReportAddsTheNewestMessagesToItsReporterOnRequest() {
    long post = store.post("alice", "Loud");
    IntStream.rangeClosed(1, 11).forEach(i -> alice.write("No. " + i, "bob"));
    alice.write("For Carol", "carol");
    bob.write("His own", "alice");
    store.commit(new Command.Block("alice", "bob", false));
    String request = "about: 'alice' with_newest_messages: true posts: " + post;

    Report taken = bob.call(getAddReportMethod(), request);

    assertThat(taken.getPostsList()).map(Post::getIndex).containsExactly(post);
    assertThat(taken.getMessagesList()).isEmpty();
    assertThat(newestReport().getPostsList())
        .map(Post::getText)
        .hasSize(10)
        .startsWith("Loud", "No. 3")
        .endsWith("No. 11");
    new Person("bob", cluster.operator(1)).call(getAddReportMethod(), request);
    assertThat(newestReport().getPostsList()).map(Post::getText).containsExactly("Loud");
  }

  @Test
  void administratorsDeleteAMessageOnlyWhileAnOpenReportHasIt() {
    TalkMessage rude = alice.write("Rude", "bob", "carol");
    TalkMessage other = alice.write("Other", "bob", "carol");
    long closed = report(bob, "alice", other.getIndex()).getIndex();
    ann.client().call(getCloseReportMethod(), "index: " + closed);
    assertRefused(Code.NOT_FOUND, "no message by 'alice'", () -> ann.delete(rude));
    report(bob, "alice", rude.getIndex());
    assertRefused(Code.NOT_FOUND, "no message by 'alice'", () -> ann.delete(other));
    ann.delete(rude);
    assertThat(bob.texts(rude.getTalk())).containsExactly("Other");
    Deed deed = ann.client().call(getListDeedsMethod(), "").getDeeds(0);
    assertThat(deed)
        .extracting(Deed::getBy, Deed::getText)
        .containsExactly("ann", "deleted a message by alice");
    assertThat(deed.toString()).doesNotContain("bob", "carol");
    assertRefused(
        Code.NOT_FOUND,
        "no conversation at index " + deed.getIndex(),
        () -> ann.read(deed.getIndex()));
  }

  @Test
  void aDeletedPictureTakesItsMessagesAlongUncounted() {
    String shown = "request_id: '1' pictures { id: %d }".formatted(store.addPicture("alice", ""));
    alice.client().call(getCreatePostMethod(), "author: 'alice' " + shown);
    alice.write("Plain", "bob");
    TalkMessage message = alice.send("people: 'bob' " + shown);
    String name = "name: '%s'".formatted(message.getPictures(0).getName());
    assertThat(ann.client().call(getDeletePictureMethod(), name).getPosts()).isEqualTo(1);
    assertThat(bob.texts(message.getTalk())).containsExactly("Plain");
  }
}
