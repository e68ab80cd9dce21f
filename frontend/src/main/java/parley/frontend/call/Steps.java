package parley.frontend.call;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import parley.frontend.error.Requester;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.RecordKind;
import parley.proto.store.Profile;
import parley.proto.store.RecordsReply;

/**
 * The blocking reads and writes that request handlers and background work share. Each runs on the
 * loop while its caller waits, and includes at least what this frontend has applied. Call {@link
 * #sync} before the first one.
 */
public interface Steps {
  FrontendServices services();

  /** Returns the reader whose rights apply unless a step names another. */
  Reader reader();

  /**
   * Starts an operation on the loop, and returns its result.
   *
   * @param start takes the requester, and the receiver of the result
   */
  <T> T step(BiConsumer<Requester, Consumer<T>> start);

  /** Waits until this frontend has applied everything that was committed before. */
  default void sync() {
    step((requester, then) -> services().reads().whenCurrent(requester, () -> then.accept(true)));
  }

  /** Returns a replica's answer. */
  default <T> T ask(Query<T> query) {
    return ask(reader(), query);
  }

  /** Does the same for another reader. */
  default <T> T ask(Reader reader, Query<T> query) {
    return step((requester, then) -> services().ask(reader, query, requester, then));
  }

  /** Sends a write, and waits for the results of all its commands. */
  List<CommandResult> submitAll(Write write);

  /** Does the same, and returns the last result, or the one that has refused a transaction. */
  default CommandResult submit(Write write) {
    List<CommandResult> results = submitAll(write);
    return results.stream()
        .filter(it -> write.expected().hasTogether() && it.kind() == CommandResult.Kind.REFUSED)
        .findFirst()
        .orElse(Iterables.getLast(results));
  }

  /** Does the same for a command that needs no options. */
  default CommandResult submit(Command command) {
    return submit(Write.of(command));
  }

  /** Reads an account without any check of the reader. */
  default Optional<PrivateAccount> account(String name) {
    return step((requester, then) ->
        services()
            .access()
            .read(
                name,
                requester,
                found -> then.accept(Optional.of(found)),
                () -> then.accept(Optional.empty())));
  }

  /** Reads as much of the community as the reader may know. */
  default CommunityView community() {
    return ask(Queries.community(ByteString.EMPTY));
  }

  /** Reads a user who exists for a reader, with the relations to a viewer, who may be empty. */
  default Optional<Profile> profile(Reader reader, String name, String viewer) {
    return ask(reader, Queries.profiles(List.of(name), viewer)).stream().findFirst();
  }

  /** Reads all records of one kind that a user owns, ordered by key. */
  default List<RecordsReply.Record> records(String owner, RecordKind kind) {
    return ask(Queries.records(owner, List.of(kind), List.of()));
  }

  /** Reads one record. */
  default Optional<RecordsReply.Record> record(String owner, RecordKind kind, long key) {
    return ask(Queries.records(owner, List.of(kind), List.of(key))).stream().findFirst();
  }
}
