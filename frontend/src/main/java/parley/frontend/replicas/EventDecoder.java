package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.delivery.News;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.delivery.TimelineEvent.Messaged.Kind;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.Applied;

/**
 * Turns entries of the timeline into events. Encodes each post once, in the form in which followers
 * receive it.
 */
public final class EventDecoder {
  private final PostEncoder posts;
  private final WatchEncoder watches;

  /** Encodes the parts of a post that all interfaces have. Several threads call it. */
  public interface PostEncoder {
    byte[] encode(Command.Post post);

    /** Returns an encoded post with another text. */
    byte[] withText(byte[] post, String text);
  }

  /** Encodes what {@code hw2} lacks. Several threads call it. */
  public interface WatchEncoder {
    /** Encodes the further parts of a post; empty for most posts. */
    byte[] more(Command.Post post);

    /**
     * Encodes the notice that a post is removed.
     *
     * @param index the index of the post; 0 for all posts of an author who was removed
     */
    byte[] removal(String author, long index);

    /** Encodes the notice that the post at this index is edited. */
    byte[] edit(String author, long index);

    /** Encodes the command of a talk at this index, without the names of the others. */
    byte[] message(long index, Command.InTalk command);
  }

  /** Creates a decoder. */
  public EventDecoder(PostEncoder posts, WatchEncoder watches) {
    this.posts = posts;
    this.watches = watches;
  }

  /**
   * Decodes a run. Any thread may call.
   *
   * @throws IllegalArgumentException if the run contradicts itself
   */
  AppliedRun decode(Applied applied) {
    List<Entry> entries = EntryCodec.decode(applied.getEntries().toByteArray());
    Iterator<Integer> users = applied.getUsersList().iterator();
    List<TimelineEvent> events = new ArrayList<>(entries.size());
    News news = new News();
    try {
      for (Entry entry : entries) {
        long index = applied.getFirstIndex() + events.size();
        events.add(event(index, entry.command(), users));
        news.add(index, entry);
      }
    } catch (NoSuchElementException e) {
      throw new IllegalArgumentException("a run names too few users", e);
    }
    if (events.size() != applied.getCount() || users.hasNext()) {
      throw new IllegalArgumentException(
          "the run at index %d has %d entries, not %d, or names too many users"
              .formatted(applied.getFirstIndex(), events.size(), applied.getCount()));
    }
    return new AppliedRun(applied.getFirstIndex(), events, news);
  }

  /** Encodes a boosted post. It has no user ids, because nothing reads them. */
  TimelineEvent.Posted boosted(Command.Post post) {
    return new TimelineEvent.Posted(
        TimelineEvent.NOBODY,
        post.timeMs(),
        posts.encode(post),
        new TimelineEvent.More(TimelineEvent.NOBODY, watches.more(post)));
  }

  private TimelineEvent event(long index, Command command, Iterator<Integer> users) {
    int[] ids = new int[command.users().size()];
    Arrays.setAll(ids, any -> users.next());
    int user = ids.length > 0 ? ids[0] : TimelineEvent.NOBODY;
    int other = ids.length > 1 ? ids[1] : TimelineEvent.NOBODY;
    if (command instanceof Command.Post post) {
      return new TimelineEvent.Posted(user, post.timeMs(), posts.encode(post), more(post, other));
    } else if (command instanceof Command.React react) {
      return reaction(react, user, other);
    } else if (command instanceof Command.EditPost edit) {
      return edited(edit, user);
    } else if (command instanceof Command.InTalk inTalk) {
      return messaged(index, inTalk, ids);
    } else if (command instanceof Command.Mute mute) {
      return new TimelineEvent.Muted(user, other, mute.off(), mute.untilMs());
    } else if (command instanceof Command.Block block) {
      return new TimelineEvent.Blocked(user, other, block.off());
    } else if (command instanceof Command.Follow) {
      return new TimelineEvent.Followed(user, other);
    } else if (command instanceof Command.Unfollow) {
      return new TimelineEvent.Unfollowed(user, other);
    } else if (command instanceof Command.RemovePost remove) {
      return new TimelineEvent.Removed(
          user, remove.author(), remove.index(), watches.removal(remove.author(), remove.index()));
    } else if (command instanceof Command.RemoveUser remove) {
      return new TimelineEvent.Removed(user, remove.name(), 0, watches.removal(remove.name(), 0));
    } else if (command instanceof Command.SetPassword set) {
      return new TimelineEvent.AccountChanged(set.name(), !set.password().isEmpty());
    } else if (command instanceof Command.AddToken add) {
      // The new token may have replaced an older one.
      return new TimelineEvent.AccountChanged(add.name(), false);
    } else if (command instanceof Command.RemoveToken remove) {
      return new TimelineEvent.AccountChanged(remove.name(), false);
    } else if (command instanceof Command.SetStanding set) {
      return new TimelineEvent.StandingChanged(set.name(), set.standing());
    } else if (command instanceof Command.UseLink use) {
      return new TimelineEvent.StandingChanged(use.name(), Standing.MEMBER);
    } else if (command instanceof Command.SetCommunity set) {
      return new TimelineEvent.SettingsChanged(set.settings());
    } else if (command instanceof Command.RecordWrite write) {
      return RecordKind.of(write.kind())
          .<TimelineEvent>map(
              kind -> new TimelineEvent.RecordChanged(user, write.owner(), kind, write.key()))
          .orElseGet(TimelineEvent.Other::new);
    } else if (command instanceof Command.CloseReport close) {
      return new TimelineEvent.ReportClosed(close.index());
    }
    return new TimelineEvent.Other();
  }

  private TimelineEvent edited(Command.EditPost edit, int author) {
    byte[] more = watches.more(new Command.Post(edit.author(), "", 0, 0, false).after(edit));
    UnaryOperator<TimelineEvent.Posted> correction =
        before ->
            new TimelineEvent.Posted(
                before.author(),
                before.timeMs(),
                posts.withText(before.message(), edit.text()),
                new TimelineEvent.More(before.more().answered(), more));
    return new TimelineEvent.Edited(
        author,
        edit.author(),
        edit.index(),
        watches.edit(edit.author(), edit.index()),
        edit.removed() ? Optional.empty() : Optional.of(correction));
  }

  private TimelineEvent messaged(long index, Command.InTalk command, int[] people) {
    if (command instanceof Command.TalkMessage message && message.removed()) {
      return new TimelineEvent.Other();
    }
    return new TimelineEvent.Messaged(
        kind(command),
        command.talkAt(index),
        command instanceof Command.RemoveMessage remove ? remove.index() : index,
        people,
        command.users(),
        command.timeMs(),
        watches.message(index, command));
  }

  private static Kind kind(Command.InTalk command) {
    if (command instanceof Command.TalkMessage) {
      return Kind.TEXT;
    }
    return command instanceof Command.LeaveTalk ? Kind.LEFT : Kind.DELETED;
  }

  private TimelineEvent reaction(Command.React react, int user, int author) {
    if (react.kind() != Command.React.Kind.BOOST) {
      return new TimelineEvent.Other();
    }
    return react.isEnd()
        ? new TimelineEvent.Unboosted(user, watches.removal(react.name(), react.ends()))
        : new TimelineEvent.Boosted(user, react.name(), author, react.index(), react.timeMs());
  }

  private TimelineEvent.More more(Command.Post post, int answered) {
    byte[] encoded = watches.more(post);
    return answered != TimelineEvent.NOBODY || encoded.length > 0
        ? new TimelineEvent.More(answered, encoded)
        : TimelineEvent.More.NONE;
  }
}
