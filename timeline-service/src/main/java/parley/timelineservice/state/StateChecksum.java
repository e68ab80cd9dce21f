package parley.timelineservice.state;

import parley.log.Command;
import parley.log.Entry;
import parley.log.Hash64;

/**
 * A hash of the whole state that costs little to keep up to date. It is the sum of one hash per
 * element, so elements may come and go in any order. Equal sets of elements have equal sums. This
 * class also defines these hashes.
 */
final class StateChecksum {

  private long sum;

  void add(Change element) {
    sum += hash(element);
  }

  /** Adds a {@link Change.Followed} without creating one. */
  void addFollow(int follower, int followee, long sinceIndex) {
    sum += hash(2, follower, followee, sinceIndex);
  }

  void remove(Change element) {
    sum -= hash(element);
  }

  long value() {
    return sum;
  }

  private static long hash(Change element) {
    if (element instanceof Change.UserCreated user) {
      return hash(
          1, user.id(), Hash64.mix(user.index()) ^ user.createdSeconds(), hash(user.name()));
    }
    if (element instanceof Change.Followed follow) {
      return hash(2, follow.follower(), follow.followee(), follow.sinceIndex());
    }
    if (element instanceof Change.ProducerAdvanced producer) {
      return hash(3, producer.producerId(), producer.host(), producer.lastSequence());
    }
    if (element instanceof Change.ProducerFenced producer) {
      return hash(4, producer.producerId(), 0, 0);
    }
    if (element instanceof Change.OutcomeKept kept) {
      return hash(5, kept.producerId(), kept.sequence(), kept.outcome().ordinal());
    }
    if (element instanceof Change.WriterAdvanced writer) {
      return hash(
          6, writer.author(), writer.writer(), Hash64.mix(writer.sequence()) ^ writer.index());
    }
    if (element instanceof Change.ReactionBegun reaction) {
      return hash(14, reaction.user(), reaction.key(), reaction.index());
    }
    if (element instanceof Change.Muted mute) {
      return hash(15, mute.user(), mute.other(), mute.untilMs());
    }
    if (element instanceof Change.TextRemoved text) {
      return hash(11, text.index(), 0, 0);
    }
    if (element instanceof Change.UserRemoved user) {
      return hash(12, user.id(), 0, 0);
    }
    if (element instanceof Change.AccountStands stands) {
      return hash(stands.user(), stands.account());
    }
    throw new IllegalArgumentException("not an element of the state: " + element);
  }

  /**
   * Hashes an account without its texts, which may be missing in a copied log. The indexes of their
   * commands tell texts apart.
   */
  private static long hash(int user, Account account) {
    long hash = hash(13, user, account.profileIndex(), account.passwordIndex());
    for (Account.GivenToken token : account.tokens()) {
      hash = Hash64.mix(hash ^ token.index());
    }
    Account.ReadMarks read = account.read();
    return hash(hash, read.timeline(), read.notifications(), read.cleared());
  }

  /**
   * Hashes a command that took effect. Replicas store this hash and compare it (R17). So the hash
   * of a command that is in a log already must never change. A new field counts only where it is
   * set.
   *
   * <p>Texts, times and other parts of a post do not count, since a copied log may lack them. A
   * command's producer and sequence tell logs apart. They never stand for another command (R12).
   */
  static long hash(Entry entry) {
    long hash = hash(7, entry.producerId(), entry.sequence(), entry.authenticated() ? 1 : 0);
    Command command = entry.command();
    if (command instanceof Command.Post post) {
      return hash(hash, post.author(), post.key());
    }
    if (command instanceof Command.RemovedPost post) {
      return hash(hash, post.author(), post.key());
    }
    if (command instanceof Command.CreateUser create) {
      return hash(hash, 8, hash(create.name()), 0);
    }
    if (command instanceof Command.Follow follow) {
      return hash(hash, 9, hash(follow.follower()), hash(follow.followee()));
    }
    if (command instanceof Command.Unfollow unfollow) {
      return hash(hash, 10, hash(unfollow.follower()), hash(unfollow.followee()));
    }
    if (command instanceof Command.RemovePost remove) {
      return hash(hash, remove.keepsPictures() ? 22 : 11, hash(remove.author()), remove.index());
    }
    if (command instanceof Command.RemoveUser remove) {
      return hash(hash, 12, hash(remove.name()), 0);
    }
    if (command instanceof Command.SetProfile set) {
      return hash(hash, 13, hash(set.name()), 0);
    }
    if (command instanceof Command.SetPassword set) {
      return hash(hash, 14, hash(set.name()), 0);
    }
    if (command instanceof Command.AddToken add) {
      return hash(hash, 15, hash(add.name()), add.token().expiresMs());
    }
    if (command instanceof Command.RemoveToken remove) {
      return hash(hash, 16, hash(remove.name()), 0);
    }
    if (command instanceof Command.MarkRead read) {
      long timelineRead = hash(hash, 17, hash(read.name()), read.index());
      return read.notificationsIndex() == 0 && read.clearedIndex() == 0
          ? timelineRead
          : hash(timelineRead, read.notificationsIndex(), read.clearedIndex(), 0);
    }
    if (command instanceof Command.React react) {
      long post = hash(hash, 18, hash(react.name()), react.index());
      return hash(post, react.kind().number(), react.ends(), react.writer());
    }
    if (command instanceof Command.Mute mute) {
      long without = hash(hash, mute.off() ? 20 : 19, hash(mute.name()), hash(mute.muted()));
      return mute.untilMs() == 0 ? without : hash(without, mute.untilMs(), 0, 0);
    }
    if (command instanceof Command.AddPicture add) {
      return hash(hash, 21, hash(add.name()), add.again());
    }
    if (command instanceof Command.RemovePicture remove) {
      return hash(hash, 23, hash(remove.name()), remove.index());
    }
    throw new IllegalArgumentException("has no index in the timeline: " + command);
  }

  private static long hash(long hash, String author, Command.PostKey key) {
    return hash(hash, hash(author), key.writer(), key.sequence());
  }

  private static long hash(long kind, long a, long b, long c) {
    return Hash64.mix(Hash64.mix(Hash64.mix(Hash64.mix(kind) ^ a) ^ b) ^ c);
  }

  private static long hash(String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = 31 * hash + text.charAt(i);
    }
    return hash;
  }
}
