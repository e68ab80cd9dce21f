package parley.timelineservice.state.sheets;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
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
import parley.log.SheetCommands.Answer.Claim;
import parley.log.SheetCommands.Step;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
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
  private static final int TICKET_BYTES = 120;

  /** An answer and its index. */
  public record Held(long index, Command.Answer answer) {
    public List<Claim> claims() {
      return answer.claimsAt(index);
    }
  }

  /** A claim with a ticket, in the queue of its option. */
  public record Queued(long ticket, String user, boolean waited) {}

  /** A step and its index. */
  public record Taken(long index, Step step) {}

  /**
   * One sheet at one moment.
   *
   * @param totals the claims of each option, without trailing zeros
   * @param hasWaiters whether any ticket was taken to wait
   * @param own the answer of the user whom the read has named
   * @param steps the last one of each kind
   */
  public record Snapshot(
      String author,
      GroupRef group,
      List<Integer> totals,
      int voters,
      boolean hasWaiters,
      Optional<Held> own,
      Map<KindCase, Taken> steps) {
    private static final Snapshot NONE =
        new Snapshot("", GroupRef.NONE, List.of(), 0, false, Optional.empty(), Map.of());

    public boolean exists() {
      return !author.isEmpty();
    }

    public boolean isClosed() {
      return steps.containsKey(KindCase.CLOSE);
    }

    /** Returns the index of the last step of a kind; 0 for none. */
    public long indexOf(KindCase kind) {
      return steps.containsKey(kind) ? steps.get(kind).index() : 0;
    }

    public Optional<Step> last(KindCase kind) {
      return Optional.ofNullable(steps.get(kind)).map(Taken::step);
    }

    /** Returns the action of the last step of a kind; an empty one if there is none. */
    public SheetAction action(KindCase kind) {
      return last(kind).map(Step::action).orElse(SheetAction.getDefaultInstance());
    }

    /**
     * Returns the changes that erase the own answer. If that frees a limited place, the step FREED
     * ends too, which makes a host notify the author or the next who waits.
     */
    public List<Change> withoutOwnAnswer(List<Integer> keptOptions, String sender) {
      Held held = own.orElseThrow();
      boolean isNews =
          (hasWaiters || !sender.equals(author))
              && lost(held, keptOptions).stream().anyMatch(this::isLimited);
      return join(erased(held.index()), ended(isNews ? indexOf(KindCase.FREED) : 0));
    }

    /** Returns whether an option has limited places, as far as a host has listed them. */
    private boolean isLimited(int option) {
      List<Integer> places = action(KindCase.LIMITS).getLimits().getPlacesList();
      return option < places.size() && places.get(option) > 0;
    }

    public int total(int option) {
      return option < totals.size() ? totals.get(option) : 0;
    }

    int claimedByOthers(int option) {
      return total(option)
          - own.map(it -> Collections.frequency(it.answer().choices(), option)).orElse(0);
    }
  }

  /** Returns an option once for each place that an answer gives up. */
  private static List<Integer> lost(Held held, List<Integer> keptOptions) {
    List<Integer> lost = new ArrayList<>(held.answer().choices());
    keptOptions.forEach(lost::remove);
    return lost;
  }

  private static final class Sheet {
    final String author;
    final GroupRef group;
    final NavigableMap<Long, Held> answers = new TreeMap<>();
    final int[] totals = new int[Poll.SHEET_OPTIONS_MAX];
    final int[] freed = new int[Poll.SHEET_OPTIONS_MAX];
    final Map<KindCase, Taken> steps = new EnumMap<>(KindCase.class);

    /** By option, ordered by ticket. */
    final Map<Integer, List<Queued>> queues = new TreeMap<>();

    int waiters;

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
            (answer, at) ->
                new Effect(
                    ENTRY_BYTES + TICKET_BYTES * answer.tickets().size(),
                    begin(at.index(), at.entry().group(), answer)))
        .on(
            Step.class,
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
        sheet.waiters > 0,
        answerOf(user, post),
        new EnumMap<>(sheet.steps));
  }

  public synchronized Optional<Held> answerOf(String user, long post) {
    return Optional.ofNullable(byUser.getOrDefault(user, Map.of()).get(post));
  }

  /** Returns how many tickets of an option are lower than this one. */
  public synchronized int rank(long post, int option, long ticket) {
    return rank(queue(post, option), ticket);
  }

  /** Returns the claims of an option with a range of ranks, which excludes its end. */
  public synchronized List<Queued> queued(long post, int option, int fromRank, int toRank) {
    List<Queued> queue = queue(post, option);
    int to = Math.min(toRank, queue.size());
    return List.copyOf(queue.subList(Math.min(fromRank, to), to));
  }

  private List<Queued> queue(long post, int option) {
    Sheet sheet = byPost.get(post);
    return sheet == null ? List.of() : sheet.queues.getOrDefault(option, List.of());
  }

  private static int rank(List<Queued> queue, long ticket) {
    int found =
        Collections.binarySearch(
            queue, new Queued(ticket, "", false), Comparator.comparingLong(Queued::ticket));
    return found < 0 ? ~found : found;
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

  /** Returns whether an answer in force on a sheet is newer than an index. */
  public boolean hasAnswerAfter(long post, long index) {
    return !answers(post, index + 1, 1).isEmpty();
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
        .forEach(posts ->
            Stream.iterate(posts.last(), Objects::nonNull, posts::lower)
                .limit(limit)
                .forEach(newest::add));
    return newest.descendingSet().stream().limit(limit).toList();
  }

  /** Returns the newest sheets in one group. */
  public List<Long> inGroup(int group, int limit) {
    return concerning("", List.of(group), limit);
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
    for (Claim claim : held.claims()) {
      sheet.totals[claim.option()]++;
      if (claim.ticket() != 0) {
        List<Queued> queue =
            sheet.queues.computeIfAbsent(claim.option(), first -> new ArrayList<>());
        queue.add(
            rank(queue, claim.ticket()), new Queued(claim.ticket(), answer.name(), claim.waited()));
        sheet.waiters += claim.waited() ? 1 : 0;
      }
    }
    byUser.computeIfAbsent(answer.name(), first -> new TreeMap<>()).put(post, held);
    return () -> end(held, List.of());
  }

  private synchronized Runnable begin(long index, GroupRef group, Step step) {
    Taken taken = new Taken(index, step);
    add(step.index(), step.author(), group).steps.put(step.action().getKindCase(), taken);
    reindex(step.index());
    return () -> end(taken);
  }

  private synchronized void end(Held held, List<Integer> kept) {
    Command.Answer answer = held.answer();
    Sheet sheet = byPost.get(answer.index());
    if (sheet.answers.remove(held.index(), held)) {
      for (Claim claim : held.claims()) {
        sheet.totals[claim.option()]--;
        if (claim.ticket() != 0) {
          List<Queued> queue = sheet.queues.get(claim.option());
          queue.remove(rank(queue, claim.ticket()));
          sheet.waiters -= claim.waited() ? 1 : 0;
        }
      }
      // An answer ends before the step FREED that it ends, so earlier losses were not news.
      if (sheet.steps.containsKey(KindCase.FREED)) {
        Arrays.fill(sheet.freed, 0);
      }
      lost(held, kept).forEach(option -> sheet.freed[option]++);
      byUser.get(answer.name()).remove(answer.index());
      byUser.remove(answer.name(), Map.of());
      reindex(answer.index());
    }
  }

  private synchronized void end(Taken taken) {
    byPost.get(taken.step().index()).steps.remove(taken.step().action().getKindCase(), taken);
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
    if (sheet.steps.containsKey(KindCase.LIMITS) && !sheet.steps.containsKey(KindCase.FREED)) {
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
