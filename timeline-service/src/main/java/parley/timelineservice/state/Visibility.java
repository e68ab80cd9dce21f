package parley.timelineservice.state;

import parley.log.Command;

/**
 * Decides what one user sees. Each answer with posts or users asks this rule, so that no other
 * place decides who may read. All posts are public so far: only the viewer's own mutes hide some.
 *
 * <p>Some answers pass the rule by, because the log itself is their subject: the tail of the
 * timeline for frontends, copies of slots, and SQL.
 */
public final class Visibility {
  private final SocialGraph graph;
  private final Mutes mutes;
  private final long nowMs;

  private Visibility(SocialGraph graph, Mutes mutes, long nowMs) {
    this.graph = graph;
    this.mutes = mutes;
    this.nowMs = nowMs;
  }

  /**
   * Returns the rule for a viewer, as of now.
   *
   * @param viewer empty for nobody, who has muted nobody
   * @param nowMs the cluster's time since 1970, which decides whether a mute has ended; 0 if
   *     unknown, so that none has
   */
  public static Visibility of(SocialGraph graph, String viewer, long nowMs) {
    return new Visibility(graph, graph.mutes(graph.id(viewer)), nowMs);
  }

  /** Returns whether the viewer sees everything. */
  public boolean isWhole() {
    return mutes.ids().length == 0;
  }

  /** Returns whether the viewer sees what this user does. */
  public boolean shows(int user) {
    return !mutes.include(user, nowMs);
  }

  /** Returns whether the viewer sees what this user, or a removed one, has done. */
  public boolean shows(String user) {
    return isWhole() || shows(graph.idEver(user));
  }

  /** Returns whether the viewer sees a command: the acting user decides. */
  public boolean shows(Command command) {
    return shows(command.users().get(0));
  }

  /** Returns when the viewer sees this user again, in milliseconds since 1970; 0 for never. */
  public long hiddenUntilMs(int user) {
    return shows(user) ? 0 : mutes.end(user);
  }
}
