package parley.timelineservice.query;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.log.RecordCommands.RecordWrite.ANY;
import static parley.log.RecordCommands.RecordWrite.NEW;
import static parley.log.RecordKind.NOTE;
import static parley.log.RecordKind.REFRESH_TOKEN;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.LookupRequest;
import parley.proto.store.RecordsReply;
import parley.proto.store.RecordsRequest;
import parley.testing.Sampled;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.Result;
import parley.timelineservice.store.TestReplica;

/** Records are written conditionally, limited, private, durable and erased. */
@Tag("exhaustive")
class RecordsTest {
  private static final String HOST = "(host)";

  @TempDir Path folder;
  @AutoClose private TestReplica replica;

  @BeforeEach
  void signUp() {
    replica = new TestReplica(folder.resolve("first"));
    replica.commit(ClosedCommunity.signUp("ann", 0), ClosedCommunity.signUp("bob", 0));
    replica.commit(ClosedCommunity.HOST, new Command.SetStanding("bob", Standing.ADMINISTRATOR));
  }

  private long expect(Outcome outcome, Command command) {
    Result.Executed result = (Result.Executed) replica.commitProven(command).results().get(0);
    assertThat(result.outcome()).isEqualTo(outcome);
    return result.index();
  }

  private static Command note(long key, String text, long replaces) {
    return NOTE.put("ann", key, copyFromUtf8(text), replaces);
  }

  private RecordsReply ask(RecordsRequest.Builder request) {
    return new TimelineQueries(1, replica.reads).records(request.build());
  }

  private List<String> read(String caller, Long... keys) {
    return ask(
            RecordsRequest.newBuilder()
                .setCaller(caller)
                .setOwner("ann")
                .addKinds(NOTE.number())
                .addKinds(REFRESH_TOKEN.number())
                .addAllKeys(List.of(keys)))
        .getRecordsList()
        .stream()
        .map(found -> found.getIndex() + " " + found.getValue().toStringUtf8())
        .toList();
  }

  private List<String> owners(String caller, String after) {
    return ask(RecordsRequest.newBuilder()
            .setCaller(caller)
            .addKinds(NOTE.number())
            .addKeys(1)
            .setAfterOwner(after))
        .getOwnersList();
  }

  @Test
  @Sampled
  void onlyHostsListTheOwnersOfAnyKey() {
    expect(Outcome.DONE, note(-5, "first", NEW));
    expect(Outcome.DONE, note(7, "second", NEW));
    expect(Outcome.DONE, REFRESH_TOKEN.put("bob", 0, copyFromUtf8("other"), NEW));
    var request = RecordsRequest.newBuilder().setCaller(HOST).addKinds(NOTE.number());

    assertThat(ask(request).getOwnersList()).containsExactly("ann");
    assertThat(ask(request.clone().setAfterOwner("ann")).getOwnersList()).isEmpty();
    assertThat(ask(request.setCaller("ann")).getOwnersList()).isEmpty();
  }

  @Test
  void onlyHostsReadTheRecordsOfAllOwners() {
    expect(Outcome.DONE, NOTE.put("bob", 1, copyFromUtf8("his"), NEW));
    expect(Outcome.DONE, note(1, "hers", NEW));
    expect(Outcome.DONE, note(2, "another key", NEW));
    var request =
        RecordsRequest.newBuilder().addKinds(NOTE.number()).addKeys(1).setWithRecords(true);

    RecordsReply page = ask(request.setCaller(HOST));

    assertThat(page.getOwnersList()).containsExactly("ann", "bob");
    assertThat(page.getRecordsList())
        .map(one -> one.getValue().toStringUtf8())
        .containsExactly("hers", "his");
    assertThat(ask(request.setCaller("bob"))).isEqualTo(RecordsReply.getDefaultInstance());
  }

  @Test
  void writeBasedOnAStaleReadHasNoEffect() {
    long first = expect(Outcome.DONE, note(1, "first", NEW));
    expect(Outcome.OUT_OF_SEQUENCE, note(1, "also first", NEW));
    long second = expect(Outcome.DONE, note(1, "phone", first));
    expect(Outcome.OUT_OF_SEQUENCE, note(1, "laptop", first));
    expect(Outcome.OUT_OF_SEQUENCE, NOTE.drop("ann", 1, first));
    expect(Outcome.NO_SUCH_POST, new Command.RemovePost("ann", second));
    assertThat(read("ann")).containsExactly(second + " phone");
    expect(Outcome.DONE, NOTE.drop("ann", 1, second));
    expect(Outcome.NOT_FOLLOWING, NOTE.drop("ann", 1, ANY));
    expect(Outcome.OUT_OF_SEQUENCE, note(1, "revived", second));
  }

