package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A failure at a destination. The message may name that place, so only the advice is public. */
final class DestinationFailure extends IOException {
  private static final long serialVersionUID = 1;

  /**
   * The first that matches counts, because restic also reports a repository that it cannot read as
   * missing or damaged. Older versions of restic have no exit statuses for these.
   */
  enum Reason {
    LOCKED(
        11,
        "repository is already locked",
        "the repository is locked; the lock ends 30 minutes after its process, or with restic"
            + " unlock --remove-all"),
    DAMAGED_LOCK(
        0,
        "invalid lock file|unable to create lock.*verification failed",
        "a lock file is damaged there, and the host cannot delete it; see \"Damage\" in"
            + " backups.md"),
    PASSWORD(
        12,
        "wrong password",
        "the repository's password is wrong; set RESTIC_PASSWORD, and run parley destination"
            + " PLACE"),
    REFUSED(
        0,
        "permission denied \\(|access ?denied|unauthorized|forbidden|signature|access key id",
        "the server refuses the credentials; add backup.ssh-key.pub there, or set new ones with"
            + " parley destination PLACE"),
    HOST_KEY(
        0,
        "host key verification failed",
        "the server's SSH key has changed; if that is expected, delete backup.known-hosts in the"
            + " data folder"),
    PERMISSION(
        0,
        "permission denied|AccessDeniedException",
        "the host's user may not use some files there, for example after restic ran as root; give"
            + " them to that user with chown -R"),
    FULL(0, "no space left|quota exceeded|insufficient storage", "a disk is full; free some space"),
    CERTIFICATE(
        0,
        "x509:",
        "the server's certificate is not trusted; renew it, or set RESTIC_CACERT and run parley"
            + " destination PLACE"),
    UNREACHABLE(
        0,
        "connection (refused|reset|closed|lost)|no such host|could not resolve|no route to"
            + "|is unreachable|timed out|timeout",
        "the server does not answer; check it and the network"),
    MISSING(
        10,
        "unable to open config file|is not mounted",
        "the destination is missing; check that its disk is mounted, and that its name is right"),
    DAMAGED(
        0,
        "invalid data returned|verification failed|contains errors|not found in|could be damaged"
            + "|missing from the|integrity check failed|index.* (missing|not complete)"
            + "|<(data|snapshot)/.*(no such file|not exist)|input/output error|unknown blob"
            + "|nonce is invalid|Load\\(<data/.*(SSH_FX_FAILURE|too short|ReadFull: .*EOF)",
        "files are damaged or missing there; see \"Damage\" in backups.md"),
    APPEND_ONLY(
        0,
        "(?!)",
        "the destination does not delete old copies, so deleted content stays longer than members"
            + " are told; allow deletions there, or run restic forget and restic prune yourself"),
    UNKNOWN(0, "", "see the timeline service's log");

    private final int status;
    private final String pattern;
    final String advice;

    Reason(int status, String pattern, String advice) {
      this.status = status;
      this.pattern = pattern;
      this.advice = advice;
    }

    static Reason of(int status, String output) {
      return Stream.of(values())
          .filter(reason ->
              status != 0 && status == reason.status
                  || Pattern.compile("(?i)" + reason.pattern).matcher(output).find())
          .findFirst()
          .orElseThrow();
    }

    static Reason of(Exception e) {
      return e instanceof DestinationFailure failure ? failure.reason : of(0, e.toString());
    }
  }

  final Reason reason;

  /** The damaged files, as globs relative to the destination or the copy. */
  final List<String> files;

  DestinationFailure(String what, Reason reason, List<String> files) {
    super(reason == Reason.UNKNOWN ? what : "%s (%s)".formatted(reason.advice, what));
    this.reason = reason;
    this.files = files;
  }
}
