package parley.frontend.call;

import com.google.common.collect.Lists;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.CommandProducer;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.PostReferences;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.NeededFormat;
import parley.log.Precondition;
import parley.log.SentBy;
import parley.proto.v1.ErrorReason;

/**
 * Sends each {@link Write} of this frontend to the log. Owned by the loop.
 *
 * @param logFormat the newest format that commands may have
 * @param host this host's id
 * @param ownNamesOnly see {@link AccessControl#ownNamesOnly()}
 */
public record CommandWriter(
    CommandProducer producer,
    PostReferences references,
    IntSupplier logFormat,
    int host,
    BooleanSupplier ownNamesOnly) {
  /** The error for a request that needs a newer log format. */
  public static final Status UPGRADE_PENDING =
      new ApiError(
              ErrorReason.UPGRADE_PENDING,
              "not all hosts run this release yet, and this request needs it: try again after the"
                  + " upgrade")
          .status();

  /**
   * Sends a write that names its sender. Returns its lane, to which a stream adds further commands.
   *
   * @param owner fails if the listener throws
   * @param listener takes the results in the order of the commands
   */
  public CommandLane send(Write write, Requester owner, Consumer<CommandResult> listener) {
    OutcomeListener results =
        (command, verdict, index) -> {
          Principal caller = owner instanceof PendingCall call ? call.caller() : principal(write);
          listener.accept(new CommandResult(caller, write.to(), command, verdict, index));
        };
    CommandLane lane = producer.commands(references.of(origin(write)), sender(write), results);
    if (write.expected().hasTogether()) {
      lane.ownedBy(owner).addTransaction(write.commands());
    } else {
      write.commands().forEach(lane.ownedBy(owner)::add);
    }
    return lane;
  }

  /** Returns whether the log has this format. Only a rule that no field shows needs to ask. */
  public boolean hasFormat(int format) {
    return logFormat.getAsInt() >= format;
  }

  /** Returns whether the log's format has this command. If not, it is refused. */
  public boolean isKnown(Command command) {
    return hasFormat(EntryCodec.FORMAT) || hasFormat(NeededFormat.of(command));
  }

  /**
   * Throws {@link ApiError} if a command needs a newer log format, or if one of a {@linkplain
   * Write#sizedBy sized} write exceeds {@code batch.bytes.max}.
   */
  public void check(Write write) {
    boolean isTransaction = write.expected().hasTogether();
    if (!write.commands().stream().allMatch(this::isKnown)
        || isTransaction && !hasFormat(EntryCodec.TRANSACTION_FORMAT)) {
      throw ApiError.of(UPGRADE_PENDING);
    }
    if (write.sizeField().isEmpty()) {
      return;
    }
    CommandSender sender = sender(write.underRule(Integer.MAX_VALUE));
    for (List<? extends Command> some :
        Lists.partition(write.commands(), isTransaction ? write.commands().size() : 1)) {
      int excess = producer.excessBytes(sender.deed(some.get(0)), write.to().group(), some);
      if (excess > 0) {
        throw new InvalidInput(
            write.sizeField(),
            ErrorReason.REQUEST_TOO_LARGE,
            "the request is %d bytes too large for this cluster: send less in '%s', or ask an operator to raise batch.bytes.max"
                .formatted(excess, write.sizeField()));
      }
    }
  }

  /** Returns a user for whom the log accepts this write only if the user has no password. */
  public Optional<String> unprovenUser(Write write) {
    CommandSender sender = sender(write);
    return write.commands().stream()
        .filter(command -> SentBy.ACTING_USER.maySend(command) && sender.lacksProof(command))
        .map(Command::user)
        .findFirst();
  }

  private CommandSender sender(Write write) {
    Write.Sender sender = write.sender().orElseThrow();
    String name = sender instanceof Write.Host named ? named.name() : Deed.host(host);
    boolean isKnown = hasFormat(EntryCodec.FORMAT) || hasFormat(NeededFormat.of(write.expected()));
    Write sent =
        isKnown || write.expected().hasTogether() ? write : write.expecting(Precondition.ANY_STATE);
    return new CommandSender(ownNamesOnly, this::isKnown, principal(write), name, sent);
  }

  private static PostReferences.Origin origin(Write write) {
    Principal by = principal(write);
    return new PostReferences.Origin(
        write.clientHost(),
        write.to().group(),
        user -> by.readsGroups() && by.proves(user),
        !by.rights().isForOneGroup());
  }

  private static Principal principal(Write write) {
    Write.Sender sender = write.sender().orElseThrow();
    if (sender instanceof Write.User user) {
      return user.principal();
    }
    return sender instanceof Write.Host ? Principal.OPERATOR : Principal.ANYBODY;
  }
}
