package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/** Runs and controls npm's {@code oidc-provider}, as {@code src/test/provider} configures it. */
final class OidcProvider implements AutoCloseable {
  /** Has characters that HTTP Basic authentication must encode. */
  static final String SECRET = "s3cret+of/parley:~%";

  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(5);

  /** What is wrong with an ID token. {@code NONE} only signs it again, as a control. */
  enum Flaw {
    NONE,
    NONCE,
    NO_NONCE,
    AUDIENCE,
    ISSUER,
    EXPIRED,
    SIGNATURE,
    UNSIGNED
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process process;
  private final String issuer;

  /** Starts a provider for hosts with these origins. The first gets back-channel logouts. */
  OidcProvider(List<String> origins) throws IOException, InterruptedException {
    Path folder = install();
    Path log = folder.resolve("provider.log");
    List<String> command =
        Stream.concat(Stream.of("node", "provider.js", SECRET), origins.stream()).toList();
    process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectError(log.toFile()).start();
    issuer = process.inputReader(UTF_8).readLine();
    assertThat(issuer)
        .as("the provider's issuer; its log: %s", Files.readString(log))
        .startsWith("http://127.0.0.1:");
  }

  private static Path install() throws IOException, InterruptedException {
    assumeThat(System.getenv("PATH").split(":"))
        .as("whether npm is installed, see scripts/install_tools.sh")
        .anyMatch(path -> Files.isExecutable(Path.of(path, "npm")));
    Path source = RealHosts.home().resolve("acceptance/src/test/provider");
    Path folder = Files.createDirectories(RealHosts.home().resolve("acceptance/target/provider"));
    for (String name : List.of(".npmrc", "package.json", "package-lock.json", "provider.js")) {
      Files.copy(source.resolve(name), folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
    Path lock = folder.resolve("package-lock.json");
    Path installed = folder.resolve("node_modules/.installed");
    if (!Files.exists(installed) || Files.mismatch(lock, installed) >= 0) {
      CommandRun.start(
              List.of("env", "-C", folder.toString(), "npm", "ci", "--prefer-offline"), folder)
          .awaitSuccess(INSTALL_TIMEOUT);
      Files.copy(lock, installed, StandardCopyOption.REPLACE_EXISTING);
    }
    return folder;
  }

  String issuer() {
    return issuer;
  }

  /** Creates or changes a person. Everybody has the same verified e-mail address. */
  void enable(String login, String... groups) throws Exception {
    control(
        "enable",
        Map.of(
            "sub",
            login,
            "preferred_username",
            login,
            "groups",
            groups,
            "email",
            "family@example.org",
            "email_verified",
            true));
  }

  void disable(String login) throws Exception {
    control("disable", Map.of("sub", login));
  }

  void setFlaw(String login, Flaw flaw) throws Exception {
    control("flaw", Map.of("sub", login, "flaw", flaw));
  }

  void setSecret(String secret) throws Exception {
    control("secret", Map.of("value", secret));
  }

  /** While it is down, the provider closes each connection without a response. */
  void setDown(boolean isDown) throws Exception {
    control("down", Map.of("value", isDown));
  }

  /** Waits until hosts have presented a person's refresh token twice, so one check has ended. */
  void awaitCheck(String login) throws Exception {
    int before = checks(login);
    Scenario.PATIENCE.await(login + " is checked twice", () -> checks(login) >= before + 2);
  }

  private int checks(String login) throws Exception {
    return Integer.parseInt(control("checks", Map.of("sub", login)));
  }

  private String control(String command, Map<String, ?> arguments) throws Exception {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(URI.create(issuer + "/test/" + command))
                .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(arguments)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
