package parley.timelineservice.primary;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Knows which names are online, and at which frontends. Each new primary builds this from what the
 * frontends tell.
 *
 * <p>A frontend holds a name as long as it has connections for it. Several frontends may hold the
 * same name. The frontend counts its connections itself, and releases the name when none is left.
 * Claims under way count, too. Otherwise a Release could cross a Claim of the same frontend, and
 * free the name that it has just won.
 *
 * <p>Example of a claim: {@code bob} is online at host 1, and host 2 claims the name.
 *
 * <ol>
 *   <li>The primary asks host 1 whether its client is still there.
 *   <li>If host 1 says yes, the claim is refused.
 *   <li>If host 1 says no, loses its stream, or is silent for 1,000 ms, host 2 gets the name.
 * </ol>
 *
 * <p>Claims of one name are judged one after the other. A new primary first waits until the
 * expected frontends have told their names, but at most 1,500 ms. {@code PresenceTrackerTest} plays
 * these cases.
 *
 * <p>The replica's loop owns it. Time passes only by {@link #tick}. A pause of the loop does not
 * count as silence of a frontend.
 */
final class PresenceTracker {

  /** The longest wait for the names of the expected frontends. */
  static final long GATHER_MAX_MS = 1_500;

  /** A frontend that has not answered for so long loses the name. */
  static final long SILENT_MAX_MS = 1_000;

  /** The most that one tick counts. A longer time was a pause of this process. */
  static final long TICK_MAX_MS = 250;

  static final int PENDING_CLAIMS_MAX = 10_000;

  /** More names than a frontend has memory for, and few enough for the frontends of all hosts. */
  static final int NAMES_MAX = 100_000;

  private final Set<Integer> awaitedHosts;
  private final Map<FrontendStream, OpenStream> streams = new LinkedHashMap<>();
  private final Map<String, Name> names = new LinkedHashMap<>();
  // Names with a question under way, by the question's id, oldest first.
  private final Map<Long, Name> questions = new LinkedHashMap<>();
  // Claims that arrived before judging began, in order of arrival.
  private final Set<PendingClaim> early = new LinkedHashSet<>();
  private boolean judging;
  private long questionIds;
  private long lastTickMs = -1;
  // Milliseconds that have passed by ticks.
  private long nowMs;

  /**
   * Creates a tracker that knows no names.
   *
   * @param expectedHosts the hosts whose frontends must tell their names before a claim is judged
   */
  PresenceTracker(Set<Integer> expectedHosts) {
    awaitedHosts = new TreeSet<>(expectedHosts);
    judging = awaitedHosts.isEmpty();
  }

  /** Handles a new stream. It counts once its frontend has sent a complete Hello. */
  void opened(FrontendStream frontend) {
    streams.put(frontend, new OpenStream(frontend));
  }

  /** Handles the end of a stream. Its names become free, and its claims are forgotten. */
  public void closed(FrontendStream frontend) {
    OpenStream gone = streams.remove(frontend);
    if (gone != null) {
      forget(gone);
    }
  }

  /** Notes which names a frontend holds. Further Hellos on a stream add to the earlier ones. */
  void onHello(FrontendStream from, FromFrontend.Hello hello) {
    OpenStream stream = speaking(from);
    if (stream == null) {
      return;
    }
    stream.said.addAll(hello.names());
    if (stream.host == 0) {
      stream.host = hello.host();
      replaceOlderStreams(stream);
    }
    if (!hello.complete()) {
      return;
    }
    stream.said.forEach(name -> hold(stream, name(name)));
    stream.said.clear();
    if (!stream.complete) {
      stream.complete = true;
      replaceOlderStreams(stream);
      awaitedHosts.remove(stream.host);
      maybeBeginJudging();
    }
  }

