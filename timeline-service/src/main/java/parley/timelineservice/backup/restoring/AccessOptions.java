package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.io.PrintWriter;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.host.KeyMode;
import parley.common.host.Restriction;
import parley.coordinator.supervision.HostArguments;
import parley.log.CommunitySettings.Joiners;
import picocli.CommandLine.Option;

/**
 * Lets the operator of {@code parley restore} and {@code recover} say who has access afterwards.
 */
final class AccessOptions {
  private enum Readers {
    MEMBERS
  }

  private enum LimitedJoiners {
    APPROVED,
    INVITED
  }

  @Option(
      names = "--keep-sign-ins",
      description =
          "Keeps all sign-ins, tokens and webhooks of the restored state, even those that were"
              + " ended later.")
  private boolean keepsSignIns;

  @Option(
      names = "--end-sign-ins",
      description =
          "Ends them even in the newest state of a continuous copy. Overrides --keep-sign-ins.")
  private boolean endsSignIns;

  @Option(
      names = "--readers",
      paramLabel = "members",
      description = "Closes the community before it serves, if the restored state is open.")
  private Readers readers;

  @Option(
      names = "--joiners",
      paramLabel = "WHO",
      description = "Limits joining likewise: approved, or invited.")
  private LimitedJoiners joiners;

  /**
   * Combines the options with what a host remembers.
   *
   * @param isNewest whether the sign-ins stay without an option
   */
  RestoredAccess on(HostArguments host, boolean isNewest) throws IOException, ConfigException {
    RestoredAccess access =
        with(Restriction.read(ClosedMarker.of(host.conf(), host.hostId())), isNewest);
    if (!access.restriction().equals(Restriction.NONE)
        && KeyMode.of(ClusterConfig.load(host.conf())) == KeyMode.PUBLIC) {
      throw new IOException(KeyMode.refusal("nothing was restored: the community would be closed"));
    }
    return access;
  }

  RestoredAccess with(Restriction known, boolean isNewest) {
    Restriction given =
        new Restriction(
            readers != null, joiners == null ? Joiners.ANYBODY : Joiners.valueOf(joiners.name()));
    return new RestoredAccess(!endsSignIns && (keepsSignIns || isNewest), known.and(given));
  }

  /** Tells the operator who has access now, and what a restore cannot keep. */
  static void report(RestoredAccess access, PrintWriter out) {
    if (!access.restriction().equals(Restriction.NONE)) {
      out.printf(
          "The saved state was more open. The community stays restricted, as with: parley community"
              + " %s%nEverybody who had signed up by then is a member again. To decide who stays,"
              + " run: parley community --review-members%n",
          access.restriction().options());
    }
    out.println(
        access.keepsSignIns()
            ? "Sign-ins, tokens and webhooks are kept, even those that were ended later."
            : "All sign-ins, tokens and webhooks have ended. To keep them instead, restore again"
                + " with --keep-sign-ins.");
    out.println(
        "Later changes of passwords, second factors and roles are undone, and so are later"
            + " suspensions and deletions. Administrators find what to repeat under Community.");
  }
}
