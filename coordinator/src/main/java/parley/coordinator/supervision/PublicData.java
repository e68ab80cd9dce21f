package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.HostFolder;
import parley.common.host.KeyMode;

/**
 * Keeps {@link KeyMode#PUBLIC} hosts from serving private data, which an older release, a restore
 * or a removed key can leave them with.
 *
 * <p>The timeline service refuses such data when it has loaded it. The start script must refuse
 * before anything changes, so it inspects a copy. A marker spares it this for data that has been
 * served without a key since it was last checked.
 */
public final class PublicData {
  private PublicData() {}

  /** Tells whether a host has data that may be private. */
  public static boolean needsInspection(HostFolder host) {
    return !host.lacksDatabase() && Files.notExists(marker(host));
  }

  /**
   * Decides whether a timeline service may serve the data that it has loaded.
   *
   * @throws StartFailure if it must not
   */
  public static void admit(HostFolder host, KeyMode mode, boolean needsKey)
      throws IOException, StartFailure {
    if (mode != KeyMode.PUBLIC || needsKey) {
      Files.deleteIfExists(marker(host));
    }
    if (mode != KeyMode.PUBLIC) {
      return;
    } else if (needsKey) {
      throw refusal(host);
    }
    try {
      Files.write(marker(host), new byte[0]);
    } catch (IOException e) {
      // A host must start even if its disk is full.
      LoggerFactory.getLogger(PublicData.class)
          .warn("The next start inspects the data again: {}", FileProblem.words(e));
    }
  }

  /** Returns the failure for a host whose data needs the key. */
  public static StartFailure refusal(HostFolder host) {
    return new StartFailure(
        StartFailure.FAILED,
        KeyMode.refusal(host.path() + " has passwords, single sign-on or a closed community")
            + ".");
  }

  private static Path marker(HostFolder host) {
    return host.timeline().resolve("public");
  }
}
