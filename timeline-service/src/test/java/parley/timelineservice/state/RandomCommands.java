package parley.timelineservice.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import parley.log.EntryCodec;
import parley.log.MalformedEntries;
import parley.proto.store.Entries;
import parley.proto.store.Entry;
import parley.proto.store.GroupRef;

/**
 * Applies seeded random commands, valid and invalid, and describes each slot's results, changes and
 * hashes. It knows only the commands that took effect, and nothing of the state, so the same class
 * also runs with the jars of release 1.4.
 */
public final class RandomCommands {
  static final int SEEDS = 105;
  private static final int SLOTS = 700;
  private static final int LAST_FORMAT = 34;
  private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\.?\\w+)(?:\\(([\\w,]+)\\))?");
  private static final Pattern UNSTABLE =
      Pattern.compile(
          "ByteString@\\w+|(?<=^CameIntoForce|^PostEdited)(\\[index=\\d+).*"
              + "|(?<=^ProducerFenced.{1,40}), lastSequence=\\d+");

  /** A command that took effect. */
  private record Done(long index, String kind, Entry entry, Message command) {
    static final Done NONE =
        new Done(0, "", Entry.getDefaultInstance(), Entry.getDefaultInstance());

    List<?> values(String name) {
      FieldDescriptor field = command.getDescriptorForType().findFieldByName(name);
      Object value = field == null ? List.of() : command.getField(field);
      return value instanceof List<?> all ? all : List.of(value);
    }

    String text(String name) {
      Object value = values(name).stream().map(Object.class::cast).findFirst().orElse("");
      return value instanceof ByteString bytes ? bytes.toStringUtf8() : value.toString();
    }

    String first(String... names) {
      return Arrays.stream(names)
          .map(this::text)
          .filter(it -> !it.isEmpty())
          .findFirst()
          .orElse("");
    }

    String user() {
      return first("name", "author", "follower", "owner");
    }

    long post() {
      return text("index").isEmpty() ? index : Long.parseLong(text("index"));
    }
  }

  private final List<String[]> templates;
  private final Random random;
  private final StateMachine state = new StateMachine();
  private final Map<String, List<Done>> done = new HashMap<>();
  private final Map<String, Integer> ids = new HashMap<>();
  private final List<String> users = new ArrayList<>();
  private int nextId;
  private long producer = 1;
  private Done base = Done.NONE;
  private Done group = Done.NONE;
  private final String[] people = new String[3];

  /** Each kind of command with each outcome that it has had. */
  final Set<String> reached = new TreeSet<>();

  RandomCommands(List<String[]> templates, int seed) {
    this.templates = templates;
    random = new Random(seed * 0x9E3779B97F4A7C15L);
  }

  /** Prints the hash of each seed, or with a seed all its slots. */
  public static void main(String[] seed) throws IOException {
    List<String[]> templates = templates();
    if (seed.length > 0) {
      int number = Integer.parseInt(seed[0]);
      new RandomCommands(templates, number).run(number, System.out::println);
      return;
    }
    for (int number = 0; number < SEEDS; number++) {
      System.out.println(new RandomCommands(templates, number).hash(number));
    }
  }

  static List<String[]> templates() throws IOException {
    List<String[]> all = new ArrayList<>();
    for (String line :
        Resources.readLines(Resources.getResource("released/1.4/random-commands.txt"), UTF_8)) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        String[] parts = line.split(" ", 3);
        all.addAll(Collections.nCopies(Integer.parseInt(parts[0]), parts));
      }
    }
    return all;
  }

  String hash(int seed) throws IOException {
    Hasher hash = Hashing.murmur3_128().newHasher();
    run(seed, line -> hash.putString(line, UTF_8));
    return seed + " " + hash.hash();
  }

  /** Two of three runs stay in one format. The third is raised now and then. */
  private void run(int seed, Consumer<String> out) throws IOException {
    int format = seed % (LAST_FORMAT + 1);
    apply(List.of(parse("register { host: 1 }", 0), parse(raise(format), 0)), out);
    for (int slot = 0; slot < SLOTS; slot++) {
      List<Entry> entries = new ArrayList<>();
      long sequence = state.nextSequence(producer);
      String[] template = any(templates);
      // A burst of one command by one user meets the smaller limits.
      boolean bursts = random.nextInt(60) == 0;
      for (int left = bursts ? 45 : 1 + random.nextInt(3); left > 0; left--) {
        template = bursts ? template : any(templates);
        Entry entry = parse(fill(template, bursts && !entries.isEmpty()), sequence);
        if (isWellFormed(entry)) {
          entries.add(disturbed(entry));
          sequence += entries.get(entries.size() - 1).getSequence() == sequence ? 1 : 0;
        }
      }
      if (seed > 2 * LAST_FORMAT + 1 && random.nextInt(40) == 0) {
        format = Math.min(LAST_FORMAT, format + random.nextInt(4));
        entries.add(parse(raise(format), 0));
      }
      if (random.nextInt(200) == 0) {
        String register = "register { host: 1 replaces: %d }".formatted(producer++);
        entries.add(parse(register, 0));
      }
      try {
        apply(entries, out);
      } catch (ApplyFailure e) {
        // No frontend sends such a command, but both releases must fail alike.
        out.accept(e.problem().replaceFirst(":.*", ""));
        reached.add("failure " + e.problem());
        return;
      }
    }
  }

  private static String raise(int format) {
    return "raise_format { format: %d }".formatted(format);
  }

  private Entry parse(String text, long sequence) throws IOException {
    Entry.Builder entry =
        Entry.newBuilder().setProducerId(producer).setSequence(sequence).setAuthenticated(true);
    TextFormat.merge(text, entry);
    return entry.build();
  }

  private static boolean isWellFormed(Entry entry) {
    try {
      EntryCodec.decode(Entries.newBuilder().addEntries(entry).build().toByteArray());
      return true;
    } catch (MalformedEntries e) {
      return false;
    }
  }

  /** Now and then gives any command another sender, group or sequence. */
  private Entry disturbed(Entry entry) {
    Entry.Builder other = entry.toBuilder();
    switch (random.nextInt(100)) {
      case 0, 1, 2, 3, 4 -> other.setAuthenticated(false);
      case 5, 6 -> other.setBy(sender());
      case 7 -> other.clearBy();
      case 8, 9 -> other.setGroup(audienceOf(group));
      case 10 -> other.setToken(recent("add_token", it -> it.user().equals(people[0])).index);
      case 11 -> other.setSequence(Math.max(0, entry.getSequence() + random.nextInt(5) - 3));
      default -> {}
    }
    return isWellFormed(other.build()) ? other.build() : entry;
  }

  private void apply(List<Entry> entries, Consumer<String> out) {
    byte[] batch = Entries.newBuilder().addAllEntries(entries).build().toByteArray();
    AppliedSlot slot = state.apply(state.appliedSlot() + 1, EntryCodec.decode(batch));
    long index = slot.firstIndex();
    for (int position = 0; position < entries.size(); position++) {
      Entry entry = entries.get(position);
      FieldDescriptor field =
          Entry.getDescriptor().findFieldByNumber(entry.getCommandCase().getNumber());
      String result = field.getName() + " " + ((List<?>) slot.results()).get(position);
      out.accept(result);
      reached.add(result.replaceAll("(, index|\\[(current|nextSequence))=.*", ""));
      if (!slot.ineffective().contains(position)) {
        remember(new Done(index++, field.getName(), entry, (Message) entry.getField(field)));
      }
    }
    for (Object change : (List<?>) slot.changes()) {
      out.accept(UNSTABLE.matcher(change.toString()).replaceAll("$1"));
    }
    out.accept("slot " + slot.slot() + " " + slot.digest() + " " + slot.stateHash());
  }

  private void remember(Done command) {
    done.computeIfAbsent(command.kind, first -> new ArrayList<>()).add(command);
    switch (command.kind) {
      case "create_user" -> {
        ids.put(command.user(), nextId++);
        users.add(command.user());
      }
      case "create_group" -> ids.put(command.text("group"), nextId++);
      case "remove_user" -> users.remove(random.nextInt(5) == 0 ? "" : command.user());
      default -> {}
    }
  }

  private String fill(String[] template, boolean keepsSelf) {
    base = template[1].equals("-") ? Done.NONE : recent(template[1], any -> true);
    group = recent("create_group", any -> true);
    for (int i = keepsSelf ? 1 : 0; i < people.length; i++) {
      people[i] = i == 0 && !base.user().isEmpty() ? base.user() : user();
    }
    String text = template[2];
    for (Matcher choice = CHOICE.matcher(text); choice.find(); choice.reset(text)) {
      text =
          text.substring(0, choice.start())
              + any(List.of(choice.group(1).split("\\|", -1)))
              + text.substring(choice.end());
    }
    return VARIABLE
        .matcher(text)
        .replaceAll(
            it -> Matcher.quoteReplacement(String.valueOf(value(it.group(1), it.group(2)))));
  }

  private Object value(String name, String kinds) {
    return switch (name) {
      case "now" -> state.appliedIndex() + 1;
      case "self" -> people[0];
      case "other" -> people[1];
      case "third" -> people[2];
      case "new" -> "u" + nextId;
      case "capital" -> random.nextInt(nextId + 1);
      case "id" -> ids.getOrDefault(people[0], 0);
      case "digest" -> String.valueOf((char) ('a' + random.nextInt(26))).repeat(32);
      case "deed" -> "by: '%s' time_ms: %s".formatted(sender(), value("now", ""));
      case "sent" -> "by: '%s'".formatted(base.entry.getBy());
      case "sender" -> base.entry.getBy();
      case "index" -> base.index;
      case "post" -> base.post();
      case "author" -> base.text("author");
      case "group" -> text(audienceOf(group));
      case "groupname" -> group.text("group");
      case "groupid" -> audienceOf(group).getId();
      case "audience" -> text(audienceOf(base));
      case "audienceid" -> audienceOf(base).getId();
      case "linkgroup" -> text(groupNamed(base.text("groups")));
      case "lastlocked" -> {
        String owner = base.first("followee", "name");
        yield "%d followers_of: '%s'".formatted(ids.getOrDefault(owner, 0), owner);
      }
      case "tick", "later" -> {
        String tick = recent("set_retention_clock", any -> true).text("tick");
        boolean isNew = tick.isEmpty() || random.nextInt(4) == 0;
        yield (isNew ? 0 : Long.parseLong(tick)) + (name.equals("later") ? 600 : 0);
      }
      case "last" -> recent(kinds, any -> true).index;
      case "own" ->
          recent(
                  kinds,
                  it ->
                      kinds.contains("group")
                          ? audienceOf(it).equals(audienceOf(base))
                          : it.user().isEmpty() || it.user().equals(people[0]))
              .index;
      case "about" -> recent(kinds, it -> it.post() == base.post()).index;
      case ".all_others" ->
          base.values("others").stream()
              .map(other -> "'" + other + "'")
              .collect(Collectors.joining(", ", "[", "]"));
      case ".key", ".kind", ".talk", ".index" ->
          base == Done.NONE ? 0 : base.text(name.substring(1));
      default -> base.text(name.substring(1));
    };
  }

  private GroupRef audienceOf(Done command) {
    return command.kind.equals("create_group")
        ? groupNamed(command.text("group"))
        : command.entry.getGroup();
  }

  private GroupRef groupNamed(String name) {
    return GroupRef.newBuilder().setId(ids.getOrDefault(name, 0)).setName(name).build();
  }

  private static String text(GroupRef group) {
    return group.equals(GroupRef.getDefaultInstance()) ? "" : "group { %s }".formatted(group);
  }

  /** Mostly returns the newest command of some kinds, and otherwise one shortly before it. */
  private Done recent(String kinds, Predicate<Done> which) {
    List<Done> newest = new ArrayList<>();
    for (String kind : kinds.split(",")) {
      List<Done> all = done.getOrDefault(kind, List.of());
      all.subList(Math.max(0, all.size() - 8), all.size()).stream()
          .filter(which)
          .forEach(newest::add);
    }
    newest.sort((one, other) -> Long.compare(other.index, one.index));
    return newest.isEmpty() ? Done.NONE : random.nextInt(3) > 0 ? newest.get(0) : any(newest);
  }

  private String user() {
    return users.isEmpty() || random.nextInt(25) == 0
        ? "u" + random.nextInt(nextId + 2)
        : any(users.subList(Math.max(0, users.size() - 6), users.size()));
  }

  private String sender() {
    return switch (random.nextInt(8)) {
      case 0 -> people[0];
      case 1 -> user();
      case 2, 3 -> recent("set_standing", it -> it.text("standing").startsWith("ADMIN")).user();
      case 4 -> "(host, single sign-on)";
      default -> "(host 1)";
    };
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
