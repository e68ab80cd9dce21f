package parley.frontend.presence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Knows which users are online at this frontend, in agreement with the primary. Owned by the loop.
 *
 * <p>A name is held here while it has at least one {@link UserPresence}. A Login creates one that
 * ends with its connection. A Chat creates one that ends with the stream. It then also ends the
 * Login of the same name on the same connection.
 *
 * <p>The primary may change before it answers a question. So each new stream gets all unanswered
 * questions again, in the same order. Example ({@code PresenceRulesTest}):
 *
 * <ol>
 *   <li>Alice leaves. Question 1 asks the primary to release her name, but the answer is lost.
 *   <li>She logs in again at once. Question 2 claims her name, and the primary grants it.
 *   <li>This answer also counts for question 1. If that were asked again, it would free the name
 *       that she has just won.
 * </ol>
 */
public final class LocalPresence {
  private final Set<Long> connections = new HashSet<>();
  private final Map<String, Set<UserPresence>> held = new HashMap<>();
  private final Map<Long, Set<UserPresence>> byConnection = new HashMap<>();

  /** Unanswered questions by id, in the order in which they were asked. */
  private final Map<Long, Question> questions = new LinkedHashMap<>();

  /** For each name, how many Logins wait for the primary's answer. */
  private final Map<String, Integer> claimed = new HashMap<>();

  /** Names to release later. A release now could free a name that a waiting claim has just won. */
  private final Set<String> releaseOwed = new HashSet<>();

  private long lastId;
  private PresenceStream stream;

  private sealed interface Question {}

  /** A Login that waits for the primary's answer. */
  public static final class PendingLogin implements Question {
    private final String name;
    private final long connection;
    private final Consumer<UserPresence> then;

    private PendingLogin(String name, long connection, Consumer<UserPresence> then) {
      this.name = name;
      this.connection = connection;
      this.then = then;
    }
  }

  private record ChatClaim(UserPresence presence, Consumer<UserPresence> then)
      implements Question {}

  private record Release(String name, Runnable then) implements Question {}

  /** Adds a connection. Its id is never used again. */
  public void onConnected(long connection) {
    connections.add(connection);
  }

  /** Removes a connection, and ends all presences on it. */
  public void onDisconnected(long connection) {
    connections.remove(connection);
    Set<UserPresence> presences = byConnection.get(connection);
    if (presences != null) {
      List.copyOf(presences).forEach(presence -> leave(presence, () -> {}));
    }
  }

  /**
   * Logs a user in.
   *
   * @param then takes the presence. It takes null if a client with this name is already online, or
   *     if this client has gone
   * @return the argument for {@link #forget}
   */
  public PendingLogin login(long connection, String name, Consumer<UserPresence> then) {
    PendingLogin login = new PendingLogin(name, connection, then);
    if (isHeld(name)) {
      then.accept(null);
    } else {
      claimed.merge(name, 1, Integer::sum);
      ask(login);
    }
    return login;
  }

  /**
   * Drops a Login whose client no longer waits, if there is no primary. Otherwise the primary's
   * answer still arrives.
   */
  public void forget(PendingLogin login) {
    if (stream == null && questions.values().remove(login)) {
      noLongerClaimed(login.name);
    }
  }

  /**
   * Adds a user who exists and has opened a Chat.
   *
   * @param then takes the presence once the primary counts the user as online, perhaps before this
   *     method returns
   */
  public UserPresence enterChat(long connection, String name, Consumer<UserPresence> then) {
    boolean known = isHeld(name);
    UserPresence presence = new UserPresence(name, connection, false);
    add(presence);
    if (known) {
      then.accept(presence);
    } else {
      ask(new ChatClaim(presence, then));
    }
    return presence;
  }

  /**
   * Ends a presence. That of a Chat also ends its user's Login on the same connection. A second
   * call does nothing more.
   *
   * @param then runs once the primary has confirmed that the name is free. It runs at once if
   *     another presence or a waiting Login still needs the name
   */
  public void leave(UserPresence presence, Runnable then) {
    boolean wasHeld = isHeld(presence.name);
    for (UserPresence other : List.copyOf(held.getOrDefault(presence.name, Set.of()))) {
      if (other == presence || other.byLogin && other.connection == presence.connection) {
        remove(other);
      }
    }
    if (!wasHeld || isHeld(presence.name)) {
      then.run();
    } else if (claimed.containsKey(presence.name)) {
      releaseOwed.add(presence.name);
      then.run();
    } else {
      ask(new Release(presence.name, then));
    }
  }

