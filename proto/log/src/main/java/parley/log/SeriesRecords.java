package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import parley.proto.records.StoredSeries;
import parley.proto.store.Absence;
import parley.proto.store.Sheet;

/**
 * Decodes the records of series, which can be notifications. A series belongs to its author, so it
 * goes with her account. Its key begins with its group's id, by which members find it. Stateless.
 */
public final class SeriesRecords {
  private SeriesRecords() {}

  /** Returns the key of a series. A group's keys begin with that for the hash 0. */
  public static long key(int group, int hash) {
    return (long) group << Integer.SIZE | Integer.toUnsignedLong(hash);
  }

  public static int groupOf(long key) {
    return (int) (key >>> Integer.SIZE);
  }

  /** Returns whether a command stores or deletes a series. */
  public static boolean isWrite(Command command) {
    return command instanceof Command.RecordWrite write
        && write.kind() == RecordKind.SERIES.number();
  }

  /** Returns the series that a command stores, unless it is erased. */
  public static Optional<StoredSeries> in(Command command) {
    return command instanceof Command.Put put && isWrite(put)
        ? decode(put.value())
        : Optional.empty();
  }

  /** Returns the managers whom a command notifies that a series has stopped. */
  public static List<String> told(Command command) {
    return in(command).<List<String>>map(StoredSeries::getToldList).orElse(List.of());
  }

  /** Returns the day on which an event starts in its own zone, in days since 1970. */
  public static int dayOf(Sheet.Event event) {
    ZoneId zone = TimeZone.getTimeZone(event.getTimeZone()).toZoneId();
    return (int) LocalDate.ofInstant(Instant.ofEpochMilli(event.getStartMs()), zone).toEpochDay();
  }

  /** Returns those of a member's absences that include a day, one for each person. */
  public static List<Absence> on(int day, List<Absence> absences) {
    return absences.stream()
        .filter(it -> it.getFirstDay() <= day && day <= it.getLastDay())
        .toList();
  }

  /** Starts the value of a series in a group. */
  public static StoredSeries.Builder to(GroupRef group) {
    return StoredSeries.newBuilder().setGroup(group.message());
  }

  /** Decodes a record's value, unless it is erased. */
  public static Optional<StoredSeries> decode(ByteString value) {
    try {
      return value.isEmpty() ? Optional.empty() : Optional.of(StoredSeries.parseFrom(value));
    } catch (InvalidProtocolBufferException erased) {
      return Optional.empty();
    }
  }
}