  @Test
  void limitInTheEntryAppliesEvenToAnUnknownKind() {
    LongFunction<Command> put =
        key -> new Command.Put("ann", 999, key, ByteString.EMPTY, ByteString.EMPTY, 2, ANY);
    expect(Outcome.DONE, note(1, "another kind", NEW));
    List.of(-1L, 1L, 1L).forEach(key -> expect(Outcome.DONE, put.apply(key)));
    expect(Outcome.TOO_MANY, put.apply(2));
    assertThatThrownBy(
            () -> ask(RecordsRequest.newBuilder().setCaller("ann").setOwner("ann").addKinds(999)))
        .hasMessageContaining("kind 999 is unknown");
    assertThatThrownBy(() -> note(1, "x".repeat(NOTE.valueBytesMax() + 1), NEW))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void onlyOwnersWriteAndOnlyOwnersAndHostsRead() {
    expect(Outcome.DONE, note(1, "one", NEW));
    expect(Outcome.DONE, note(2, "two", NEW));
    expect(Outcome.DONE, REFRESH_TOKEN.put("ann", 0, copyFromUtf8("token"), ANY));
    expect(Outcome.DONE, NOTE.put("bob", 1, ByteString.EMPTY, NEW));
    assertThat(replica.commit(note(1, "stranger", ANY)).count()).isZero();
    assertThat(replica.commit(new Deed("bob", 0), note(1, "administrator", ANY)).count()).isZero();
    assertThat(read(HOST)).containsExactly("4 one", "5 two", "6 token");
    assertThat(read("ann")).containsExactly("4 one", "5 two");
    assertThat(read("ann", 2L, 3L)).containsExactly("5 two");
    assertThat(read("bob")).isEqualTo(read("")).isEmpty();
    assertThat(owners(HOST, "")).containsExactly("ann", "bob");
    assertThat(owners(HOST, "ann")).containsExactly("bob");
    assertThat(owners("bob", "")).isEmpty();
    LookupRequest lookup = LookupRequest.newBuilder().setCaller(HOST).addIndexes(4).build();
    assertThat(new TimelineQueries(1, replica.reads).lookup(lookup).getCommandsList()).isEmpty();
  }

  @Test
  void valuesSurviveARestartAndAreErasedWhenTheyEnd() {
    replica.commitProven(
        note(1, "old value", NEW),
        note(1, "kept value", ANY),
        note(1, "refused value", NEW),
        note(2, "dropped value", NEW),
        NOTE.drop("ann", 2, ANY));
    replica.awaitNoFileHas("old value", "refused value", "dropped value");
    long hash = replica.timeline.stateHash();
    replica.close();
    replica = new TestReplica(folder.resolve("first"));
    assertThat(replica.timeline.stateHash()).isEqualTo(hash);
    assertThat(read("ann")).containsExactly("5 kept value");
    assertThat(owners(HOST, "")).containsExactly("ann");

    expect(Outcome.DONE, new Command.RemoveUser("ann"));
    expect(Outcome.INVALID_USER, note(1, "late", ANY));
    replica.awaitNoFileHas("kept value");
    assertThat(read(HOST)).isEqualTo(owners(HOST, "")).isEmpty();
    try (TestReplica copy = new TestReplica(folder.resolve("copy"))) {
      copy.copy(replica, 100);
      assertThat(copy.timeline.stateHash()).isEqualTo(replica.timeline.stateHash());
    }
  }

  @Test
  void backupsLoseOnlySecretValues() {
    Command secret = REFRESH_TOKEN.put("ann", 0, copyFromUtf8("token"), ANY);
    byte[] log =
        EntryCodec.encode(List.of(new Entry(1, 1, note(1, "note", NEW)), new Entry(1, 2, secret)));
    EntryCodec.decode(EntryCodec.withoutSecrets(log))
        .forEach(entry -> expect(Outcome.DONE, entry.command()));
    assertThat(read(HOST)).containsExactly("4 note", "5 ");
  }

  @Test
  void kindsHaveDistinctNumbersAndFitIntoTheLogAndOneReply() {
    long bytes = 0;
    for (RecordKind kind : RecordKind.values()) {
      assertThat(RecordKind.of(kind.number())).contains(kind);
      Command longest =
          kind.put("ann", 0, ByteString.copyFrom(new byte[kind.valueBytesMax()]), NEW);
      EntryCodec.check(EntryCodec.encode(List.of(new Entry(1, 1, longest))), 1, 1, 1);
      bytes += kind.limit() * (kind.valueBytesMax() + 32L);
    }
    // Frontends accept replies of 16 MB, and never ask for all kinds at once.
    assertThat(bytes).isLessThan(12 << 20);
  }

  @Test
  void pinOfAGroupOutlastsItsManagerARestartAndACopy() {
    replica.raiseFormat();
    expect(Outcome.DONE, new Command.CreateGroup("ann", "choir", "", "", true, 1));
    replica.commit(
        Deed.NONE, new GroupRef(2, "choir"), RecordKind.PIN.put("ann", 7, ByteString.EMPTY, NEW));
    expect(Outcome.DONE, new Command.RemoveUser("ann"));
    long hash = replica.timeline.stateHash();

    replica.close();
    replica = new TestReplica(folder.resolve("first"));
    RecordsReply found =
        ask(
            RecordsRequest.newBuilder()
                .setCaller(HOST)
                .setOwner("choir")
                .addKinds(RecordKind.PIN.number()));
    assertThat(found.getRecordsList()).map(RecordsReply.Record::getKey).containsExactly(7L);
    try (TestReplica copy = new TestReplica(folder.resolve("copy"))) {
      copy.copy(replica, 100);
      assertThat(copy.timeline.stateHash()).isEqualTo(replica.timeline.stateHash()).isEqualTo(hash);
    }
  }
}
