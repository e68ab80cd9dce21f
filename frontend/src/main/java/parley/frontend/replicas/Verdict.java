package parley.frontend.replicas;

import parley.log.Outcome;

/** What has become of a command: an outcome of the log, or a frontend's {@link Denial}. */
public sealed interface Verdict permits Verdict.Decided, Denial {
  /** The outcome that the log has given, or that the frontend has predicted without sending. */
  record Decided(Outcome outcome) implements Verdict {}
}
