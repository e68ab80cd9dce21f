package parley.timelineservice.store.h2;

import java.io.IOException;
import java.nio.channels.FileChannel;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * Puts {@link H2ChecksumFile} between H2 and the files that it opens as {@code checked:PATH}. H2
 * calls the constructor itself.
 */
public final class H2ChecksumPath extends FilePathWrapper {

  /** Stands before a path in the database's URL. */
  public static final String PREFIX = "checked:";

  static {
    FilePath.register(new H2ChecksumPath());
  }

  /** Makes the prefix known to H2. */
  public static void register() {
    // Loading this class has registered the path.
  }

  @Override
  public String getScheme() {
    return PREFIX.substring(0, PREFIX.length() - 1);
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    return new H2ChecksumFile(getBase().open(mode));
  }
}