  /** Judges a claim, now or later. The answer is a Claimed, unless the stream closes first. */
  void onClaim(FrontendStream from, FromFrontend.Claim message) {
    OpenStream stream = speaking(from);
    if (stream == null) {
      return;
    }
    if (stream.claims.size() >= PENDING_CLAIMS_MAX) {
      drop(stream, "The stream was closed: more than " + PENDING_CLAIMS_MAX + " claims at a time");
      return;
    }
    Name name = name(message.name());
    if (message.join()) {
      hold(stream, name);
      stream.to.send(new ToFrontend.Claimed(message.id(), true));
      return;
    }
    PendingClaim claim = new PendingClaim(stream, message.id(), name);
    stream.claims.add(claim);
    name.waiting.add(claim);
    if (judging) {
      judge(name);
    } else {
      early.add(claim);
    }
  }

  /** Frees a name after the frontend's last connection for it has ended. Answers at once. */
  void onRelease(FrontendStream from, FromFrontend.Release message) {
    OpenStream stream = speaking(from);
    if (stream == null) {
      return;
    }
    stream.to.send(new ToFrontend.Released(message.id()));
    Name name = names.get(message.name());
    if (name != null) {
      free(stream, name);
    }
  }

  /** Handles the answer to an IsHeld. Ignores an answer that comes too late. */
  void onHeld(FrontendStream from, FromFrontend.Held message) {
    OpenStream stream = speaking(from);
    Name name = questions.get(message.id());
    if (stream == null || name == null || !name.asked.containsKey(stream)) {
      return;
    }
    if (message.held()) {
      endQuestion(name);
      settle(name, name.waiting.remove(), false);
    } else {
      free(stream, name);
    }
  }

  /**
   * Lets time pass. Must be called at least every {@value #TICK_MAX_MS} ms of a monotonic clock.
   */
  void tick(long monotonicMs) {
    if (lastTickMs >= 0) {
      nowMs += Math.max(0, Math.min(monotonicMs - lastTickMs, TICK_MAX_MS));
    }
    lastTickMs = monotonicMs;
    maybeBeginJudging();
    for (Name name : List.copyOf(questions.values())) {
      for (OpenStream silent : name.silentSince(nowMs - SILENT_MAX_MS)) {
        free(silent, name);
      }
    }
  }

  /** Returns how many names are held. A name counts once for each frontend that holds it. */
  long onlineNames() {
    // No stream, because each turn of the replica's loop asks.
    long count = 0;
    for (OpenStream stream : streams.values()) {
      count += stream.held.size();
    }
    return count;
  }

  private void maybeBeginJudging() {
    if (!judging && (awaitedHosts.isEmpty() || nowMs >= GATHER_MAX_MS)) {
      judging = true;
      List<PendingClaim> claims = List.copyOf(early);
      early.clear();
      claims.forEach(claim -> judge(claim.name));
    }
  }

  /**
   * Closes the older streams of a host, since only the newest one speaks for its frontend. Names of
   * an older stream count until the new one has told all of its names.
   */
  private void replaceOlderStreams(OpenStream newest) {
    for (OpenStream older : List.copyOf(streams.values())) {
      if (older != newest && older.host == newest.host && older.complete == newest.complete) {
        for (Name name : List.copyOf(questions.values())) {
          if (name.asked.containsKey(older) && newest.held.contains(name)) {
            ask(name, newest);
          }
        }
        drop(older, "The frontend of host " + newest.host + " has opened another stream");
      }
    }
  }

  private void drop(OpenStream stream, String why) {
    streams.remove(stream.to);
    stream.to.close(why);
    forget(stream);
  }

  private void forget(OpenStream gone) {
    Set<Name> orphaned = new LinkedHashSet<>();
    for (PendingClaim claim : gone.claims) {
      boolean underJudgement = claim.name.question != 0 && claim.name.waiting.peek() == claim;
      if (underJudgement) {
        endQuestion(claim.name);
      }
      claim.name.waiting.remove(claim);
      early.remove(claim);
      orphaned.add(claim.name);
    }
    gone.claims.clear();
    for (Name name : List.copyOf(gone.held)) {
      free(gone, name);
    }
    orphaned.forEach(this::judge);
  }

