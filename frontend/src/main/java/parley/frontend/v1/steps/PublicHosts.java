package parley.frontend.v1.steps;

import parley.common.host.KeyMode;
import parley.frontend.error.ApiError;
import parley.log.Command;
import parley.proto.v1.ErrorReason;

/**
 * Says what {@link KeyMode#PUBLIC} hosts refuse. Groups, direct messages, tokens and all other
 * private data need a password or single sign-on, so they need no rule of their own.
 */
final class PublicHosts {
  static final ApiError REFUSAL =
      new ApiError(
          ErrorReason.CLUSTER_KEY_REQUIRED,
          "these hosts have no cluster key, so everything in them is public: they accept no"
              + " password or invitation, and cannot be closed. An operator must "
              + KeyMode.MISSING_STEP);

  private PublicHosts() {}

  /** Tells whether a command would protect an account, promise that, or restrict the community. */
  static boolean refuse(Command command) {
    return command instanceof Command.CreateUser create && !create.password().isEmpty()
        || command instanceof Command.SetPassword set && !set.password().isEmpty()
        || command instanceof Command.AddLinks
        || command instanceof Command.SetCommunity change && change.settings().isRestricted();
  }
}
