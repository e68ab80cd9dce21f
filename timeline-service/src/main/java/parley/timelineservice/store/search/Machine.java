package parley.timelineservice.store.search;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the indexer needs to know about the host's resources. Thread-safe. */
public interface Machine {
  /** The machine of this process. */
  Machine LOCAL =
      new Machine() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public long freeBytes(Path folder) throws IOException {
          return Files.getFileStore(folder).getUsableSpace();
        }

        @Override
        public double idleProcessors() {
          OperatingSystemMXBean system =
              ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
          return (1 - system.getCpuLoad()) * system.getAvailableProcessors();
        }
      };

  /** Returns monotonic time. */
  long nanoTime();

  /** Returns the usable space on the disk of an existing folder. */
  long freeBytes(Path folder) throws IOException;

  /** Returns how many processors were unused on average since the previous call. */
  double idleProcessors();

  /** Returns the size of an index that the machine can purge in ten minutes, even under load. */
  default long purgeableBytes() {
    return 1_000_000_000;
  }
}
