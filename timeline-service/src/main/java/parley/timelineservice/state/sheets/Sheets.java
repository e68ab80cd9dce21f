package parley.timelineservice.state.sheets;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.join;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Poll;
import parley.log.SheetCommands.SheetStep;
import parley.log.SheetCommands.SheetStep.Kind;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;
import parley.timelineservice.state.values.Change;

/**
 * The answers and steps in force of all sign-up sheets. A sheet is here from its first answer or
 * step until its release. The replica's loop changes them, and any thread may read them meanwhile.
 * Each read is atomic.
 */
public final class Sheets {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int ENTRY_BYTES = 600;

  /** An answer and its index. */
  public record Held(long index, Command.Answer answer) {}

  /** A step and its index. */
  public record Taken(long index, SheetStep step) {}

  /**
   * One sheet at one moment.
   *
   * @param totals for each option, without trailing zeros
   * @param own the answer of the user whom the read has named
   * @param steps the last one of each kind
   */
  public record Snapshot(
      String author,
      GroupRef group,
      List<Integer> totals,
      int voters,
      Optional<Held> own,
      Map<Kind, Taken> steps) {
    private static final Snapshot NONE =
        new Snapshot("", GroupRef.NONE, List.of(), 0, Optional.empty(), Map.of());

    public boolean exists() {
      return !author.isEmpty();
    }

    public boolean isClosed() {
      return steps.containsKey(Kind.CLOSE);
    }

    /** Returns the index of the last step of a kind; 0 for none. */
    public long indexOf(Kind kind) {
      return steps.containsKey(kind) ? steps.get(kind).index() : 0;
    }

    public Optional<SheetStep> last(Kind kind) {
      return Optional.ofNullable(steps.get(kind)).map(Taken::step);
    }

    /**
     * Returns the changes that erase the own answer. If somebody else than the author frees a
     * limited place, the step FREED ends too, which makes a host notify her.
     */
    public List<Change> withoutOwnAnswer(List<Integer> keptOptions, String sender) {
      Held held = own.orElseThrow();
      boolean isNews =
          !sender.equals(author)
              && held.answer().choices().stream()
                  .anyMatch(option -> isLimited(option) && !keptOptions.contains(option));
      return join(erased(held.index()), ended(isNews ? indexOf(Kind.FREED) : 0));
    }

    /** Returns whether an option has limited places, as far as a host has listed them. */
    boolean isLimited(int option) {
      return last(Kind.LIST)
          .map(SheetStep::totals)
          .filter(places -> option < places.size() && places.get(option) > 0)
          .isPresent();
    }

    int heldByOthers(int option) {
      boolean isOwn = own.filter(it -> it.answer().choices().contains(option)).isPresent();
      return (option < totals.size() ? totals.get(option) : 0) - (isOwn ? 1 : 0);
    }
  }

  private static final class Sheet {
    final String author;
    final GroupRef group;
    final NavigableMap<Long, Held> answers = new TreeMap<>();
    final int[] totals = new int[Poll.SHEET_OPTIONS_MAX];
    final int[] freed = new int[Poll.SHEET_OPTIONS_MAX];
    final Map<Kind, Taken> steps = new EnumMap<>(Kind.class);

    Sheet(String author, GroupRef group) {
      this.author = author;
      this.group = group;
    }
  }

  private final NavigableMap<Long, Sheet> byPost = new TreeMap<>();

  /** Each user's answers, by the index of their post. */
  private final Map<String, Map<Long, Held>> byUser = new TreeMap<>();

  private final Map<Integer, NavigableSet<Long>> byGroup = new TreeMap<>();
  private final Map<String, NavigableSet<Long>> byAuthor = new TreeMap<>();

  /** The listed sheets whose step of the kind FREED has ended. */
  private final NavigableMap<Long, Sheet> vacancies = new TreeMap<>();

  public Sheets(InForce inForce) {
    inForce
        .on(
            Command.Answer.class,
            (answer, at) -> new Effect(ENTRY_BYTES, begin(at.index(), at.entry().group(), answer)))
        .on(
            SheetStep.class,
            (step, at) -> new Effect(ENTRY_BYTES, begin(at.index(), at.entry().group(), step)));
  }

  /** Reads the sheet of a post, with the answer of a user, whose name may be empty. */
  public synchronized Snapshot at(long post, String user) {
    Sheet sheet = byPost.get(post);
    if (sheet == null) {
      return Snapshot.NONE;
    }
    int options = sheet.totals.length;
    while (options > 0 && sheet.totals[options - 1] == 0) {
      options--;
    }
    return new Snapshot(
        sheet.author,
        sheet.group,
        Arrays.stream(sheet.totals, 0, options).boxed().toList(),
        sheet.answers.size(),
        answerOf(user, post),
        new EnumMap<>(sheet.steps));
  }

  public synchronized Optional<Held> answerOf(String user, long post) {
    return Optional.ofNullable(byUser.getOrDefault(user, Map.of()).get(post));
  }

  /**
   * Returns how many answers each option has lost from the end of the step FREED on. A restart
   * forgets this, so no outcome may depend on it.
   */
  public synchronized List<Integer> freed(long post) {
    Sheet sheet = byPost.get(post);
    return Arrays.stream(sheet == null ? new int[Poll.SHEET_OPTIONS_MAX] : sheet.freed)
        .boxed()
        .toList();
  }

