package parley.log;

import parley.proto.store.Mark;

/** The senders that the state machine checks, without their wire type. See {@link Mark.Sender}. */
public enum SentBy {
  ACTING_USER,
  AUTHENTICATED_USER,
  WAITING_USER,
  SUSPENDED_USER,
  MANAGER,
  FRONTEND;

  private final Mark.Sender mark = Mark.Sender.valueOf(name());

  /** Returns whether {@code log.proto} names this sender for a command. */
  public boolean maySend(Command command) {
    return command.allows(mark);
  }
}
