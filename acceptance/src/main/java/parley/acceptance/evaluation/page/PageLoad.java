package parley.acceptance.evaluation.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.page.PhoneBrowser.Visit;
import parley.client.ServerAddress;

/**
 * Measures the seconds, requests and bytes of a member's first and later visits to Home. For one
 * thread.
 */
public final class PageLoad {
  private static final int REPETITIONS = 3;
  private static final int HTTPS_PORT = 8443;

  /** Creates a certificate in the folder $1 for the name $2, and prints the hash of its key. */
  private static final String CERTIFY =
      """
      cd "$1" && openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$2" -keyout key.pem -out certificate.pem &&
        openssl pkey -in key.pem -pubout -outform der | openssl dgst -sha256 -binary | base64
      """;

  private final Table table =
      new Table(
          "build",
          "scheme",
          "visit",
          "seconds: median",
          "worst",
          "requests until posts",
          "kB until posts",
          "all requests",
          "all kB");

  private final Progress progress;

  private PageLoad(Progress progress) {
    this.progress = progress;
  }

  /** Measures each built Parley on a new single host. Needs Chromium and OpenSSL. */
  public static Table run(Path home, Optional<Path> baseline, Progress progress)
      throws IOException, InterruptedException {
    PageLoad load = new PageLoad(progress);
    load.measureBuild("this", home, List.of("https", "http"));
    if (baseline.isPresent()) {
      load.measureBuild("baseline", baseline.get(), List.of("https"));
    }

    return load.table;
  }

  private void measureBuild(String build, Path home, List<String> schemes)
      throws IOException, InterruptedException {
    try (LocalCluster host = LocalCluster.create(home)) {
      Path folder = Files.createDirectory(host.conf().resolveSibling("browser"));
      String keyHash =
          CommandRun.start(
                  List.of("sh", "-c", CERTIFY, "sh", folder.toString(), PhoneBrowser.DOMAIN),
                  folder)
              .await(Duration.ofMinutes(1))
              .orThrow()
              .output()
              .strip();
      Files.write(
          host.conf().resolve("parley.conf"),
          List.of(
              "https.port=" + HTTPS_PORT,
              "web.plaintext=yes",
              "tls.certificate=" + folder.resolve("certificate.pem"),
              "tls.key=" + folder.resolve("key.pem")),
          StandardOpenOption.APPEND);
      host.startSingleHost();
      String session = new School(host.web(1)).create();
      for (String scheme : schemes) {
        ServerAddress server =
            scheme.equals("https") ? new ServerAddress(host.address(1), HTTPS_PORT) : host.web(1);
        try (SlowLink link = new SlowLink(server);
            PhoneBrowser browser =
                new PhoneBrowser(
                    link, scheme, keyHash, Files.createDirectory(folder.resolve(scheme)))) {
          List<Visit> first = new ArrayList<>();
          List<Visit> later = new ArrayList<>();
          for (int i = 0; i < REPETITIONS; i++) {
            first.add(browser.visit(session, true));
            later.add(browser.visit(session, false));
            progress.say(
                "%s, %s: first %.2f s, later %.2f s",
                build, scheme, first.get(i).seconds(), later.get(i).seconds());
          }
          List<Long> requestsMs = browser.finish();
          addRow(build, scheme, "first", first, requestsMs);
          addRow(build, scheme, "later", later, requestsMs);
        }
      }
    }
  }

  private void addRow(
      String build, String scheme, String kind, List<Visit> visits, List<Long> requestsMs) {
    List<Visit> sorted =
        visits.stream().sorted(Comparator.comparingDouble(Visit::seconds)).toList();
    Visit median = sorted.get(REPETITIONS / 2);
    List<Long> own =
        requestsMs.stream().filter(ms -> ms >= median.startMs() && ms <= median.endMs()).toList();
    table.row(
        build,
        scheme,
        kind,
        median.seconds(),
        sorted.get(REPETITIONS - 1).seconds(),
        own.stream().filter(ms -> ms - median.startMs() <= median.seconds() * 1_000).count(),
        median.bytesUntilPosts() / 1e3,
        own.size(),
        median.bytes() / 1e3);
  }
}
