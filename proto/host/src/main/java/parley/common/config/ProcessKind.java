package parley.common.config;

/** The three processes of every host. */
public enum ProcessKind {
  /** Runs the ZooKeeper peer, and supervises the other two. */
  COORDINATOR("coordinator"),

  /** Holds one replica of the timeline. */
  TIMELINE_SERVICE("timeline-service"),

  /** Serves the clients. */
  FRONTEND("frontend");

  private final String label;

  ProcessKind(String label) {
    this.label = label;
  }

  /** Returns the name in logs, messages, file names and znodes. */
  public String label() {
    return label;
  }
}
