package parley.common.host;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The kinds of storage that are lost with this machine, and so are no place for a copy. */
public enum OwnStorage {
  DISK("on this machine's own disk"),
  MEMORY("in this machine's memory");

  private static final Set<String> MEMORY_TYPES =
      Set.of("tmpfs", "ramfs", "devtmpfs", "hugetlbfs", "rootfs");

  private final String where;

  OwnStorage(String where) {
    this.where = where;
  }

  /** Returns the kind that holds an existing path; empty for any other disk, or a network share. */
  public static Optional<OwnStorage> of(Path path, Path data) throws IOException {
    if (List.of(device(data), device(Path.of("/"))).contains(device(path))) {
      return Optional.of(DISK);
    }
    FileStore store = Files.getFileStore(path);
    return MEMORY_TYPES.contains(store.type()) || store.name().matches("/dev/z?ram\\d+")
        ? Optional.of(MEMORY)
        : Optional.empty();
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  /** Completes the sentence "The folder is". */
  public String where() {
    return where;
  }
}
