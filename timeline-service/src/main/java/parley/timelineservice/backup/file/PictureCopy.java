package parley.timelineservice.backup.file;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import parley.common.FileProblem;
import parley.common.host.PictureFolder;

/**
 * Copies files of pictures between a host and a backup. It never changes the source, and skips
 * files that are intact at the target.
 */
public final class PictureCopy {

  private final PictureFolder from;
  private final PictureFolder to;
  private final Set<String> intact = new HashSet<>();
  private final Map<String, String> damaged = new TreeMap<>();
  private long copied;

  public PictureCopy(PictureFolder from, PictureFolder to) {
    this.from = from;
    this.to = to;
  }

  /** Copies all new files, except damaged ones. */
  public void run() throws IOException {
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      run(from.files(part).keySet());
    }
  }

  /** Copies those of these files that are new or damaged at the target, if the source has them. */
  public void run(Collection<String> names) throws IOException {
    for (String name : names) {
      if (intact.contains(name) || to.verify(name) || copy(name)) {
        intact.add(name);
      }
    }
  }

  private boolean copy(String name) throws IOException {
    Optional<byte[]> file;
    try {
      file = from.peek(name);
    } catch (IOException e) {
      damaged.put(name, FileProblem.words(e));
      return false;
    }
    if (file.isPresent()) {
      to.write(name, file.get());
      copied++;
    } else if (from.length(name) > 0) {
      damaged.put(name, "the file is damaged");
    }
    return file.isPresent();
  }

  /** Returns the source's files that could not be copied, each with the reason. */
  public Map<String, String> damaged() {
    return damaged;
  }

  /** Returns the result of all runs for people. */
  @Override
  public String toString() {
    return to.path() + ": " + LogSummary.count(copied, "new picture");
  }
}
