package parley.timelineservice.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.community.Community;

/** A second, plain reading of the rules for seats, by names and without care for memory. */
public final class SeatModel {
  /** By talk and by name: the index up to which this person has read. */
  private final Map<Long, Map<String, Long>> talks = new TreeMap<>();

  private final Predicate<String> isUser;
  private final Predicate<String> hasPassword;
  private final BiPredicate<String, String> isBlockBetween;

  /** Creates a model without talks, which asks its caller about users. */
  public SeatModel(
      Predicate<String> isUser,
      Predicate<String> hasPassword,
      BiPredicate<String, String> isBlockBetween) {
    this.isUser = isUser;
    this.hasPassword = hasPassword;
    this.isBlockBetween = isBlockBetween;
  }

  /** Judges a message of a present user, and applies it at this index if it takes effect. */
  public Outcome send(Command.TalkMessage message, long index) {
    boolean isBlocked =
        message.others().stream().anyMatch(other -> isBlockBetween.test(message.author(), other));
    if (message.talk() == 0) {
      if (message.others().isEmpty() || isBlocked || !message.others().stream().allMatch(isUser)) {
        return Outcome.INVALID_USER;
      }
      if (!message.users().stream().allMatch(hasPassword)) {
        return Outcome.NOT_PROVEN;
      }
      talks.put(index, new HashMap<>());
      message.others().forEach(other -> talks.get(index).put(other, 0L));
    } else if (!namesAll(message)) {
      return Outcome.NO_SUCH_POST;
    } else if (message.others().isEmpty() || isBlocked && message.others().size() == 1) {
      return Outcome.INVALID_USER;
    }
    talks.get(message.talkAt(index)).put(message.author(), index);
    return Outcome.DONE;
  }

  /** Judges that a present user leaves, and applies it if it takes effect. */
  public Outcome leave(Command.LeaveTalk leave) {
    if (!namesAll(leave)) {
      return Outcome.NO_SUCH_POST;
    }
    talks.get(leave.talk()).remove(leave.name());
    return Outcome.DONE;
  }

  private boolean namesAll(Command.InTalk command) {
    return talks
        .getOrDefault(command.talk(), Map.of())
        .keySet()
        .equals(Set.copyOf(command.users()));
  }

  void read(Command.MarkRead read, long index) {
    if (talks.containsKey(read.talk())) {
      talks
          .get(read.talk())
          .computeIfPresent(
              read.name(), (name, before) -> Math.max(before, Math.min(read.talkIndex(), index)));
    }
  }

  /** Ends all seats of a user. */
  public void remove(String user) {
    talks.values().forEach(people -> people.remove(user));
  }

  /** Returns the talks of a user, each with its read index. */
  public Map<Long, Long> seatsOf(String user) {
    Map<Long, Long> seats = new TreeMap<>();
    talks.forEach((talk, people) -> {
      if (people.containsKey(user)) {
        seats.put(talk, people.get(user));
      }
    });
    return seats;
  }

  /** Returns the same from a state. */
  public static Map<Long, Long> seatsOf(String user, Community community) {
    Map<Long, Long> seats = new TreeMap<>();
    int id = community.users().idEver(user);
    community
        .talks()
        .of(id)
        .forEach(talk -> seats.put(talk, community.talks().readIndex(id, talk)));
    return seats;
  }

  /** Returns the people of a talk without one of them. */
  public List<String> others(String user, long talk) {
    return talks.getOrDefault(talk, Map.of()).keySet().stream()
        .filter(name -> !name.equals(user))
        .sorted()
        .toList();
  }
}
