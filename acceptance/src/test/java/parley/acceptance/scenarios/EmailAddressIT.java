package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.frontend.fake.LoopbackMailServer;

/** A teacher adds her address on a phone, unsubscribes, and resets her password by email. */
@Tag("operations")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmailAddressIT implements Operated {
  private static final String PASSWORD = "violet kettle march";
  private static final String NOTICE = "[data-account-notice]";
  private static final String SETTINGS = "/settings?show=email";
  private static final String SWITCHES = "[data-email] [type=checkbox]";

  @AutoClose private LoopbackMailServer server;
  @AutoClose private LocalCluster hosts;

  @Override
  public LocalCluster hosts() {
    return hosts;
  }

  @BeforeAll
  void start() throws Exception {
    server = new LoopbackMailServer();
    hosts = LocalCluster.create(RealHosts.home());
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        server.settings()
            + "mail.delay.seconds=1\nmail.per.hour=36000\nweb.address="
            + origin()
            + "\n",
        StandardOpenOption.APPEND);
    hosts.start();
    PATIENCE.await(
        "email is on", () -> send(request(1, "/v1/community")).body().contains("sendsEmail"));
    for (String name : List.of("head", "teacher-en", "teacher-ar")) {
      operate("POST", "/v1/users", "{'name': '%s', 'password': '%s'}".formatted(name, PASSWORD));
      operate("PUT", "/v1/users/" + name + "/staff", "{'staff': true}");
    }
    operate("PUT", "/v1/users/head/standing", "{'standing': 'ADMINISTRATOR'}");
    operate(
        "PATCH",
        "/v1/community",
        "{'readers': 'MEMBERS', 'joiners': 'INVITED', 'name': 'Hill School'}");
  }

  @AfterAll
  void stop() {
    Reader.endBrowsers();
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ar"})
  void everyFlowWorksAfterAScannerHasOpenedItsLink(String language) throws Exception {
    SoftAssertions findings = new SoftAssertions();
    try (Phone teacher = new Phone(hosts.web(1), "teacher-" + language, language, findings)) {
      addAddress(teacher);
      unsubscribe(teacher);
      resetPassword(teacher);
      pauseAndRemove(teacher);
    }
    findings.assertAll();
  }

  private void addAddress(Phone teacher) throws Exception {
    teacher.load(SETTINGS).has("[data-action=forgot-password]").checkDocument("email-sign-in");
    assertThat(teacher.requests()).noneMatch(request -> request.contains("/email/"));
    teacher.fill("[name=name]", teacher.username()).fill("[name=password]", PASSWORD).submit();
    teacher.act("change-email").fill("dialog [name=address]", address(teacher));
    teacher.fill("dialog [name=password]", "wrong").act("confirm");
    teacher.says("dialog", "That’s not your current password.").checkDocument("email-address");
    teacher.fill("dialog [name=password]", PASSWORD).confirm();
    String code = awaitLine(teacher, "(\\d{8})");
    assertThat(server.mailsTo(address(teacher)).get(0).text())
        .contains(teacher.message("If you didn’t ask for this, ignore this email."));

    // A phone may discard the page while its owner reads the mail.
    teacher.load(SETTINGS).fill("[name=code]", code);
    teacher.checkDocument("email-code");
    teacher.tap("[data-email] form button").has(SWITCHES + ":checked", 3);
    teacher.tap(NOTICE + " button").tap(SWITCHES + "[name=messages]").has(SWITCHES + ":checked", 2);
    teacher.checkDocument("email-switches");

    teacher.act("change-email").fill("dialog [name=address]", "mistyped@example.org");
    teacher.fill("dialog [name=password]", PASSWORD).confirm();
    teacher.act("cancel-email").lacks("[name=code]").has(SWITCHES + ":checked", 2);
  }

  private void unsubscribe(Phone teacher) throws Exception {
    operate(
        "POST",
        "/v1/users/head/posts",
        "{'text': 'Hello @%1$s', 'requestId': '%1$s'}".formatted(teacher.username()));
    String link = awaitLine(teacher, origin() + "(/mail/unsubscribe/\\S+)");
    scan(link);
    teacher.load(SETTINGS).has(SWITCHES + ":checked", 2).lacks(NOTICE);

    teacher.load(link).has("form button").checkDocument("email-unsubscribe");
    teacher.tap("form button").lacks("form").checkDocument("email-unsubscribed");
    teacher.load(SETTINGS).has(SWITCHES + ":not(:checked)", 3);
  }

  private void resetPassword(Phone teacher) throws Exception {
    teacher.open("/settings").tap("main [data-action=sign-out]").act("forgot-password");
    teacher.fill("[name=account]", address(teacher)).checkDocument("email-forgot");
    teacher.submit().has("[data-reset-requested]").checkDocument("email-requested");
    String link = awaitLine(teacher, origin() + "(/invite/\\S+)");
    scan(link);

    teacher.load(link).fill("[name=newPassword]", "amber ladder north").submit();
    teacher.until("location.pathname === '/'").has(NOTICE).checkDocument("email-notice");
    teacher.load(link).has("[data-action=forgot-password]").checkDocument("email-link-ended");
  }

  private void pauseAndRemove(Phone teacher) throws Exception {
    String resource = "/v1/users/" + teacher.username() + "/email";
    server.refuse(address(teacher), "550 5.1.1 Unknown");
    operate("POST", "/v1/password-resets", "{'account': '%s'}".formatted(teacher.username()));
    PATIENCE.await("the address is paused", () -> operate("GET", resource, "").contains("paused"));
    teacher.load(SETTINGS).has("[data-email] .notice").checkDocument("email-paused");

    teacher.act("remove-email").confirm().says("[data-email]", "Add address");
    assertThat(operate("GET", resource, "")).doesNotContain("@");
  }

  /** Opens a link in another browser, as mail filters do. */
  private void scan(String path) {
    try (Reader scanner = Reader.open(hosts.web(2), PATIENCE)) {
      scanner.goTo(path);
      scanner.await("main form");
    }
  }

  /** Waits for a mail with a matching line, and returns the first group. */
  private String awaitLine(Phone teacher, String regex) {
    Supplier<Optional<String>> found =
        () ->
            server.mailsTo(address(teacher)).stream()
                .flatMap(mail -> mail.text().lines())
                .map(Pattern.compile(regex)::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .findFirst();
    PATIENCE.await("a mail has the line " + regex, () -> found.get().isPresent());
    return found.get().orElseThrow();
  }

  private static String address(Phone teacher) {
    return teacher.username() + "@mail.hill-school.example.org";
  }

  private String origin() {
    return "http://" + hosts.web(1);
  }
}
