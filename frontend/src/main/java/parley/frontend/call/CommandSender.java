package parley.frontend.call;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import parley.frontend.replicas.CommandLane;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.Precondition;
import parley.log.SeriesRecords;

/**
 * Tells the log who sends the commands of a lane. Only this class makes deeds. Owned by the loop.
 *
 * @param host the name under which an operator acts, see {@link Deed#isHost}
 */
record CommandSender(
    BooleanSupplier ownNamesOnly,
    Predicate<Command> isKnown,
    Principal principal,
    String host,
    Write write)
    implements CommandLane.Sender {

  /**
   * Refuses what cannot succeed. The state machine decides about all other commands, because only
   * it knows for sure which users have a password.
   */
  @Override
  public boolean isRefused(Command command) {
    if (!isKnown.test(command)) {
      return true;
    }
    if (write.sender().orElseThrow() instanceof Write.Frontend) {
      return false;
    }
    if (isAnnouncement(command) || Deed.isNeededFor(command)) {
      return deed(command).isNone();
    }
    return ownNamesOnly.getAsBoolean() && lacksProof(command);
  }

  /** Returns whether the sender has shown no right to act as the command's user. */
  boolean lacksProof(Command command) {
    boolean hasOwnProof =
        write.sender().orElseThrow() instanceof Write.Frontend
            || command instanceof Command.CreateUser create && !create.password().isEmpty()
            || command instanceof Command.SetPassword set && !set.link().isEmpty();
    return !hasOwnProof && !isAuthenticated(command);
  }

  @Override
  public Entry entry(long producerId, long sequence, Command command) {
    // A picture and a series belong to their user, even if they change along with a group's post.
    boolean isOwn = command instanceof Command.AddPicture || SeriesRecords.isWrite(command);
    GroupRef group = isOwn ? GroupRef.NONE : write.to().group();
    return new Entry(
        producerId,
        sequence,
        isAuthenticated(command),
        deed(command),
        group,
        precondition(command),
        command);
  }

  private boolean isAuthenticated(Command command) {
    return principal.mayActAs(command.user()) || isCheck(command) || !deed(command).isNone();
  }

  Deed deed(Command command) {
    if (!write.to().group().isNone()
        || write.to().isDeed() && command instanceof Command.AddLinks) {
      return deedByRole();
    }
    if (isAnnouncement(command)) {
      boolean isOwn = principal.moderates() && principal.mayActAs(command.user());
      return isOwn ? new Deed(command.user(), write.rule()) : Deed.NONE;
    }
    if (command instanceof Command.RemoveToken) {
      // The audit log omits the routine sign-outs that hosts send for single sign-on.
      return principal.administers() ? deedByRole() : Deed.NONE;
    }
    if (!(command instanceof Command.RemovePost ? principal.moderates() : principal.administers())
        || !Deed.isPossibleFor(command)
        || isCheck(command)) {
      return Deed.NONE;
    }
    if (principal instanceof Principal.SignedIn administrator) {
      boolean isOwn = administrator.mayActAs(command.user()) && !Deed.isNeededFor(command);
      return isOwn ? Deed.NONE : new Deed(administrator.name(), write.rule());
    }
    return new Deed(host, write.rule());
  }

  /** Names the caller's token wherever the entry has its authority from that token. */
  private Precondition precondition(Command command) {
    long token =
        principal instanceof Principal.SignedIn caller
                && (caller.mayActAs(command.user()) || !deed(command).isNone())
            ? caller.lease().index
            : 0;
    return new Precondition(token, write.defaults(), write.expected());
  }

  /** Names the caller. The state machine checks the caller's role or standing. */
  private Deed deedByRole() {
    if (!write.to().isDeed() || principal instanceof Principal.Anybody) {
      return Deed.NONE;
    }
    return new Deed(
        principal instanceof Principal.SignedIn user ? user.name() : host, write.rule());
  }

  private boolean isAnnouncement(Command command) {
    return write.to().isDeed() && command instanceof Command.Post;
  }

  private static boolean isCheck(Command command) {
    return command instanceof Command.SetProfile set && set.name().equals(InputRules.CHECK_NAME);
  }
}