  /** Ends a user's Login on the connection of a Chat that has ended before it had a presence. */
  public void endLogin(long connection, String name) {
    leave(new UserPresence(name, connection, true), () -> {});
  }

  /** Ends all Logins with a name that has just got an owner. */
  public void endLogins(String name) {
    for (UserPresence presence : List.copyOf(held.getOrDefault(name, Set.of()))) {
      if (presence.byLogin) {
        leave(presence, () -> {});
      }
    }
  }

  /** Returns whether a client with this name is online here. */
  public boolean isHeld(String name) {
    return held.containsKey(name);
  }

  /** Returns a copy of all names that are online here, for the first message on a stream. */
  public List<String> heldNames() {
    return List.copyOf(held.keySet());
  }

  /** Returns how many names are online here. */
  public int held() {
    return held.size();
  }

  /** Takes a stream on which the primary has been told {@link #heldNames}. */
  public void onPrimaryConnected(PresenceStream opened) {
    stream = opened;
    questions.forEach(this::send);
  }

  /** Forgets the stream, which has ended. */
  public void onPrimaryLost() {
    stream = null;
  }

  /** Takes the primary's answer to a claim. */
  public void onClaimed(long id, boolean granted) {
    Question question = questions.remove(id);
    if (question instanceof PendingLogin login) {
      onLoginAnswered(id, login, granted);
    } else if (question instanceof ChatClaim chat) {
      // A Chat is served even if the name is online at another frontend, too.
      chat.then.accept(chat.presence);
    }
  }

  /** Takes the primary's answer to a release. */
  public void onReleased(long id) {
    if (questions.remove(id) instanceof Release release) {
      release.then.run();
    }
  }

  private void onLoginAnswered(long id, PendingLogin login, boolean granted) {
    UserPresence presence = null;
    if (granted && !isHeld(login.name)) {
      answerReleasesBefore(id, login.name);
      if (connections.contains(login.connection)) {
        presence = new UserPresence(login.name, login.connection, true);
        add(presence);
      } else {
        // The client has gone meanwhile.
        releaseOwed.add(login.name);
      }
    }
    noLongerClaimed(login.name);
    login.then.accept(presence);
  }

  private void noLongerClaimed(String name) {
    claimed.computeIfPresent(name, (n, logins) -> logins == 1 ? null : logins - 1);
    if (!claimed.containsKey(name) && releaseOwed.remove(name) && !isHeld(name)) {
      ask(new Release(name, () -> {}));
    }
  }

  /**
   * Takes a granted claim as the answer to all earlier releases of the name. Sent again, they would
   * undo it.
   */
  private void answerReleasesBefore(long id, String name) {
    List<Release> answered = new ArrayList<>();
    Iterator<Map.Entry<Long, Question>> each = questions.entrySet().iterator();
    while (each.hasNext()) {
      Map.Entry<Long, Question> entry = each.next();
      if (entry.getKey() < id
          && entry.getValue() instanceof Release release
          && release.name.equals(name)) {
        each.remove();
        answered.add(release);
      }
    }
    answered.forEach(release -> release.then.run());
  }

  private void add(UserPresence presence) {
    held.computeIfAbsent(presence.name, name -> new HashSet<>()).add(presence);
    byConnection.computeIfAbsent(presence.connection, connection -> new HashSet<>()).add(presence);
  }

  private void remove(UserPresence presence) {
    remove(held, presence.name, presence);
    remove(byConnection, presence.connection, presence);
  }

  private static <K> void remove(
      Map<K, Set<UserPresence>> presences, K key, UserPresence presence) {
    presences.computeIfPresent(key, (k, all) -> all.remove(presence) && all.isEmpty() ? null : all);
  }

  private void ask(Question question) {
    long id = ++lastId;
    questions.put(id, question);
    if (stream != null) {
      send(id, question);
    }
  }

  private void send(long id, Question question) {
    if (question instanceof PendingLogin login) {
      stream.claim(id, login.name, false);
    } else if (question instanceof ChatClaim chat) {
      stream.claim(id, chat.presence.name, true);
    } else if (question instanceof Release release) {
      stream.release(id, release.name);
    }
  }
}
