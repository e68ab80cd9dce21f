package parley.timelineservice.backup.file;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Iterables;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import parley.common.terminal.Printable;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.RecordKind;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;

/**
 * The values that are in force at the end of a log, but erased in it. Such a log ends before the
 * slots that replaced them.
 *
 * @param byOwner the kinds of values, by the member's name
 * @param isTorn whether a loss is certainly this copy's. An earlier restore may have caused it
 *     instead, and a member may have typed only NUL characters
 */
public record LostValues(SortedMap<String, Set<String>> byOwner, boolean isTorn) {
  private static final int EXAMPLES = 5;

  /** The fields for which some release has accepted any characters. */
  private static final Set<String> FREE_TEXTS = Set.of("display_name", "about", "text", "labels");

  /** Prints nothing if no value is lost. */
  public void report(PrintWriter out) {
    if (!byOwner.isEmpty()) {
      out.println("Warning: these values are lost. Tell their owners to set them again:");
      lines().forEach(line -> out.println("  " + line));
    }
  }

  public String examples() {
    return lines().limit(EXAMPLES).collect(joining("; "));
  }

  private Stream<String> lines() {
    return byOwner.entrySet().stream()
        .map(owner -> Printable.of(owner.getKey()) + ": " + String.join(", ", owner.getValue()));
  }

  /** Follows a replay, and remembers each erased value until a slot explains its erasure. */
  static final class Finder {
    /**
     * @param author the user whose deletion erases it without naming its index, if there is one
     */
    private record Value(String owner, int author, String kind, boolean isTorn) {}

    private final Community community;
    private final Long2ObjectHashMap<Value> unexplained = new Long2ObjectHashMap<>();

    /** Lets the deleted posts of an author share one object. */
    private final Map<Value, Value> ofAuthors = new HashMap<>();

    // The erased parts of sign-ups, by user. Each has its own explanation, in any log format.
    private final Map<String, Value> firstProfiles = new HashMap<>();
    private final Map<String, Value> firstPasswords = new HashMap<>();

    Finder(Community community) {
      this.community = community;
    }

    void applied(AppliedSlot slot, List<Entry> entries, byte[] batch, boolean restored) {
      int[] bounds = EntryCodec.bounds(batch);
      for (int at = 0; at < entries.size(); at++) {
        Command command = entries.get(at).command();
        // A Post has its text. Replicas erase unused uploads without a command.
        if (slot.results().get(at) instanceof Result.Executed executed
            && executed.index() != 0
            && !(command instanceof Command.Post || command instanceof Command.AddPicture)) {
          if (command instanceof Command.CreateUser create) {
            noteSignUp(create, restored);
            continue;
          }
          explainSignUp(command);
          List<String> fields = EntryCodec.erasedFields(batch, bounds[at], bounds[at + 1]);
          long index = command instanceof Command.EditPost edit ? edit.index() : executed.index();
          if (fields.isEmpty()) {
            unexplained.remove(index);
          } else {
            unexplained.put(index, valueOf(command, index, fields, restored));
          }
        }
      }
      for (Change change : slot.changes()) {
        if (change instanceof Change.TextRemoved text) {
          unexplained.remove(text.index());
        }
      }
    }

    private void noteSignUp(Command.CreateUser create, boolean restored) {
      String name = create.name();
      if (isErased(create.profile().displayName() + create.profile().about())) {
        firstProfiles.put(name, new Value(name, Users.UNKNOWN, "profile", false));
      }
      if (isErased(create.password())) {
        firstPasswords.put(name, new Value(name, Users.UNKNOWN, "password", !restored));
      }
    }

    private static boolean isErased(String text) {
      return !EntryCodec.unlessErased(text).equals(text);
    }

    private void explainSignUp(Command command) {
      if (command instanceof Command.SetProfile || command instanceof Command.RemoveUser) {
        firstProfiles.remove(command.user());
      }
      if (command instanceof Command.SetPassword || command instanceof Command.RemoveUser) {
        firstPasswords.remove(command.user());
      }
    }

    private Value valueOf(Command command, long index, List<String> fields, boolean restored) {
      String owner = command.user();
      boolean isTorn = !restored && !FREE_TEXTS.containsAll(fields);
      if (fields.contains("removed_text")) {
        Value value =
            new Value(owner, community.users().idAt(owner, index), kindOf(command), isTorn);
        return ofAuthors.computeIfAbsent(value, first -> first);
      }
      return new Value(
          owner.isEmpty() ? "the community" : owner, Users.UNKNOWN, kindOf(command), isTorn);
    }

    private static String kindOf(Command command) {
      String name =
          switch (command.commandCase()) {
            case ADD_TOKEN -> "device name";
            case ADD_LINKS -> "invitation labels";
            case SET_ASSET -> "logo or notice";
            case PUT ->
                RecordKind.of(((Command.Put) command).kind()).map(Enum::name).orElse("record");
            default -> command.commandCase().name().replaceFirst("^(SET|EDIT)_", "");
          };
      return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    LostValues finish() {
      SortedMap<String, Set<String>> byOwner = new TreeMap<>();
      boolean isTorn = false;
      for (Value value :
          Iterables.concat(unexplained.values(), firstProfiles.values(), firstPasswords.values())) {
        if (value.author() == Users.UNKNOWN || community.users().isThere(value.author())) {
          byOwner.computeIfAbsent(value.owner(), first -> new TreeSet<>()).add(value.kind());
          isTorn |= value.isTorn();
        }
      }
      return new LostValues(byOwner, isTorn);
    }
  }
}
