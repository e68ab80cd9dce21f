package parley.acceptance.scenarios;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.json.Json;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.frontend.fake.LoopbackMailServer;

/** One host with an open community, for the browser tests of a class that inject no faults. */
@ExtendWith(SoftAssertionsExtension.class)
abstract class SingleHost implements Operated {
  static final String PASSWORD = "violet kettle 83 moon";

  /** Gives the community the name {@code localhost}, so that passkeys work. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Localhost {}

  /** Lets the host send email to {@link #mailServer}. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface WithMail {}

  private static LocalCluster cluster;
  private static LoopbackMailServer mailServer;
  private static boolean isLocalhost;

  @InjectSoftAssertions private SoftAssertions findings;
  private final List<Phone> phones = new ArrayList<>();

  @BeforeAll
  static void startHost(TestInfo test) throws Exception {
    cluster = LocalCluster.create(RealHosts.home());
    Class<?> tests = test.getTestClass().orElseThrow();
    isLocalhost = tests.isAnnotationPresent(Localhost.class);
    if (isLocalhost) {
      cluster.addSettings("web.address=http://localhost:" + cluster.web(1).port());
    }
    mailServer = tests.isAnnotationPresent(WithMail.class) ? new LoopbackMailServer() : null;
    if (mailServer != null) {
      cluster.addSettings(
          mailServer.settings(),
          "mail.delay.seconds=1",
          "mail.per.hour=36000",
          "web.address=http://" + cluster.web(1));
    }
    cluster.startSingleHost();
  }

  @AfterEach
  void closePhones() {
    phones.forEach(Phone::close);
  }

  @AfterAll
  static void stopHost() {
    try {
      Browser.quitIdle();
    } finally {
      cluster.close();
      if (mailServer != null) {
        mailServer.close();
      }
    }
  }

  @Override
  public final LocalCluster hosts() {
    return cluster;
  }

  /** Returns the server that gets the host's email; only for {@link WithMail}. */
  public final LoopbackMailServer mailServer() {
    return mailServer;
  }

  /** Creates users without a password, for whom {@link #operate} can act. */
  final void createUsers(String... names) throws Exception {
    for (String name : names) {
      operate("POST", "/v1/users", "{'name': '%s'}".formatted(name));
    }
  }

  /**
   * Posts as a user, and returns the post's index.
   *
   * @param fields of a {@code CreatePostRequest} in JSON, with single quotes and without braces
   */
  final String post(String author, String fields) throws Exception {
    String body = "{'requestId': '%s', %s}".formatted(UUID.randomUUID(), fields);
    Map<String, Object> post =
        new Json().toType(operate("POST", "/v1/users/" + author + "/posts", body), Json.MAP_TYPE);
    return (String) post.get("index");
  }

  /** Opens an English page that is not signed in. It closes after the test. */
  final Phone visitor(String username) throws IOException {
    return phone(username, "en");
  }

  /** Does the same in any language. */
  public final Phone phone(String username, String language) throws IOException {
    Reader reader =
        isLocalhost
            ? Reader.openAsLocalhost(cluster.web(1), PATIENCE)
            : Reader.open(cluster.web(1), PATIENCE);
    Phone phone = new Phone(reader, username, language, findings);
    phones.add(phone);
    return phone;
  }

  /** Creates a user with a password, and signs in. */
  final Phone member(String username) throws Exception {
    return member(username, "en");
  }

  final Phone member(String username, String language) throws Exception {
    operate("POST", "/v1/users", "{'name': '%s', 'password': '%s'}".formatted(username, PASSWORD));
    return phone(username, language)
        .load("/login")
        .fill("[name=name]", username)
        .fill("[name=password]", PASSWORD)
        .submit()
        .has("body.signed-in");
  }
}
