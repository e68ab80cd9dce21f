package parley.frontend.v1.talks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getLeaveTalkMethod;
import static parley.proto.v1.ParleyGrpc.getListMessagesMethod;
import static parley.proto.v1.ParleyGrpc.getListTalksMethod;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ListTalksResponse;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** People list, read and leave their own talks, and delete their own messages. */
class TalkMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person alice = Person.signUp(cluster, "alice", 1);
  private final Person bob = Person.signUp(cluster, "bob", 1);
  private final Person carol = Person.signUp(cluster, "carol", 1);

  private static List<String> lastTexts(ListTalksResponse page) {
    return page.getTalksList().stream().map(talk -> talk.getLastMessage().getText()).toList();
  }

  private ListTalksResponse bobsTalks(String request) {
    return bob.call(getListTalksMethod(), request);
  }

  @Test
  void talksComeByTheirLastMessageInPagesAndRanges() {
    alice.write("1", "bob");
    long second = carol.write("2", "bob").getIndex();
    alice.write("3", "bob", "carol");
    bob.write("4", "alice");
    ListTalksResponse first = bobsTalks("page_size: 2");
    assertThat(lastTexts(first)).containsExactly("4", "3");
    assertThat(first.getTalksList()).map(Talk::getUnread).containsExactly(false, true);
    assertThat(first.getUnreadTalks()).isEqualTo(2);
    ListTalksResponse rest = bobsTalks("page_token: '%s'".formatted(first.getNextPageToken()));
    assertThat(lastTexts(rest)).containsExactly("2");
    assertThat(rest.getNextPageToken()).isEmpty();
    assertThat(lastTexts(bobsTalks("range { after: %d }".formatted(second))))
        .containsExactly("4", "3");
    assertThat(lastTexts(bobsTalks("page_size: 2 range { oldest: true }")))
        .containsExactly("3", "2");
    ListTalksResponse withBoth = bobsTalks("people: ['CAROL', 'alice']");
    assertThat(lastTexts(withBoth)).containsExactly("3");
    assertThat(withBoth.getUnreadTalks()).isEqualTo(2);
    assertThat(bobsTalks("page_size: 2 without_unread: true"))
        .isEqualTo(first.toBuilder().clearUnreadTalks().build());
    assertThat(bobsTalks("range { after: %d }".formatted(second)).getUnreadTalks()).isEqualTo(2);
    assertThat(bobsTalks("people: 'zoe'").getTalksList()).isEmpty();
  }

  @Test
  void markReadTakesAnyMessageForItsTalk() {
    TalkMessage first = alice.write("One", "bob");
    TalkMessage second = alice.write("Two", first.getTalk());
    bob.markRead(second.toBuilder().setTalk(second.getIndex()).build());
    assertThat(bob.talks()).map(Talk::getReadIndex).containsExactly(second.getIndex());

    alice.delete(first);
    TalkMessage third = alice.write("Three", first.getTalk());
    bob.markRead(third);
    assertThat(bob.talks()).map(Talk::getReadIndex).containsExactly(third.getIndex());
  }

  @Test
  void messagesComeInPagesAndOnlyMarkReadMarksThem() {
    TalkMessage first = alice.write("1", "bob");
    alice.write("2", "bob");
    TalkMessage last = alice.write("3", "bob");
    String talk = "talk: " + first.getTalk();
    ListMessagesResponse page = bob.call(getListMessagesMethod(), talk + " page_size: 2");
    assertThat(page.getMessagesList()).map(TalkMessage::getText).containsExactly("3", "2");
    String token = " page_token: '%s'".formatted(page.getNextPageToken());
    ListMessagesResponse rest = bob.call(getListMessagesMethod(), talk + token);
    assertThat(rest.getMessagesList()).containsExactly(first);
    assertThat(rest.getTalk().getLastMessage()).isEqualTo(last);
    bob.markRead(first);
    assertThat(bob.talks().get(0).getUnread()).isTrue();
    bob.markRead(last);
    bob.markRead(first);
    assertThat(bob.talks().get(0).getUnread()).isFalse();
    assertThat(bob.talks().get(0).getReadIndex()).isEqualTo(last.getIndex());
  }

  @Test
  void aMutedPersonsMessagesAreThereButNotUnread() {
    store.commit(new Command.Mute("bob", "alice", false));
    long talk = alice.write("Hi", "bob").getTalk();
    assertThat(bob.texts(talk)).containsExactly("Hi");
    assertThat(bob.talks()).map(Talk::getUnread).containsExactly(false);
  }

  @Test
  void aPersonWhoLeavesReadsNothingAndTheOthersSeeIt() {
    TalkMessage first = carol.write("Hi", "alice", "bob");
    long talk = first.getTalk();
    carol.leave(talk);
    assertThat(carol.talks()).isEmpty();
    String words = "you have no conversation at index " + talk;
    assertRefused(Code.NOT_FOUND, words, () -> carol.read(talk));
    assertRefused(Code.NOT_FOUND, words, () -> carol.write("Back", talk));
    assertRefused(Code.NOT_FOUND, words, () -> carol.leave(talk));
    assertRefused(Code.NOT_FOUND, "there is no message", () -> carol.delete(first));
    ListMessagesResponse read = bob.read(talk);
    assertThat(read.getMessagesList())
        .extracting(TalkMessage::getAuthor, TalkMessage::getKind)
        .containsExactly(
            tuple("carol", TalkMessage.Kind.LEFT), tuple("carol", TalkMessage.Kind.TEXT));
    assertThat(read.getTalk().getPeopleList()).containsExactly("alice");
  }

  @Test
  void leavingWorksWhileSomebodyElseLeaves() throws Exception {
    long talk = alice.write("Hi", "bob", "carol").getTalk();
    store.holdCommits();
    ListenableFuture<?> left =
        bob.client().begin(getLeaveTalkMethod(), "user: 'bob' talk: " + talk);
    runUntil(() -> store.waiting() > 0);
    store.commit(new Command.LeaveTalk("carol", talk, List.of("alice", "bob"), 0));
    store.release();
    finished(left).get();
    assertThat(alice.read(talk).getTalk().getPeopleList()).isEmpty();
  }

  @Test
  void aBlockHidesAPersonAlsoAfterLeavingAndADeletedOneIsNamed() {
    store.signUp("zoe");
    long talk = alice.write("Hi", "bob", "carol", "zoe").getTalk();
    store.commit(new Command.Block("carol", "bob", false));
    store.commit(new Command.RemoveUser("zoe"));
    ListMessagesResponse read = bob.read(talk);
    assertThat(read.getTalk().getPeopleList()).containsExactly("alice");
    assertThat(read.getTalk().getHiddenPeople()).isEqualTo(1);
    assertThat(read.getDeletedPeopleList()).containsExactly("zoe");
    assertThat(read.toString()).doesNotContain("carol");
    assertThat(bobsTalks("people: ['alice', 'carol']").getTalksList()).isEmpty();

    carol.leave(talk);
    assertThat(bob.read(talk).getMessagesList())
        .singleElement()
        .satisfies(message -> assertThat(message.getPeopleList()).containsExactly("bob", "zoe"));
    assertThat(bob.read(talk).toString() + bob.talks()).doesNotContain("carol");
  }

  @Test
  void authorsDeleteTheirMessagesAndTheTalkKeepsItsId() {
    TalkMessage first = alice.write("Oops", "bob", "carol");
    long talk = first.getTalk();
    TalkMessage answer = bob.write("What?", talk);
    carol.leave(talk);
    assertRefused(Code.PERMISSION_DENIED, "sign in as 'alice'", () -> bob.delete(first));
    TalkMessage claimed = answer.toBuilder().setAuthor("alice").build();
    assertRefused(Code.NOT_FOUND, "no message by 'alice'", () -> alice.delete(claimed));
    alice.delete(first);
    assertThat(store.command(store.index()))
        .isEqualTo(new Command.RemoveMessage("alice", talk, talk, List.of("bob")));
    assertThat(bob.texts(talk)).containsExactly("", "What?");
    assertRefused(Code.NOT_FOUND, "no message by 'alice'", () -> alice.delete(first));
  }

  @Test
  void nobodyReadsWithTheSeatOfAUserWhoHasLostThePassword() {
    long talk = alice.write("Hi", "bob").getTalk();
    store.commit(new Command.SetPassword("bob", ""));
    for (ParleyClient client :
        List.of(bob.client(), cluster.parleyClient(1), cluster.operator(1))) {
      assertRefused(
          Code.FAILED_PRECONDITION,
          "Messages need a password",
          () -> new Person("bob", client).read(talk));
    }
  }
}
