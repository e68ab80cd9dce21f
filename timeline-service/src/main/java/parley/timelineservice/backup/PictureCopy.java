package parley.timelineservice.backup;

import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import parley.common.PictureFolder;

/**
 * Copies files of pictures between a host and a backup. It copies only new ones, since files never
 * change.
 */
final class PictureCopy {

  private final PictureFolder from;
  private final PictureFolder to;
  private long copied;

  PictureCopy(PictureFolder from, PictureFolder to) {
    this.from = from;
    this.to = to;
  }

  /** Copies all new files, except damaged ones. */
  void run() throws IOException {
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      run(from.files(part).keySet());
    }
  }

  /** Copies those of these files that are new, except missing and damaged ones. */
  void run(Collection<String> names) throws IOException {
    for (String name : names) {
      Optional<byte[]> file = to.length(name) > 0 ? Optional.empty() : from.read(name);
      if (file.isPresent()) {
        to.write(name, file.get());
        copied++;
      }
    }
  }

  /** Returns the result of all runs for people. */
  @Override
  public String toString() {
    return to.path() + ": " + LogSummary.count(copied, "new picture");
  }
}
