package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A teacher adds her address on a phone, unsubscribes, and resets her password by email. */
interface EmailAddresses extends School {
  String PASSWORD = "violet kettle march";
  String DOMAIN = "@mail.hill-school.example.org";
  String NOTICE = "[data-account-notice]";
  String SETTINGS = "/settings?show=email";
  String SWITCHES = "[data-email] [type=checkbox]";

  @Test
  @Tag("operations")
  default void everyFlowWorksAfterAScannerHasOpenedItsLink() throws Exception {
    playEveryFlow("en");
  }

  @Test
  @Tag("operations")
  default void everyFlowWorksInArabic() throws Exception {
    playEveryFlow("ar");
  }

  private void playEveryFlow(String language) throws Exception {
    String head = "head-" + language;
    for (String name : List.of(head, "teacher-" + language)) {
      operate("POST", "/v1/users", "{'name': '%s', 'password': '%s'}".formatted(name, PASSWORD));
      operate("PUT", "/v1/users/" + name + "/staff", "{'staff': true}");
    }
    operate("PUT", "/v1/users/" + head + "/standing", "{'standing': 'ADMINISTRATOR'}");
    Phone teacher = phone("teacher-" + language, language);
    addAddress(teacher);
    unsubscribe(teacher, head);
    resetPassword(teacher);
    pauseAndRemove(teacher);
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
    assertThat(mailServer().mailsTo(address(teacher)).get(0).text())
        .contains(teacher.message("If you didn’t ask for this, ignore this email."));

    // A phone may discard the page while its owner reads the mail.
    teacher.load(SETTINGS).fill("[name=code]", code);
    teacher.checkDocument("email-code");
    teacher.tap("[data-email] form button").has(SWITCHES + ":checked", 3);
    teacher.tap(NOTICE + " button").tap(SWITCHES + "[name=messages]").has(SWITCHES + ":checked", 2);
    teacher.checkDocument("email-switches");

    teacher.act("change-email").fill("dialog [name=address]", "mistyped" + DOMAIN);
    teacher.fill("dialog [name=password]", PASSWORD).confirm();
    teacher.act("cancel-email").lacks("[name=code]").has(SWITCHES + ":checked", 2);
  }

  private void unsubscribe(Phone teacher, String head) throws Exception {
    operate(
        "POST",
        "/v1/users/" + head + "/posts",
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
    mailServer().refuse(address(teacher), "550 5.1.1 Unknown");
    operate("POST", "/v1/password-resets", "{'account': '%s'}".formatted(teacher.username()));
    PATIENCE.await(
        "the address is paused", () -> operate("GET", resource, "").contains("\"paused\":true"));
    teacher.load(SETTINGS).has("[data-email] .notice").checkDocument("email-paused");

    teacher.act("remove-email").confirm().says("[data-email]", "Add address");
    assertThat(operate("GET", resource, "")).doesNotContain("@");
  }

  /** Opens a link in another browser, as mail filters do. */
  private void scan(String path) {
    try (Reader scanner = Reader.open(hosts().web(1), PATIENCE)) {
      scanner.goTo(path);
      scanner.await("main form");
    }
  }

  /** Waits for a mail with a matching line, and returns the first group. */
  private String awaitLine(Phone teacher, String regex) {
    Supplier<Optional<String>> found =
        () ->
            mailServer().mailsTo(address(teacher)).stream()
                .flatMap(mail -> mail.text().lines())
                .map(Pattern.compile(regex)::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .findFirst();
    PATIENCE.await("a mail has the line " + regex, () -> found.get().isPresent());
    return found.get().orElseThrow();
  }

  private static String address(Phone teacher) {
    return teacher.username() + DOMAIN;
  }

  private String origin() {
    return "http://" + hosts().web(1);
  }
}
