package parley.frontend.v1.steps;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.RecordsReply;
import parley.proto.v1.ErrorReason;

/**
 * Reads and changes one owner's records of one kind, in a blocking handler. Until the log has the
 * kind's format, reads are empty and writes fail with {@code UPGRADE_PENDING}.
 *
 * @param <T> the message in each value. Its field numbers are stored, so they never change
 */
public final class OwnRecords<T extends Message> {
  private final Call call;
  private final NamedUser owner;
  private final Type<T> type;
  private final Supplier<Principal> sender;

  /**
   * A kind of records with the type of its values.
   *
   * @param plural names the records in errors, such as "filters"
   */
  public record Type<T extends Message>(RecordKind kind, Parser<T> parser, String plural) {
    /** Reads an owner's values like {@link OwnRecords#all}, for a reader who may. */
    public Query<Map<Long, T>> all(String owner) {
      return Queries.records(owner, List.of(kind), List.of()).map(this::decodeAll);
    }

    /** Decodes the records of this kind by key, the least recently written first. */
    public Map<Long, T> decodeAll(List<RecordsReply.Record> records) {
      Map<Long, T> values = new LinkedHashMap<>();
      records.stream()
          .filter(found -> found.getKind() == kind.number())
          .sorted(Comparator.comparingLong(RecordsReply.Record::getIndex))
          .forEach(found -> values.put(found.getKey(), decode(found.getValue())));
      return values;
    }

    /** Waits until this frontend is up to date. Fails unless the caller may act as the owner. */
    public OwnRecords<T> open(Call call, NamedUser owner) {
      call.sync();
      call.requireActingAs(owner);
      return new OwnRecords<>(call, owner, this, call::caller);
    }

    /** Opens another user's records. The handler has checked that its caller may change them. */
    public OwnRecords<T> openAsOperator(Call call, NamedUser owner) {
      return new OwnRecords<>(call, owner, this, () -> Principal.OPERATOR);
    }

    /** See {@link StoredValues#decode}. */
    public T decode(ByteString value) {
      return StoredValues.decode(parser, value);
    }
  }

  private OwnRecords(Call call, NamedUser owner, Type<T> type, Supplier<Principal> sender) {
    this.sender = sender;
    this.call = call;
    this.owner = owner;
    this.type = type;
  }

  /** Returns the same owner's records of another kind. */
  public <U extends Message> OwnRecords<U> of(Type<U> other) {
    return new OwnRecords<>(call, owner, other, sender);
  }

  /** Returns all values by key, the least recently written first. */
  public Map<Long, T> all() {
    return type.decodeAll(read(List.of()));
  }

  public Optional<T> get(long key) {
    return Optional.ofNullable(type.decodeAll(read(List.of(key))).get(key));
  }

  /**
   * Creates or changes a record atomically, and returns its value. Writes nothing if the value
   * stays the same.
   *
   * @param field the request's field that an error names if the value is too large
   * @param change takes the present value, if any, and may throw an {@link ApiError}. It runs again
   *     if another call has written meanwhile
   */
  public T update(long key, String field, Function<Optional<T>, T> change) {
    while (true) {
      Optional<RecordsReply.Record> stored = read(List.of(key)).stream().findFirst();
      Optional<T> old = stored.map(found -> type.decode(found.getValue()));
      T value = change.apply(old);
      long replaces = stored.map(RecordsReply.Record::getIndex).orElse(Command.RecordWrite.NEW);
      if (old.equals(Optional.of(value))) {
        return value;
      }
      if (value.getSerializedSize() > old.map(Message::getSerializedSize).orElse(-1)) {
        call.requireRoom(type.plural);
      }
      if (put(key, field, value.toByteString(), replaces)) {
        return value;
      }
      call.sync();
    }
  }

  /**
   * Deletes one record if a new key would exceed the limit.
   *
   * @param dispensable takes {@link #all}, and returns the keys that may go, the best choice first
   */
  public void makeRoom(long key, Function<Map<Long, T>, Stream<Long>> dispensable) {
    List<RecordsReply.Record> stored = read(List.of());
    Map<Long, T> all = type.decodeAll(stored);
    if (all.size() >= type.kind.limit() && !all.containsKey(key)) {
      // A record that has changed meanwhile may be needed again.
      dispensable
          .apply(all)
          .findFirst()
          .flatMap(chosen -> stored.stream().filter(one -> one.getKey() == chosen).findFirst())
          .ifPresent(one -> drop(one.getKey(), one.getIndex()));
    }
  }

  /**
   * Does the same for records whose keys are ids of users. A user who no longer exists for the
   * owner needs no record, and the owner could not delete it.
   *
   * @param needsRecord tests a user as the owner sees them
   */
  public void makeRoomAmongUsers(long key, Predicate<Profile> needsRecord) {
    makeRoom(
        key,
        all -> {
          ProfilesRequest.Builder which = ProfilesRequest.newBuilder().setViewer(owner.name());
          all.keySet().forEach(id -> which.addIds(id.intValue()));
          Set<Long> dispensable = new LinkedHashSet<>(all.keySet());
          call.ask(call.readerAs(owner.name()), Queries.profiles(which)).stream()
              .filter(needsRecord)
              .forEach(user -> dispensable.remove((long) user.getId()));
          return dispensable.stream();
        });
  }

  /** Deletes a record. Returns false if there was none. */
  public boolean drop(long key) {
    return drop(key, Command.RecordWrite.ANY);
  }

  /** Deletes a record atomically if its value passes a test. Returns whether it did. */
  public boolean dropIf(long key, Predicate<T> test) {
    while (true) {
      Optional<RecordsReply.Record> stored =
          read(List.of(key)).stream()
              .filter(one -> test.test(type.decode(one.getValue())))
              .findFirst();
      if (stored.isEmpty() || drop(key, stored.get().getIndex())) {
        return stored.isPresent();
      }
      call.sync();
    }
  }

  private boolean drop(long key, long replaces) {
    return call.submit(Write.of(type.kind.drop(owner.name(), key, replaces)).by(sender.get()))
        .failWith(CallError.noUser(owner), Outcome.INVALID_USER)
        .checkOrConflict();
  }

  private boolean put(long key, String field, ByteString value, long replaces) {
    RecordKind kind = type.kind;
    if (value.size() > kind.valueBytesMax()) {
      throw new InvalidInput(
          field,
          ErrorReason.TOO_MANY_BYTES,
          "this needs {size} bytes, and each of your {} can have {limit}: shorten it",
          value.size(),
          type.plural,
          kind.valueBytesMax());
    }
    ApiError tooMany =
        new ApiError(
            ErrorReason.LIMIT_REACHED,
            "you can have at most {limit} {}: remove one first",
            kind.limit(),
            type.plural);
    return call.submit(
            Write.of(kind.put(owner.name(), key, value, replaces)).by(sender.get()).sizedBy(field))
        .failWith(tooMany, Outcome.TOO_MANY)
        .failWith(CallError.noUser(owner), Outcome.INVALID_USER)
        .checkOrConflict();
  }

  private List<RecordsReply.Record> read(List<Long> keys) {
    return call.ask(
        call.readerAs(owner.name()), Queries.records(owner.name(), List.of(type.kind), keys));
  }
}
