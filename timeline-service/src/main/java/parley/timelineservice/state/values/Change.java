package parley.timelineservice.state.values;

import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.SignUpPart;
import parley.timelineservice.state.community.Community;

/**
 * One change of the state. Storage writes the changes of each applied slot (R9). At a start, a
 * {@code StateMachine} is restored from the same changes.
 */
public sealed interface Change {

  /**
   * Handles changes, with one method for each kind. So a new kind compiles only once every handler
   * knows it.
   */
  interface Handler<E extends Exception> {
    void on(UserCreated user) throws E;

    void on(AccountStands account) throws E;

    void on(Followed follow) throws E;

    void on(Unfollowed end) throws E;

    void on(Muted mute) throws E;

    void on(Unmuted end) throws E;

    void on(CameIntoForce came) throws E;

    void on(ForceEnded ended) throws E;

    void on(SeatStands seat) throws E;

    void on(SeatEnded seat) throws E;

    void on(GroupCreated group) throws E;

    void on(MembershipSet membership) throws E;

    void on(PostEdited edited) throws E;

    void on(TextRemoved text) throws E;

    void on(SignUpPartReplaced replaced) throws E;

    void on(PicturesHidden pictures) throws E;

    void on(UserRemoved user) throws E;

    void on(ProducerAdvanced producer) throws E;

    void on(ProducerFenced producer) throws E;

    void on(OutcomeKept outcome) throws E;

    void on(WriterAdvanced writer) throws E;

    void on(WriterForgotten writer) throws E;

    void on(ReactionBegun reaction) throws E;

    void on(ReactionForgotten reaction) throws E;

    void on(OutcomeForgotten outcome) throws E;
  }

  /** Calls the method of the handler for this kind of change. */
  <E extends Exception> void passTo(Handler<E> handler) throws E;

  /**
   * A user was created. Ids count from 0, in order of creation.
   *
   * @param createdSeconds cluster time since 1970, unsigned
   */
  record UserCreated(int id, String name, long index, int createdSeconds) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The user has this account from now on; {@link Account#NONE} if it has none any more. */
  record AccountStands(int user, Account account) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** A follow has begun at this index. */
  record Followed(int follower, int followee, long sinceIndex) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The follow that began at this index has ended. */
  record Unfollowed(int follower, int followee, long sinceIndex) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * The user has muted another one.
   *
   * @param untilMs see {@link Mutes}
   */
  record Muted(int user, int other, long untilMs) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The user has unmuted another one. */
  record Unmuted(int user, int other) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The state follows from the entry at this index, too. */
  record CameIntoForce(long index, Entry entry) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The entry at this index is no longer in force. */
  record ForceEnded(long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The user has a seat in a talk, and has read it up to this index. */
  record SeatStands(int user, long talk, long readIndex) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The user has left a talk for ever. */
  record SeatEnded(int user, long talk) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * An id belongs to a group. Comes before the {@link UserCreated} that takes the id and the name,
   * so that no reader sees a user in between.
   *
   * @param byAdministrator whether the creator was an administrator then
   */
  record GroupCreated(GroupRef group, int creator, boolean byAdministrator) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The user has this role in a group, and joined or asked at the index {@code since}. */
  record MembershipSet(int user, int group, GroupRole role, long since) implements Change {
    public static Change ended(int user, int group) {
      return new MembershipSet(user, group, GroupRole.NONE, 0);
    }

    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** A post has the text of the edit at this index. Only storage keeps the text. */
  record PostEdited(long index, Command.EditPost edit) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * The text of the command at this index is removed for ever. It belonged to a post, a message, a
   * reaction, a push subscription, a report, a reason to join, an invitation or an account.
   */
  record TextRemoved(long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * An account keeps only the other part of the sign-up at this index, so storage erases this one.
   * It is no element of the state: the account's indexes tell which parts are in force.
   */
  record SignUpPartReplaced(long index, SignUpPart part) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * The command at this index no longer shows its pictures. Their files may be deleted, unless
   * another command shows them.
   */
  record PicturesHidden(long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * The user is removed for ever, with all posts. The name stays taken, unless the {@link
   * Community} frees it.
   */
  record UserRemoved(int id) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The host's current producer has used up all sequences to this one. */
  record ProducerAdvanced(long producerId, int host, long lastSequence) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * The producer is fenced. Its outcomes are forgotten.
   *
   * @param lastSequence its last executed sequence, which the state's hash leaves out
   */
  record ProducerFenced(long producerId, long lastSequence) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** An outcome other than DONE is kept, to answer the entry if it comes again. */
  record OutcomeKept(long producerId, long sequence, Outcome outcome) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The author's writer has posted up to this sequence. That post has this index. */
  record WriterAdvanced(int author, long writer, long sequence, long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /**
   * The writer's post at this index is forgotten: it is too old, or a {@link WriterAdvanced}
   * follows.
   */
  record WriterForgotten(int author, long writer, long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The user has begun the reaction with this key, by the command at this index. */
  record ReactionBegun(int user, long key, long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The key of the reaction that began at this index is forgotten. */
  record ReactionForgotten(long index) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }

  /** The outcome of this sequence is forgotten. */
  record OutcomeForgotten(long producerId, long sequence) implements Change {
    @Override
    public <E extends Exception> void passTo(Handler<E> handler) throws E {
      handler.on(this);
    }
  }
}
