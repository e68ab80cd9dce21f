package parley.timelineservice.store.faults;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/** Where H2 finds the files of mounted lossy disks; made by H2 itself, through its constructor. */
public final class LossyPath extends FilePathWrapper {

  private static final String SCHEME_PREFIX = LossyDisk.SCHEME + ":";

  @Override
  public String getScheme() {
    return LossyDisk.SCHEME;
  }

  private Path path() {
    return Path.of(getBase().toString());
  }

  private String fileName() {
    return path().getFileName().toString();
  }

  private LossyFile file() {
    LossyDisk disk = LossyDisk.at(path());
    return disk == null ? null : disk.find(fileName());
  }

  @Override
  public boolean exists() {
    return file() != null || isDirectory();
  }

  @Override
  public List<FilePath> newDirectoryStream() {
    return LossyDisk.at(path()).names().stream()
        .map(file -> FilePath.get(SCHEME_PREFIX + path().resolve(file)))
        // H2 changes the list.
        .collect(Collectors.toCollection(ArrayList::new));
  }

  @Override
  public boolean canWrite() {
    return true;
  }

  @Override
  public long size() {
    return file().length();
  }

  @Override
  public void delete() {
    LossyDisk.at(path()).delete(fileName());
  }

  @Override
  public FilePath toRealPath() {
    return this;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    LossyDisk disk = LossyDisk.at(path());
    return mode.equals("r") ? disk.openForReading(fileName()) : disk.open(fileName());
  }
}
