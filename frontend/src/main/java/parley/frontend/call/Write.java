package parley.frontend.call;

import java.util.List;
import java.util.Optional;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.Precondition;
import parley.proto.store.Expected;

/**
 * Says what is written to the log, by whom, where, and on which condition. {@link
 * Steps#submit(Write)} sends it. Immutable.
 *
 * @param commands they keep their order
 * @param sender empty for the caller of a request, or the host in background work
 */
public record Write(
    List<? extends Command> commands,
    Optional<Sender> sender,
    Destination to,
    int rule,
    long defaults,
    Expected expected,
    String clientHost,
    String sizeField,
    boolean isPost) {
  /** Whose rights a write has. */
  public sealed interface Sender {}

  /** A user or an operator. The audit log lists what they do for others. */
  public record User(Principal principal) implements Sender {}

  /** An operator's rights, under this {@linkplain Deed#isHost name} in the audit log. */
  public record Host(String name) implements Sender {}

  /** No rights and no entry in the audit log: the frontend has checked what is necessary. */
  public record Frontend() implements Sender {}

  public static Write of(Command... commands) {
    return of(List.of(commands));
  }

  public static Write of(List<? extends Command> commands) {
    return new Write(
        commands,
        Optional.empty(),
        Destination.COMMUNITY,
        0,
        Precondition.ANY_DEFAULTS,
        Precondition.ANY_STATE,
        "",
        "",
        false);
  }

  public Write by(Principal principal) {
    return orBy(new User(principal));
  }

  public Write byHost(String name) {
    return orBy(new Host(name));
  }

  public Write byFrontend() {
    return orBy(new Frontend());
  }

  /** The first sender counts, so a call or a job can add its own as the default. */
  private Write orBy(Sender other) {
    Optional<Sender> first = Optional.of(sender.orElse(other));
    return new Write(commands, first, to, rule, defaults, expected, clientHost, sizeField, isPost);
  }

  public Write to(Destination where) {
    return new Write(
        commands, sender, where, rule, defaults, expected, clientHost, sizeField, isPost);
  }

  /** Acts in a group as one of its members. */
  public Write in(GroupRef group) {
    return to(new Destination(group, false));
  }

  /** Acts for others: see {@link Destination#isDeed}. */
  public Write moderating(GroupRef group) {
    return to(new Destination(group, true));
  }

  /** Names the community's rule that is an administrator's reason; 0 for none. */
  public Write underRule(int number) {
    return new Write(
        commands, sender, to, number, defaults, expected, clientHost, sizeField, isPost);
  }

  /** Makes the result a conflict if the author has newer {@link Precondition#defaults}. */
  public Write ifDefaultsAt(long index) {
    return new Write(commands, sender, to, rule, index, expected, clientHost, sizeField, isPost);
  }

  /**
   * Makes the result a conflict unless the state is still as the caller has read it. Until the log
   * has the format for this, it is left out, and only the caller's own comparison protects it.
   */
  public Write expecting(Expected state) {
    return new Write(commands, sender, to, rule, defaults, state, clientHost, sizeField, isPost);
  }

  /**
   * Lets the commands take effect together or not at all, in place of any {@linkplain #expecting
   * expected state}. Until the log has the format for this, the write is refused.
   */
  public Write together() {
    return expecting(Expected.newBuilder().setTogether(commands.size()).build());
  }

  /** Names the host by which the client reaches this one. Apps write it after mentioned names. */
  public Write via(String host) {
    return new Write(commands, sender, to, rule, defaults, expected, host, sizeField, isPost);
  }

  /** Checks commands whose size no setting bounds. The error names this field of the request. */
  public Write sizedBy(String field) {
    return new Write(commands, sender, to, rule, defaults, expected, clientHost, field, isPost);
  }

  /** Counts a unary call's command as a post in its author's rate limit. */
  public Write asPost() {
    return new Write(commands, sender, to, rule, defaults, expected, clientHost, sizeField, true);
  }
}
