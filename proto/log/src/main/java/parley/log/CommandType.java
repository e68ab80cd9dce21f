package parley.log;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Extension;
import com.google.protobuf.Message;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import parley.proto.store.Entry.CommandCase;
import parley.proto.store.LogOptions;
import parley.proto.store.Mark;

/**
 * Joins a record of {@link Command} with the message of the same name in {@code log.proto}. A
 * component belongs to the field with its JSON name. Immutable.
 */
final class CommandType {
  /** The records that share the message of another one. */
  private static final Map<Class<?>, Class<?>> VARIANTS =
      Map.of(
          Command.RemovedPost.class, Command.Post.class, Command.Block.class, Command.Mute.class);

  private static final Map<Class<?>, CommandType> BY_RECORD = new HashMap<>();
  private static final Map<CommandCase, CommandType> BY_CASE = new EnumMap<>(CommandCase.class);

  static {
    register(Command.class);
  }

  final CommandCase commandCase;
  final Mark.Readers readers;

  final Lifetime lifetime;
  final InGroup inGroup;
  final boolean isPrivate;
  final Mark.Files files;
  final Set<Mark.Sender> senders = EnumSet.noneOf(Mark.Sender.class);

  /** The field of {@code Entry} that holds the command. */
  final FieldDescriptor field;

  /** The fields whose options set a limit. */
  final List<MarkedField> limited;

  private final Map<String, MarkedField> fields = new LinkedHashMap<>();
  private final Map<String, Method> accessors = new LinkedHashMap<>();
  private final List<String> userComponents;
  private final Constructor<?> constructor;
  private final Optional<String> sqlOther;

  private CommandType(Class<?> type) {
    String name = VARIANTS.getOrDefault(type, type).getSimpleName();
    field =
        parley.proto.store.Entry.getDescriptor().getRealOneofs().get(0).getFields().stream()
            .filter(one -> one.getMessageType().getName().equals(name))
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("Entry in log.proto has no command " + name));
    commandCase = CommandCase.forNumber(field.getNumber());
    readers = option(LogOptions.readBy);
    option(LogOptions.sinceFormat); // NeededFormat relies on it.
    lifetime = Lifetime.valueOf(option(LogOptions.lifetime).name());
    inGroup = InGroup.valueOf(option(LogOptions.inGroup).name());
    isPrivate = option(LogOptions.isPrivate);
    files = option(LogOptions.showsFiles);
    senders.addAll(field.getMessageType().getOptions().getExtension(LogOptions.sentBy));
    for (MarkedField marked :
        MarkedField.ENTRIES.fields().get(field.getNumber()).fields().values()) {
      fields.put(marked.descriptor().getJsonName(), marked);
    }
    userComponents =
        List.copyOf(Maps.filterValues(fields, one -> one.holds() == Mark.Content.USER).keySet());
    sqlOther =
        field.getMessageType().getFields().stream()
            .filter(one -> one.getOptions().getExtension(LogOptions.sqlOther))
            .map(FieldDescriptor::getJsonName)
            .findFirst();
    limited =
        fields.values().stream()
            .filter(one ->
                one.maxLength() > 0 || one.maxCount() > 0 || one.holds() == Mark.Content.DIGEST)
            .toList();
    for (RecordComponent component : type.getRecordComponents()) {
      accessors.put(component.getName(), component.getAccessor());
    }
    try {
      constructor =
          type.getConstructor(
              accessors.values().stream().map(Method::getReturnType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(name + " has no canonical constructor", e);
    }
  }

  private <T> T option(Extension<MessageOptions, T> option) {
    MessageOptions options = field.getMessageType().getOptions();
    if (!options.hasExtension(option)) {
      throw new IllegalStateException(
          "%s in log.proto needs the option (%s)"
              .formatted(field.getMessageType().getName(), option.getDescriptor().getName()));
    }
    return options.getExtension(option);
  }

  private static void register(Class<?> type) {
    if (type.isSealed()) {
      // A record with several interfaces is met several times.
      Arrays.stream(type.getPermittedSubclasses())
          .filter(inner -> !BY_RECORD.containsKey(inner))
          .forEach(CommandType::register);
      return;
    }
    CommandType joined = new CommandType(type);
    BY_RECORD.put(type, joined);
    if (!VARIANTS.containsKey(type)) {
      BY_CASE.put(joined.commandCase, joined);
    }
  }

  static CommandType of(Command command) {
    return BY_RECORD.get(command.getClass());
  }

  static CommandType of(CommandCase commandCase) {
    return Objects.requireNonNull(
        BY_CASE.get(commandCase), () -> "Command has no record for " + commandCase);
  }

  /** Copies the fields of an entry's command into a record. */
  Command decode(parley.proto.store.Entry entry) {
    requireSameNames();
    Message message = (Message) entry.getField(field);
    return create(name -> toComponent(name, message.getField(fields.get(name).descriptor())));
  }

  private Object toComponent(String name, Object value) {
    if (!(value instanceof EnumValueDescriptor constant)) {
      return value;
    }
    return Arrays.stream(accessors.get(name).getReturnType().getEnumConstants())
        .filter(it -> it.toString().equals(constant.getName()))
        .findFirst()
        .orElseThrow(() ->
            new MalformedEntries(
                "no %s of %s has number %d".formatted(name, commandCase, constant.getNumber())));
  }

  private static void set(Message.Builder message, FieldDescriptor field, Object value) {
    message.setField(
        field,
        value instanceof Enum<?> it ? field.getEnumType().findValueByName(it.name()) : value);
  }

  /** Copies the components of a record into an entry. */
  parley.proto.store.Entry.Builder encode(Command command, parley.proto.store.Entry.Builder entry) {
    requireSameNames();
    Message.Builder message = entry.newBuilderForField(field);
    fields.forEach((name, marked) -> set(message, marked.descriptor(), get(command, name)));
    return entry.setField(field, message.build());
  }

  private void requireSameNames() {
    if (!fields.keySet().equals(accessors.keySet())) {
      throw new IllegalStateException(
          "%s has the fields %s, but its record has %s; align them, or convert it in CommandCodec"
              .formatted(commandCase, fields.keySet(), accessors.keySet()));
    }
  }

  List<String> users(Command command) {
    List<String> users = new ArrayList<>(2);
    for (String component : userComponents) {
      Object value = get(command, component);
      (value instanceof List<?> many ? many : List.of(value))
          .forEach(user -> users.add((String) user));
    }
    return List.copyOf(users);
  }

  /** Returns the first of the {@link #users}, or else an empty name. Each read asks for it. */
  String firstUser(Command command) {
    return !userComponents.isEmpty() && get(command, userComponents.get(0)) instanceof String first
        ? first
        : Iterables.getFirst(users(command), "");
  }

  Optional<Object> sqlOther(Command command) {
    return sqlOther.map(name -> get(command, name));
  }

  Command withTime(Command command, long timeMs) {
    return create(name ->
        fields.containsKey(name) && fields.get(name).isClusterTime() ? timeMs : get(command, name));
  }

  private Object get(Command command, String component) {
    try {
      return accessors.get(component).invoke(command);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + component + " of " + commandCase, e);
    }
  }

  private Command create(Function<String, Object> components) {
    try {
      return (Command)
          constructor.newInstance(accessors.keySet().stream().map(components).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create the record of " + commandCase, e);
    }
  }
}
