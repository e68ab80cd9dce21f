package parley.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.proto.store.LogOptions;
import parley.proto.store.LookupRequest;
import parley.proto.store.Mark;

/** No command in log.proto lacks the marks from which erasing, limits, times and readers follow. */
class LogSchemaTest {
  private static final List<FieldDescriptor> COMMANDS =
      parley.proto.store.Entry.getDescriptor().getRealOneofs().get(0).getFields();

  private static Stream<MarkedField> below(MarkedField field) {
    return Stream.concat(
        Stream.of(field), field.fields().values().stream().flatMap(LogSchemaTest::below));
  }

  private static void assertNoField(Predicate<MarkedField> isWrong, String advice) {
    assertThat(
            below(MarkedField.ENTRIES)
                .filter(isWrong)
                .map(field -> field.descriptor().getFullName()))
        .as(advice)
        .isEmpty();
  }

  private static boolean isText(MarkedField field) {
    return Set.of(FieldDescriptor.Type.STRING, FieldDescriptor.Type.BYTES)
        .contains(field.descriptor().getType());
  }

  @Test
  void everyCommandDeclaresEveryProperty() {
    List<FieldDescriptor> properties =
        LogOptions.getDescriptor().getExtensions().stream()
            .filter(option -> option.getContainingType().getName().equals("MessageOptions"))
            .toList();
    for (FieldDescriptor command : COMMANDS) {
      assertThat(command.getMessageType().getOptions().getAllFields().keySet())
          .as("the options of %s", command.getName())
          .containsAll(properties);
    }
  }

  @Test
  void everyCommandNamesItsSenders() {
    for (FieldDescriptor command : COMMANDS) {
      assertThat(command.getMessageType().getOptions().getExtension(LogOptions.sentBy))
          .as("option (sent_by) of %s", command.getMessageType().getName())
          .containsAnyOf(
              Mark.Sender.REPLICA,
              Mark.Sender.FRONTEND,
              Mark.Sender.ACTING_USER,
              Mark.Sender.AUTHENTICATED_USER,
              Mark.Sender.ADMINISTRATOR);
    }
  }

  @Test
  void noRecordKindIsAddedToAReleasedFormat() {
    for (RecordKind kind : RecordKind.values()) {
      boolean isReleased = kind.number() <= RecordKind.SIGN_ON_CHECK.number();
      assertThat(kind.format())
          .as("the format of %s", kind)
          .isBetween(
              isReleased ? EntryCodec.RECORD_FORMAT : EntryCodec.MODERATION_FORMAT + 1,
              EntryCodec.FORMAT);
    }
  }

  @Test
  void aCommandOrAQueryNeedsTheFormatOfItsNewestField() {
    assertThat(NeededFormat.of(new Command.SetStanding("ann", Standing.SUSPENDED)))
        .isEqualTo(EntryCodec.COMMUNITY_FORMAT);
    assertThat(NeededFormat.of(new Command.SetStanding("ann", Standing.WAITING)))
        .isEqualTo(EntryCodec.SAFE_DEFAULTS_FORMAT);
    LookupRequest.Builder query = LookupRequest.newBuilder().addIndexes(7);
    assertThat(NeededFormat.of(query.build())).isZero();
    query.getWriterBuilder().setAuthor("ann");
    assertThat(NeededFormat.of(query.build())).isEqualTo(EntryCodec.SAFE_DEFAULTS_FORMAT);
  }

  @Test
  void aRecordCanBeWrittenFromTheFormatOfItsKindOn() {
    for (RecordKind kind : RecordKind.values()) {
      Command write = kind.drop("ann", 0, Command.RecordWrite.ANY);
      assertThat(NeededFormat.of(write)).isEqualTo(kind.format());
    }
  }

  @Test
  void everyTextSaysWhetherItIsErased() {
    assertNoField(
        field -> isText(field) && field.holds() == Mark.Content.UNMARKED,
        "texts that need (holds), such as ERASABLE or KEPT");
    assertNoField(
        field ->
            field.erasedAs() != 0
                && Math.max(field.erasedAs(), field.descriptor().getNumber()) > 15,
        "(erased_as) needs field numbers below 16");
  }

  @Test
  void everyTextStatesItsLimit() {
    assertNoField(
        field ->
            isText(field)
                && !Set.of(Mark.Content.USER, Mark.Content.DIGEST).contains(field.holds())
                && !field.descriptor().getOptions().hasExtension(LogOptions.maxLength),
        "texts that need (max_length)");
    assertNoField(
        field ->
            (field.maxLength() > 0 || field.maxCount() > 0 || field.holds() == Mark.Content.DIGEST)
                && COMMANDS.stream()
                    .noneMatch(command ->
                        command.getMessageType().equals(field.descriptor().getContainingType())),
        "limits apply only to a command's own fields; check these in EntryLimits");
  }

  @Test
  void everyTimeCanBeWrittenInPlace() {
    assertNoField(
        field ->
            field.isClusterTime()
                ? !field.descriptor().hasPresence()
                    || field.descriptor().getType() != FieldDescriptor.Type.FIXED64
                : field.descriptor().getName().equals("time_ms"),
        "times that must be an optional fixed64 with (cluster_time)");
  }

  @Test
  void everyCommandHasARecordThatSurvivesEncoding() {
    for (FieldDescriptor command : COMMANDS) {
      parley.proto.store.Entry.Builder message = parley.proto.store.Entry.newBuilder();
      message.setField(command, message.newBuilderForField(command).build());
      if (message.hasReact()) {
        message.getReactBuilder().setKindValue(1);
      }
      Entry entry = EntryCodec.entry(message.build());
      assertThat(EntryCodec.decode(EntryCodec.encode(List.of(entry)))).containsExactly(entry);
      assertThatPropertiesFit(command.getMessageType(), entry.command());
    }
  }

  private static void assertThatPropertiesFit(Descriptor message, Command command) {
    boolean hasMore = message.findFieldByName("more") != null;
    assertThat(CommandType.of(command).files == Mark.Files.IN_MORE)
        .as("%s shows files IN_MORE", message.getName())
        .isEqualTo(hasMore);
    assertThat(NeededFormat.of(command)).isLessThanOrEqualTo(EntryCodec.FORMAT);
    if (hasMore && !command.removed()) {
      assertThat(command).isInstanceOf(Command.Written.class);
    }
    if (message.findFieldByName("told") != null) {
      assertThat(command).isInstanceOf(Command.Notifying.class);
    }
    if (Lifetime.of(command) == Lifetime.WITH_POST) {
      assertThat(command).isInstanceOf(Command.OfPost.class);
    }
  }
}
