package parley.timelineservice.state.core;

import parley.log.Hash64;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.state.values.Mutes;
import parley.timelineservice.state.values.PackedAccount;

/**
 * A hash of the whole state that costs little to keep up to date. It is the sum of one hash per
 * element, so elements may come and go in any order. Equal sets of elements have equal sums. This
 * class also defines these hashes.
 */
public final class StateChecksum implements StateSink {

  private long sum;

  /** Apart from the rest, so that another thread can restore the follows. */
  private long restoredFollows;

  public void add(Change element) {
    sum += hash(element);
  }

  public void removeFollow(int follower, int followee, long sinceIndex) {
    sum -= hash(2, follower, followee, sinceIndex);
  }

  public void addAccount(int user, PackedAccount.Header account) {
    sum += hash(user, account);
  }

  public void removeAccount(int user, PackedAccount.Header account) {
    sum -= hash(user, account);
  }

  /** Adds an entry in force. Its index says which one it is. */
  void addInForce(long index) {
    sum += hash(16, index, 0, 0);
  }

  void removeInForce(long index) {
    sum -= hash(16, index, 0, 0);
  }

  public void remove(Change element) {
    sum -= hash(element);
  }

  @Override
  public void restore(Change stored) {
    if (stored instanceof Change.CameIntoForce came) {
      addInForce(came.index());
    } else {
      add(stored);
    }
  }

  @Override
  public void restoreAccount(int user, PackedAccount.Header account) {
    addAccount(user, account);
  }

  @Override
  public void restoreAccountCommand(long index, int position, byte[] batch, int from, int to) {
    // The hash covers only its index.
  }

  @Override
  public void restoreFollows(int follower, byte[] packed) {
    addRestored(follower, Followees.decode(packed));
  }

  public void addRestored(int follower, Followees followees) {
    long added = 0;
    for (int i = 0; i < followees.ids().length; i++) {
      added += hash(2, follower, followees.ids()[i], followees.since()[i]);
    }
    restoredFollows += added;
  }

  @Override
  public void restoreMutes(int user, Mutes mutes) {
    for (int other : mutes.ids()) {
      add(new Change.Muted(user, other, mutes.end(other)));
    }
  }

  @Override
  public void restoreEdit(long post, long editIndex) {
    // Edits are no part of the hash. Storage compares them with the log.
  }

  public long value() {
    return sum + restoredFollows;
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
    if (element instanceof Change.SeatStands seat) {
      return hash(17, seat.user(), seat.talk(), seat.readIndex());
    }
    if (element instanceof Change.GroupCreated created) {
      return hash(18, created.group().id(), created.creator(), created.byAdministrator() ? 1 : 0);
    }
    if (element instanceof Change.MembershipSet set) {
      return hash(19, set.user(), set.group(), Hash64.mix(set.since()) ^ set.role().ordinal());
    }
    if (element instanceof Change.TextRemoved text) {
      return hash(11, text.index(), 0, 0);
    }
    if (element instanceof Change.UserRemoved user) {
      return hash(12, user.id(), 0, 0);
    }
    if (element instanceof Change.AccountStands stands) {
      return hash(stands.user(), PackedAccount.Header.of(stands.account()));
    }
    throw new IllegalArgumentException("not an element of the state: " + element);
  }

  /**
   * Hashes an account without its texts, which may be missing in a copied log. The indexes of their
   * commands tell texts apart.
   */
  private static long hash(int user, PackedAccount.Header account) {
    long hash = hash(13, user, account.profile(), account.password());
    for (long source : account.tokens()) {
      hash = Hash64.mix(hash ^ source);
    }
    Account.ReadMarks read = account.read();
    return hash(hash, read.timeline(), read.notifications(), read.cleared());
  }

  public static long hash(long kind, long a, long b, long c) {
    return Hash64.mix(Hash64.mix(Hash64.mix(Hash64.mix(kind) ^ a) ^ b) ^ c);
  }

  public static long hash(String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = 31 * hash + text.charAt(i);
    }
    return hash;
  }
}
