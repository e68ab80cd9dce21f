package parley.client.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The owner of the data folder, for whom a command that runs as root creates files and processes.
 */
public record HostUser(Path data) {
  /** Returns whether this process runs as root. */
  public static boolean isRoot() throws IOException {
    return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
  }

  /**
   * Returns the words before a program that runs as this user, and dies with the calling thread.
   */
  public List<String> commandPrefix() throws IOException {
    List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig=KILL"));
    if (isRoot() && !id().equals(0)) {
      // A shared folder may be writable through a group. A user without a name has none.
      boolean hasName = !Files.getOwner(data).getName().equals(id().toString());
      command.addAll(
          List.of(
              "--reuid=" + id(),
              "--regid=" + Files.getAttribute(data, "unix:gid"),
              hasName ? "--init-groups" : "--clear-groups"));
    }
    return command;
  }

  Object id() throws IOException {
    return Files.getAttribute(data, "unix:uid");
  }

  Path own(Path file) throws IOException {
    return Files.setAttribute(file, "unix:uid", id(), LinkOption.NOFOLLOW_LINKS);
  }
}