  /** Judges the first claim that waits for the name, unless a question is under way. */
  private void judge(Name name) {
    if (!judging || name.question != 0) {
      return;
    }
    if (name.waiting.isEmpty()) {
      forgetIfUnused(name);
    } else if (name.holders.isEmpty()) {
      settle(name, name.waiting.remove(), true);
    } else {
      name.question = ++questionIds;
      questions.put(name.question, name);
      for (OpenStream holder : List.copyOf(name.holders)) {
        ask(name, holder);
      }
    }
  }

  private void ask(Name name, OpenStream holder) {
    name.asked.put(holder, nowMs);
    holder.to.send(new ToFrontend.IsHeld(name.question, name.text));
  }

  /** Answers the claim, and turns to the next one for this name. */
  private void settle(Name name, PendingClaim claim, boolean granted) {
    claim.stream.claims.remove(claim);
    if (granted) {
      hold(claim.stream, name);
    }
    claim.stream.to.send(new ToFrontend.Claimed(claim.id, granted));
    judge(name);
  }

  private void hold(OpenStream stream, Name name) {
    name.holders.add(stream);
    stream.held.add(name);
  }

  /** Takes the name from the stream. This may decide a question. */
  private void free(OpenStream stream, Name name) {
    name.holders.remove(stream);
    stream.held.remove(name);
    if (name.asked.remove(stream) != null && name.asked.isEmpty()) {
      endQuestion(name);
      settle(name, name.waiting.remove(), true);
    }
    forgetIfUnused(name);
  }

  private void endQuestion(Name name) {
    questions.remove(name.question);
    name.question = 0;
    name.asked.clear();
  }

  private Name name(String text) {
    return names.computeIfAbsent(text, Name::new);
  }

  private void forgetIfUnused(Name name) {
    if (name.holders.isEmpty() && name.waiting.isEmpty()) {
      names.remove(name.text, name);
    }
  }

  /** Returns the stream, or null if it has closed. Closes a stream that holds too many names. */
  private OpenStream speaking(FrontendStream from) {
    OpenStream stream = streams.get(from);
    if (stream != null && stream.held.size() + stream.said.size() > NAMES_MAX) {
      drop(stream, "The stream was closed: more than " + NAMES_MAX + " names at a time");
      return null;
    }
    return stream;
  }

  /** Invariant: {@code held.contains(n) == n.holders.contains(this)}. */
  private static final class OpenStream {
    final FrontendStream to;
    final Set<Name> held = new LinkedHashSet<>();
    final Set<PendingClaim> claims = new LinkedHashSet<>();
    // Names of Hellos that were not complete yet.
    final List<String> said = new ArrayList<>();
    int host;
    boolean complete;

    OpenStream(FrontendStream to) {
      this.to = to;
    }
  }

  /**
   * Invariant: {@code (question != 0) == !asked.isEmpty()}. The question is about the first claim.
   */
  private static final class Name {
    final String text;
    final Set<OpenStream> holders = new LinkedHashSet<>(1);
    final ArrayDeque<PendingClaim> waiting = new ArrayDeque<>(1);
    // Holders that have not answered yet, with the time of the question.
    final Map<OpenStream, Long> asked = new LinkedHashMap<>();
    long question;

    Name(String text) {
      this.text = text;
    }

    List<OpenStream> silentSince(long sinceMs) {
      List<OpenStream> silent = new ArrayList<>();
      asked.forEach((stream, askedMs) -> {
        if (askedMs <= sinceMs) {
          silent.add(stream);
        }
      });
      return silent;
    }
  }

  private static final class PendingClaim {
    final OpenStream stream;
    final long id;
    final Name name;

    PendingClaim(OpenStream stream, long id, Name name) {
      this.stream = stream;
      this.id = id;
      this.name = name;
    }
  }
}
