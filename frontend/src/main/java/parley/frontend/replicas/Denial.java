package parley.frontend.replicas;

import java.util.Optional;
import parley.proto.store.PostRules;

/** Why a frontend refuses a post or an edit that the log would accept. */
public sealed interface Denial extends Verdict {
  /** The text names a group, and the post is not in it. */
  record GroupNamed(String group) implements Denial {}

  /** A rule of the answered or the quoted post. */
  enum Rule implements Denial {
    THREAD_CLOSED,
    REPLIES_LIMITED,
    QUOTES_LIMITED
  }

  /** Judges a reply or an edit by the rules of its thread. */
  static Optional<Denial> inThread(PostRules rules) {
    return rules.getReplyDenied()
        ? Optional.of(rules.getClosedBy().isEmpty() ? Rule.REPLIES_LIMITED : Rule.THREAD_CLOSED)
        : Optional.empty();
  }

  /** Judges a quote by the rules of the quoted post. */
  static Optional<Denial> ofQuote(PostRules rules) {
    return rules.getQuoteDenied() ? Optional.of(Rule.QUOTES_LIMITED) : Optional.empty();
  }
}
