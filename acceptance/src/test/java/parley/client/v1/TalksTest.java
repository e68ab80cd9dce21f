package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static parley.client.cli.CommandRun.soon;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import parley.client.FrontendProxy;
import parley.client.v1.ParleyException.Kind;
import parley.client.v1.Talks.Message;
import parley.client.v1.Talks.Talk;
import parley.client.v1.Talks.TalkPage;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Photos;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;

/** Messages reach their people exactly once, whatever breaks, and reach nobody else. */
@Timeout(120)
@Tag("system")
class TalksTest {
  private static final PageRequest ALL = PageRequest.first(0);

  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  private final FakeStore store = frontends.cluster().store();
  private final ParleyClient annasClient = signedUp("anna");
  private final ParleyClient bensClient = signedUp("ben");
  private final Talks anna = annasClient.talks("anna");
  private final Talks ben = bensClient.talks("ben");

  @Test
  void peopleWriteReadAndMarkWhatTheyHaveRead() throws Exception {
    store.signUp("cleo");
    Picture cat = get(annasClient.pictures("anna").upload(Photos.jpeg(64, 48), "A black cat"));
    NewPost content = NewPost.of("Look").withWarning("pets").asSensitive().inLanguage("en");
    long talk = get(anna.send(List.of("ben", "cleo"), content, List.of(cat))).talk();
    Message second = get(anna.send(List.of("cleo", "ben"), "Are you coming?"));
    assertThat(second.talk()).as("the same people").isEqualTo(talk);
    long other = get(anna.send(List.of("ben"), "Only for you")).talk();

    List<Talk> talks = get(ben.list(ALL)).items();
    assertThat(talks)
        .extracting(Talk::id, Talk::unread, each -> each.lastMessage().orElseThrow().text())
        .containsExactly(tuple(other, true, "Only for you"), tuple(talk, true, "Are you coming?"));
    assertThat(talks.get(1).people()).containsExactlyInAnyOrder("anna", "cleo");

    PageRequest one = PageRequest.first(1);
    TalkPage newest = get(ben.messages(second.index(), one));
    assertThat(newest.messages()).extracting(Message::index).containsExactly(second.index());
    Message first =
        get(ben.messages(talk, one.from(newest.next().orElseThrow()))).messages().get(0);
    assertThat(first).returns("anna", Message::author).returns(talk, Message::index);
    assertThat(first.content())
        .returns("pets", PostDetails::warning)
        .returns(List.of(cat), PostDetails::pictures)
        .returns(true, PostDetails::isSensitive)
        .returns("en", PostDetails::language)
        .returns(true, PostDetails::isMessage);

    get(ben.markRead(talk, second.index()));
    assertThat(get(ben.list(ALL)).items()).extracting(Talk::unread).containsExactly(true, false);
  }

  @Test
  void messagesStandOnceAndArriveOnceWhileFrontendsDie() throws Exception {
    List<Message> received = new CopyOnWriteArrayList<>();
    get(ben.watch(Optional.empty(), received::add).started());
    frontends.used(annasClient).loseAnswers(ParleyGrpc.getSendMessageMethod(), 1);
    long talk = get(anna.send(List.of("ben"), "first")).talk();

    // The frontend dies after the command has left it, and before it can answer.
    FrontendProxy sender = frontends.used(annasClient);
    store.holdCommits();
    CompletableFuture<Message> unanswered = anna.send(talk, "second");
    soon().until(() -> store.waiting() > 0);
    sender.kill();
    store.release();
    List<Message> sent = new ArrayList<>(List.of(get(unanswered)));

    soon().until(() -> received.size() >= 2);
    FrontendProxy watched = frontends.used(bensClient);
    watched.hang();
    CompletableFuture<Message> third = anna.send(talk, "third");
    watched.kill();
    sent.add(get(third));
    sent.add(get(anna.send(talk, "last")));

    soon().until(() -> received.stream().anyMatch(message -> message.text().equals("last")));
    assertThat(received)
        .extracting(Message::text)
        .containsExactly("first", "second", "third", "last");
    assertThat(received.subList(1, 4))
        .map(Message::index)
        .isEqualTo(sent.stream().map(Message::index).toList());
    assertThat(LongStream.rangeClosed(1, store.index()).mapToObj(store::command))
        .filteredOn(Command.TalkMessage.class::isInstance)
        .hasSize(4);
  }

  @Test
  void watchContinuesAtItsCursorAndTellsDeletionsAndWhoLeftButNoPosts() throws Exception {
    store.follow("ben", "anna");
    String cursor = get(bensClient.homeTimeline("ben", ALL)).cursor();
    long talk = get(anna.send(List.of("ben"), "kept")).talk();
    store.post("anna", "for everybody");
    List<Message> received = new CopyOnWriteArrayList<>();
    ben.watch(Optional.of(cursor), received::add);
    long regretted = get(anna.send(talk, "regretted")).index();
    soon().until(() -> received.size() >= 2);

    assertThat(get(ben.remove(regretted))).as("not his own").isFalse();
    assertThat(get(anna.remove(regretted))).isTrue();
    assertThat(get(anna.remove(regretted))).isFalse();
    assertThat(get(anna.leave(talk))).isTrue();
    assertThat(get(anna.leave(talk))).isFalse();

    soon().until(() -> received.size() >= 4);
    assertThat(received)
        .allMatch(message -> message.talk() == talk && message.author().equals("anna"))
        .extracting(Message::kind, Message::text)
        .containsExactly(
            tuple(Message.Kind.TEXT, "kept"),
            tuple(Message.Kind.TEXT, "regretted"),
            tuple(Message.Kind.DELETED, ""),
            tuple(Message.Kind.LEFT, ""));
    assertThat(received.get(2).index()).isEqualTo(regretted);
    assertThat(get(ben.messages(talk, ALL)).messages())
        .extracting(Message::kind)
        .containsExactly(Message.Kind.LEFT, Message.Kind.TEXT);
    assertFails(anna.messages(talk, ALL), Kind.NOT_FOUND);
    assertFails(ben.send(talk, "Hello?"), Kind.REFUSED);
  }

  @Test
  void othersCanNeitherReadNorWrite() throws Exception {
    long talk = get(anna.send(List.of("ben"), "secret")).talk();
    Talks cleo = signedUp("cleo").talks("cleo");
    assertThat(get(cleo.list(ALL)).items()).isEmpty();
    assertFails(cleo.messages(talk, ALL), Kind.NOT_FOUND);
    assertFails(cleo.send(talk, "Me, too"), Kind.NOT_FOUND);
    assertThat(get(bensClient.conversations("ben").post(talk))).as("it is no post").isEmpty();

    Talks signedOut = frontends.connect().talks("ben");
    assertFails(signedOut.list(ALL), Kind.NOT_SIGNED_IN);
    assertFails(signedOut.watch(Optional.empty(), message -> {}).ended(), Kind.NOT_SIGNED_IN);
    assertFails(anna.send(List.of("alice"), "You have no password"), Kind.REFUSED);
  }

  private ParleyClient signedUp(String name) {
    return frontends.connect(
        ClientOptions.DEFAULT.withToken(store.signUp(name)), frontends.servers());
  }

  private static void assertFails(CompletableFuture<?> call, Kind kind) {
    assertThatExceptionOfType(ParleyException.class)
        .isThrownBy(() -> get(call))
        .satisfies(e -> assertThat(e.kind()).as(e.getMessage()).isEqualTo(kind));
  }

  private static <T> T get(CompletableFuture<T> call) throws Exception {
    return ParleyClient.await(call);
  }
}
