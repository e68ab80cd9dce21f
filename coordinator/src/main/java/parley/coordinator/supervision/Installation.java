package parley.coordinator.supervision;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import parley.common.config.ProcessKind;

/**
 * The programs from which processes are started: a Parley home, and the JVM that runs this process.
 *
 * @param home the folder with {@code scripts/}
 * @param java the JVM's executable
 * @param classPath the class path of the services
 * @param mainClass the main class of each process
 * @param fixedFlags the flags of all services, besides their memory flags
 * @param classArchive makes their start faster; exists if the class path is made of jars
 */
record Installation(
    Path home,
    Path java,
    String classPath,
    Function<ProcessKind, String> mainClass,
    List<String> fixedFlags,
    Optional<ClassArchive> classArchive) {
  private static final String HOME_PROPERTY = "parley.home";

  /**
   * Returns the installation from which this process was started.
   *
   * @throws StartFailure if it was started by hand, without a home
   */
  static Installation ofThisProcess() throws StartFailure {
    String home = System.getProperty(HOME_PROPERTY);
    if (home == null) {
      throw new StartFailure(
          StartFailure.MISUSED,
          "-D%s=DIR is missing; start with scripts/start_zk_and_services.sh."
              .formatted(HOME_PROPERTY));
    }
    return of(Path.of(home));
  }

  /**
   * Returns the installation in a home: an unpacked distribution, or a checkout that {@code make}
   * has built.
   */
  static Installation of(Path home) {
    Path unpacked = home.resolve("lib");
    Path built = home.resolve("target").resolve("parley").resolve("lib");
    Path jars = Files.isDirectory(unpacked) ? unpacked : built;
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    return new Installation(
        home,
        java,
        jars + "/*",
        JvmArguments::mainClass,
        Stream.of("all", "service")
            .map(name -> "@" + home.resolve("scripts/jvm").resolve(name + ".options"))
            .toList(),
        Optional.of(new ClassArchive(jars.resolveSibling("cache"), java, jars)));
  }

  /**
   * Returns the flags for a service that starts now, besides its memory flags.
   *
   * @param classList where it lists the classes that it loads, while there is no archive of them
   */
  List<String> jvmFlags(Path classList) {
    List<String> flags = new ArrayList<>(fixedFlags);
    // The JDK's program jspawnhelper refuses to work for a JVM of another version. So after an
    // update of Java, the running processes could no longer restart any other. FORK does without
    // it, but copies the tables of a large heap, which takes 0.1 s.
    flags.add("-Djdk.lang.Process.launchMechanism=FORK");
    classArchive.ifPresent(archive -> flags.addAll(archive.flags(classList)));
    return flags;
  }

  Path commandScript() {
    return home.resolve("scripts").resolve("parley");
  }

  Path processScript() {
    return home.resolve("scripts").resolve("process.sh");
  }

  String homeArgument() {
    return "-D" + HOME_PROPERTY + "=" + home;
  }
}
