package parley.coordinator.supervision;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halves the processor time of a process until it serves. An archive holds its classes as the JVM
 * has them in memory, loaded and verified (class data sharing, JEP 310).
 *
 * <p>A process that starts without an archive records which classes it loads. From these records an
 * archive is made in the background, once for a JVM and a set of jars. Its name is derived from
 * both, so a file of this name is complete and fits. {@code scripts/home.sh} derives the same name.
 * All hosts of an installation share the archive. Any process may call this class.
 */
final class ClassArchive {
  private static final Logger log = LoggerFactory.getLogger(ClassArchive.class);
  private static final String ENDING = ".jsa";

  /** Ends the name of the output of a JVM that could make no archive. */
  private static final String FAILED = ".failed";

  /** With less free space any JVM fails, and this says nothing about the next attempt. */
  private static final long ROOM_MIN = 256 << 20;

  /** How many older archives to keep, for people who use two JVMs in turn. */
  private static final int OTHERS_KEPT = 1;

  /**
   * A library with classes older than Java 6. If a lambda in the list names one of them, the JVM
   * archives none.
   */
  private static final String OLD_LIBRARY = "picocli/";

  private final Path folder;
  private final Path java;
  private final Path jars;

  /**
   * @param folder where archives are kept
   * @param java the executable of the JVM that runs this process
   * @param jars the folder whose jars are the processes' class path
   */
  ClassArchive(Path folder, Path java, Path jars) {
    this.folder = folder;
    this.java = java;
    this.jars = jars;
  }

  /** Returns the archive of commands, which load other classes than services. */
  ClassArchive ofCommands() {
    return new ClassArchive(folder.resolve("commands"), java, jars);
  }

  /**
   * Returns the flags with which a JVM uses the archive. As long as no archive fits, the JVM
   * records its classes instead.
   *
   * @param classList where it records them
   */
  List<String> flags(Path classList) {
    try {
      Path file = file(ENDING);
      return List.of(
          Files.exists(file)
              ? "-XX:SharedArchiveFile=" + file
              : "-XX:DumpLoadedClassList=" + classList);
    } catch (IOException e) {
      return List.of(); // The jars are being replaced.
    }
  }

  /**
   * Returns whether the archive is missing and can be made. After a failed attempt it cannot, since
   * the JVM would fail again.
   */
  boolean isMissing() throws IOException {
    return !Files.exists(file(ENDING))
        && !Files.exists(file(FAILED))
        && (folder.toFile().mkdirs() || Files.isWritable(folder));
  }

  /**
   * Makes the archive if it is missing, and deletes older ones. It stays missing if another process
   * is making it, or if the helper does not run to its end.
   *
   * @param recorded the files with the recorded classes, which are deleted once the archive exists
   * @throws IOException with the reason in one line, if it cannot be made
   */
  void make(List<Path> recorded, HelperProcess helper) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    try (FileChannel channel =
            FileChannel.open(
                folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock == null || !isMissing()) {
        return;
      }
      deleteOldFiles();
      if (dump(recorded, helper)) {
        for (Path list : recorded) {
          Files.deleteIfExists(list); // A process that still writes it does so for nobody.
        }
      }
    }
  }

  private void deleteOldFiles() throws IOException {
    List<File> archives = new ArrayList<>();
    for (File file : folder.toFile().listFiles()) {
      if (file.getName().endsWith(ENDING)) {
        archives.add(file);
      } else if (file.getName().endsWith(FAILED)) {
        Files.delete(file.toPath());
      }
    }
    archives.sort(Comparator.comparingLong(File::lastModified).reversed());
    for (File old : archives.subList(Math.min(OTHERS_KEPT, archives.size()), archives.size())) {
      Files.delete(old.toPath());
    }
  }

  /** Returns false if the helper did not run to its end. */
  private boolean dump(List<Path> recorded, HelperProcess helper)
      throws IOException, InterruptedException {
    Path list = folder.resolve("classes");
    Path unfinished = folder.resolve("unfinished");
    Path output = folder.resolve("output");
    Path archive = file(ENDING); // The jars may be replaced while the JVM works.
    Files.deleteIfExists(unfinished);
    Files.write(list, union(recorded));
    ProcessBuilder dump =
        new ProcessBuilder(
                java.toString(),
                "-Xshare:dump",
                "-XX:+UseSerialGC",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + unfinished,
                "-cp",
                jars + "/*")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    HelperProcess.Outcome outcome = helper.run(dump);
    Files.delete(list);
    if (outcome == HelperProcess.Outcome.SUCCEEDED && Files.exists(unfinished)) {
      Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
      Files.delete(output);
      log.info("Made the class archive {}.", archive);
      return true;
    }
    Files.deleteIfExists(unfinished);
    if (!outcome.isConclusive()) {
      return false;
    }
    if (folder.toFile().getUsableSpace() >= ROOM_MIN) {
      output = Files.move(output, file(FAILED), StandardCopyOption.REPLACE_EXISTING);
    }
    throw new IOException("java -Xshare:dump failed, see " + output);
  }

  /**
   * Joins the lists. The JVM's own list comes first, since it knows best which classes all programs
   * need.
   */
  private Set<String> union(List<Path> recorded) throws IOException {
    List<Path> lists = new ArrayList<>(recorded);
    Path ofTheJvm = java.getParent().resolveSibling("lib").resolve("classlist");
    if (Files.exists(ofTheJvm)) {
      lists.add(0, ofTheJvm);
    }
    Set<String> classes = new LinkedHashSet<>();
    Set<String> lambdas = new LinkedHashSet<>();
    for (Path list : lists) {
      String text = Files.readString(list);
      // The process may be writing its last line now.
      for (String line : text.substring(0, text.lastIndexOf('\n') + 1).split("\n")) {
        if (!line.startsWith("@")) {
          classes.add(line.split(" ", 2)[0]); // without numbers, which belong to one process
        } else if (!line.contains(OLD_LIBRARY)) {
          lambdas.add(line);
        }
      }
    }
    classes.addAll(lambdas);
    return classes;
  }

  /**
   * Returns the name of the archive. It depends on all that the JVM itself compares: path, size and
   * time of the JVM and the jars.
   */
  Path file(String ending) throws IOException {
    StringBuilder contents = new StringBuilder(described(java));
    try (Stream<Path> files = Files.list(jars)) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
        contents.append(described(jar));
      }
    } catch (NoSuchFileException e) {
      throw new IOException(e.getMessage() + " has been removed meanwhile", e);
    }
    return folder.resolve(md5(contents.toString()) + ending);
  }

  /** Describes a file as {@code stat --format '%n %s %Y'} does. */
  private static String described(Path file) throws IOException {
    long modified = Files.getLastModifiedTime(file).to(TimeUnit.SECONDS);
    return "%s %d %d\n".formatted(file, Files.size(file), modified);
  }

  private static String md5(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has MD5", e);
    }
  }
}