  /** Returns the first answers on a sheet from an index on. */
  public synchronized List<Held> answers(long post, long fromIndex, int limit) {
    Sheet sheet = byPost.get(post);
    return sheet == null
        ? List.of()
        : keys(sheet.answers, fromIndex).limit(limit).map(sheet.answers::get).toList();
  }

  /** Returns the first posts with a sheet from an index on. */
  public synchronized List<Long> posts(long fromIndex, int limit) {
    return keys(byPost, fromIndex).limit(limit).toList();
  }

  /** Does the same for the sheets whose authors must learn of a free place. */
  public synchronized List<Long> vacancies(long fromIndex, int limit) {
    return keys(vacancies, fromIndex).limit(limit).toList();
  }

  /** Returns the newest sheets in some groups, or which a user has written or answered. */
  public synchronized List<Long> concerning(String user, List<Integer> groups, int limit) {
    NavigableSet<Long> newest = new TreeSet<>(byUser.getOrDefault(user, Map.of()).keySet());
    Stream.concat(Stream.of(user).map(byAuthor::get), groups.stream().map(byGroup::get))
        .filter(Objects::nonNull)
        .forEach(
            posts ->
                Stream.iterate(posts.last(), Objects::nonNull, posts::lower)
                    .limit(limit)
                    .forEach(newest::add));
    return newest.descendingSet().stream().limit(limit).toList();
  }

  /** A stream of a tail map would first count all its entries. */
  private static Stream<Long> keys(NavigableMap<Long, ?> map, long from) {
    return Stream.iterate(map.ceilingKey(from), Objects::nonNull, map::higherKey);
  }

  public synchronized boolean isEmpty() {
    return byPost.isEmpty();
  }

  synchronized int answerCount(String user) {
    return byUser.getOrDefault(user, Map.of()).size();
  }

  /** Returns the sheets that a user has answered. */
  public synchronized List<Snapshot> answeredBy(String user) {
    return byUser.getOrDefault(user, Map.of()).keySet().stream()
        .map(post -> at(post, user))
        .toList();
  }

  /** Returns the indexes of a sheet's entries in force. */
  synchronized List<Long> entriesOf(long post) {
    Sheet sheet = byPost.get(post);
    return sheet == null
        ? List.of()
        : Stream.concat(
                sheet.answers.keySet().stream(), sheet.steps.values().stream().map(Taken::index))
            .toList();
  }

  /** Replaces the user's answer at once, so that no reader counts both. Returns what ends it. */
  private synchronized Runnable begin(long index, GroupRef group, Command.Answer answer) {
    long post = answer.index();
    answerOf(answer.name(), post).ifPresent(old -> end(old, answer.choices()));
    Sheet sheet = add(post, answer.author(), group);
    Held held = new Held(index, answer);
    sheet.answers.put(index, held);
    answer.choices().forEach(option -> sheet.totals[option]++);
    byUser.computeIfAbsent(answer.name(), first -> new TreeMap<>()).put(post, held);
    return () -> end(held, List.of());
  }

  private synchronized Runnable begin(long index, GroupRef group, SheetStep step) {
    Taken taken = new Taken(index, step);
    add(step.index(), step.author(), group).steps.put(step.kind(), taken);
    reindex(step.index());
    return () -> end(taken);
  }

  private synchronized void end(Held held, List<Integer> kept) {
    Command.Answer answer = held.answer();
    Sheet sheet = byPost.get(answer.index());
    if (sheet.answers.remove(held.index(), held)) {
      answer.choices().forEach(option -> sheet.totals[option]--);
      // An answer ends before the step FREED that it ends, so earlier losses were not news.
      if (sheet.steps.containsKey(Kind.FREED)) {
        Arrays.fill(sheet.freed, 0);
      }
      answer.choices().stream()
          .filter(option -> !kept.contains(option))
          .forEach(option -> sheet.freed[option]++);
      byUser.get(answer.name()).remove(answer.index());
      byUser.remove(answer.name(), Map.of());
      reindex(answer.index());
    }
  }

  private synchronized void end(Taken taken) {
    byPost.get(taken.step().index()).steps.remove(taken.step().kind(), taken);
    reindex(taken.step().index());
  }

  private Sheet add(long post, String author, GroupRef group) {
    if (!byPost.containsKey(post)) {
      byPost.put(post, new Sheet(author, group));
      byAuthor.computeIfAbsent(author, first -> new TreeSet<>()).add(post);
      byGroup.computeIfAbsent(group.id(), first -> new TreeSet<>()).add(post);
    }
    return byPost.get(post);
  }

  private void reindex(long post) {
    Sheet sheet = byPost.get(post);
    if (sheet.steps.containsKey(Kind.LIST) && !sheet.steps.containsKey(Kind.FREED)) {
      vacancies.put(post, sheet);
    } else {
      vacancies.remove(post);
    }
    if (sheet.answers.isEmpty() && sheet.steps.isEmpty()) {
      byPost.remove(post);
      remove(byAuthor, sheet.author, post);
      remove(byGroup, sheet.group.id(), post);
    }
  }

  private static <K> void remove(Map<K, NavigableSet<Long>> index, K key, long post) {
    index.get(key).remove(post);
    index.remove(key, Set.of());
  }
}
