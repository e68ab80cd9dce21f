package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;

/** Writes down the entries of a test, counting each producer's commands from 1 as it goes. */
public final class Script {

  private final List<Entry> entries = new ArrayList<>();
  private final long producerId;
  private long next;

  private Script(long producerId, long next) {
    this.producerId = producerId;
    this.next = next;
  }

  /** Commands of this producer with sequences from this one on. */
  public static Script of(long producerId, long sequence) {
    return new Script(producerId, sequence);
  }

  public static List<Entry> register(long producerId, int host, long replaces) {
    return List.of(new Entry(producerId, 0, new Command.Register(host, replaces)));
  }

  public Script create(String... names) {
    for (String name : names) {
      add(new Command.CreateUser(name));
    }
    return this;
  }

  public Script follow(String follower, String followee) {
    return add(new Command.Follow(follower, followee));
  }

  public Script unfollow(String follower, String followee) {
    return add(new Command.Unfollow(follower, followee));
  }

  public Script post(String author, String text) {
    return add(new Command.Post(author, text, 1_700_000_000, 0, true));
  }

  public Script removePost(String author, long index) {
    return add(new Command.RemovePost(author, index));
  }

  public Script removeUser(String name) {
    return add(new Command.RemoveUser(name));
  }

  public Script add(Command command) {
    entries.add(new Entry(producerId, next++, command));
    return this;
  }

  /** Adds a command whose sender is authenticated. */
  public Script add(Deed deed, Command command) {
    entries.add(new Entry(producerId, next++, true, deed, command));
    return this;
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }
}
