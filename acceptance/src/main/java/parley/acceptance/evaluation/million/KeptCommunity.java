package parley.acceptance.evaluation.million;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.evaluation.million.generator.Manifest;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.Workspace;
import parley.common.config.HostFolder;

/**
 * The generated data of a community, which no run changes.
 *
 * @param build the Parley whose libraries write the data
 */
record KeptCommunity(Path folder, Path build) {
  Manifest generateIfMissing(Population population) throws IOException, InterruptedException {
    return generateIfMissing(List.of(Integer.toString(population.people())));
  }

  private Manifest generateIfMissing(List<String> arguments)
      throws IOException, InterruptedException {
    if (!Manifest.existsIn(folder)) {
      if (Files.exists(folder)) {
        throw new IOException(
            folder + " is incomplete: delete it, unless another run is generating it");
      }
      run("GeneratorMain", arguments);
    }
    return Manifest.read(folder);
  }

  void copyTo(LocalCluster hosts) throws IOException, InterruptedException {
    copyTo(hosts, LocalCluster.COUNT);
  }

  void copyTo(LocalCluster hosts, int lastHost) throws IOException, InterruptedException {
    try (Workspace tools = Workspace.create()) {
      List<String> copies = new ArrayList<>();
      for (int host = 1; host <= lastHost; host++) {
        tools.run("cp -a", HostFolder.of(folder, host).path(), hosts.data(host));
        copies.add(HostFolder.of(hosts.data(host), host).path().toString());
      }
      run("PostingsMain", copies);
      tools.run("sync -f ."); // Otherwise the first commits wait for the copies.
    }
  }

  /** Gives host 1 an old community, which is generated first if it is missing. */
  void copyAgedTo(LocalCluster hosts, long slots) throws IOException, InterruptedException {
    generateIfMissing(List.of(Integer.toString(Population.PEOPLE_MIN), Long.toString(slots)));
    try (Workspace tools = Workspace.create()) {
      tools.run("cp -a", HostFolder.of(folder, 1).path(), hosts.data(1));
      tools.run("sync -f .");
    }
  }

  /** Keeps the hosts' logs of the latest run, which explain its failed rows. */
  void saveLogs(LocalCluster hosts, String subfolder) throws IOException, InterruptedException {
    Path logs = folder.resolve(subfolder);
    Workspace.delete(logs);
    Files.createDirectory(logs);
    try (Workspace tools = Workspace.create()) {
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        Path log = HostFolder.of(hosts.data(host), host).log();
        if (Files.exists(log)) {
          tools.run("cp -a", log, logs.resolve("host" + host));
        }
      }
    }
  }

  /** Takes the name of the class, because this JVM lacks the libraries to load it. */
  private void run(String main, List<String> arguments) throws IOException, InterruptedException {
    // Like the scripts, accept an installation or a built clone.
    Path home = Files.isDirectory(build.resolve("lib")) ? build : build.resolve("target/parley");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseParallelGC",
                "-XX:MaxRAMPercentage=40",
                "-cp",
                home.resolve("lib/*") + File.pathSeparator + System.getProperty("java.class.path"),
                Manifest.class.getPackageName() + "." + main,
                folder.toString()));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command).inheritIO().start();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(
            "%s ended with status %d for %s".formatted(main, process.exitValue(), folder));
      }
    } finally {
      process.destroy();
    }
  }
}
