package parley.frontend.v1.retention;

import java.util.List;
import parley.frontend.call.CommandResult;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Steps;
import parley.frontend.call.Write;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.proto.store.HistoryReply;

/**
 * Erases groups and accounts in bounded steps. Each step reads what is left from the log, so any
 * host can continue after a failure, and several may work at once.
 */
public final class Erasure {
  public static final int POSTS_PER_STEP = 500;

  private Erasure() {}

  /** Takes the next step of a deletion that was found due. Returns false if it needs another. */
  static boolean ofDue(Steps steps, Entry deletion) {
    String user = deletion.command().user();
    Command erase = new Command.SetDeletion(user, Command.SetDeletion.Step.ERASE);
    if (!isFinal(steps.submit(Write.of(erase).byFrontend().in(deletion.group())))) {
      return true;
    }
    if (!deletion.group().isNone()) {
      return ofGroup(steps, deletion.group());
    }
    steps
        .submit(
            Write.of(new Command.RemoveUser(user))
                .byHost(Deed.DELETION)
                .underRule(deletion.deed().rule()))
        .check(Outcome.USER_REMOVED);
    return true;
  }

  /** Returns whether this or an earlier ERASE has taken effect. */
  static boolean isFinal(CommandResult erase) {
    return erase.is(Outcome.DONE, Outcome.ALREADY_FOLLOWING);
  }

  /** Erases some posts of a group whose deletion is final. Returns whether the group is gone. */
  public static boolean ofGroup(Steps steps, GroupRef group) {
    submit(steps, group, nextRemovals(steps, group));
    if (!nextRemovals(steps, group).isEmpty()) {
      return false;
    }
    long settings =
        steps.ask(Queries.groupsEver(List.of(group.name()))).get(0).reply().getSettingsIndex();
    submit(steps, group, List.of(new Command.SetGroup("", "", "", true, true, true, settings)));
    return true;
  }

  private static void submit(Steps steps, GroupRef group, List<Command> commands) {
    steps
        .submitAll(Write.of(commands).byHost(Deed.DELETION).moderating(group))
        .forEach(result ->
            result.check(Outcome.NO_SUCH_POST, Outcome.INVALID_USER, Outcome.NO_SUCH_GROUP));
  }

  /**
   * Returns the commands that delete a group's newest posts. Reads as the host, because no block
   * may keep a post from being erased.
   */
  public static List<Command> nextRemovals(Steps steps, GroupRef group) {
    steps.sync();
    FrontendServices services = steps.services();

    long upTo = steps.<Long>step((job, then) -> then.accept(services.timeline().appliedIndex()));
    while (upTo > 0) {
      HistoryReply found =
          steps.ask(Reader.HOST.withGroups(), Queries.newestPosts("", group, upTo, POSTS_PER_STEP));
      if (found.getPostsCount() > 0) {
        return LoggedPost.all(found).stream()
            .<Command>map(it -> Command.RemovePost.of(it.post(), it.index(), false))
            .toList();
      }
      upTo = found.getGoOnAt();
    }
    return List.of();
  }
}
