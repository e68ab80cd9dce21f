package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.openqa.selenium.json.Json;
import parley.acceptance.cluster.ProgressWait.StallException;
import parley.client.ServerAddress;

/**
 * One person's browser, with a phone's width and a language. An action finds and uses its control
 * in one script, so it cannot miss a control that moves while a view loads.
 */
final class Phone implements AutoCloseable {
  static final String PSEUDO = "en-XA";

  /** The folder for a screenshot of each checked view, if any. */
  static final Optional<Path> SCREENSHOTS =
      Optional.ofNullable(System.getProperty("parley.screenshots")).map(Path::of);

  /**
   * Names of users, groups and files end with a digit. All else that people write here is Cyrillic.
   */
  private static final String NAMES = "Parley|\\b[a-z]+\\d(\\.(pdf|mov|png))?\\b";

  private final Reader reader;
  private final String username;
  private final String language;
  private final String script;
  private final Map<String, String> catalogue;
  private final SoftAssertions findings;

  /** Opens a tab. {@link #check} adds to the findings, so that one run reports all views. */
  Phone(ServerAddress host, String username, String language, SoftAssertions findings)
      throws IOException {
    this(Reader.open(host, PATIENCE), username, language, findings);
  }

  Phone(Reader reader, String username, String language, SoftAssertions findings)
      throws IOException {
    this.reader = reader;
    this.username = username;
    this.language = language;
    this.findings = findings;
    String file =
        "/parley/frontend/web/i18n/%s.json".formatted(language.equals(PSEUDO) ? "en" : language);
    catalogue = new Json().toType(resource(file), Json.MAP_TYPE);
    if (language.equals(PSEUDO)) {
      catalogue.replaceAll((key, text) -> "⟦" + text + "⟧");
    }
    script = resource("phone.js");
    prepareTab();
  }

  /** Makes the present tab a phone's. A second tab needs this before it loads the page. */
  Phone prepareTab() {
    reader.usePhone();
    reader.useLanguage(language);
    reader.prepare(script);
    return this;
  }

  private static String resource(String name) throws IOException {
    try (InputStream stream = Phone.class.getResourceAsStream(name)) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  Reader reader() {
    return reader;
  }

  String username() {
    return username;
  }

  /** Returns a text of the catalogue's file, with its placeholders. */
  String message(String key) {
    assertThat(catalogue.get(key)).as("'%s' in %s", key, language).isNotBlank();
    return catalogue.get(key);
  }

  /** Loads the page anew. */
  Phone load(String path) {
    reader.goTo(path);
    return this;
  }

  /** Changes the view, as a link does. */
  Phone open(String path) {
    assertThat(
            reader.runAsync("(await import('/base/events.js')).tell('open', arguments[0])", path))
        .isNull();
    return this;
  }

  Phone tap(String selector) {
    return until("phone.tap(...arguments)", selector);
  }

  /** Taps the control with this {@code data-action}. */
  Phone act(String action) {
    return tap("[data-action=" + action + "]");
  }

  /** Replaces the text of a field. */
  Phone fill(String selector, String text) {
    return until("phone.fill(...arguments)", selector, text);
  }

  /** Opens the composer, and replaces its text. */
  Phone write(String text) {
    return until("!document.querySelector('dialog')").act("write").fill("dialog [name=text]", text);
  }

  /** Chooses the open composer's audience: a group, or everybody if the name is empty. */
  Phone postTo(String group) {
    return until("phone.select(...arguments)", "dialog .post-to select", group);
  }

  Phone submit() {
    return tap("main form button.primary");
  }

  Phone confirm() {
    return act("confirm").lacks("dialog");
  }

  Phone has(String selector) {
    return until("phone.count(...arguments) > 0", selector);
  }

  Phone has(String selector, int count) {
    return until("phone.isIdle() && phone.count(arguments[0]) === arguments[1]", selector, count);
  }

  Phone lacks(String selector) {
    return has(selector, 0);
  }

  /** Waits for a text that people wrote. */
  Phone shows(String selector, String text) {
    return until("phone.shows(...arguments)", selector, text);
  }

  /** Waits for a text of the catalogue. */
  Phone says(String selector, String key) {
    return shows(selector, message(key));
  }

  Phone says(String selector, String key, Map<String, ?> values) {
    assertThat(reader.run("return parleyCatalogue[arguments[0]]", key)).isEqualTo(message(key));
    return shows(
        selector,
        (String)
            reader.runAsync(
                "return (await import('/i18n/translate.js')).t(...arguments)", key, values));
  }

  /** Waits until a JavaScript expression is true. */
  Phone until(String condition, Object... arguments) {
    try {
      PATIENCE.await(
          condition + " " + List.of(arguments),
          () -> Boolean.TRUE.equals(reader.run("return " + condition, arguments)));
    } catch (StallException e) {
      throw new AssertionError(
          "%s waits in vain for %s %s at %s"
              .formatted(
                  username,
                  condition,
                  List.of(arguments),
                  reader.run("return `${location}\\n${document.body.innerText}`")),
          e);
    }
    return this;
  }

  /** Waits until a field or a text runs in the direction of the page. */
  Phone hasPageDirection(String selector) {
    return has(selector)
        .until(
            "getComputedStyle(document.querySelector(arguments[0])).direction === document.dir",
            selector);
  }

  /** Evaluates a JavaScript expression. */
  List<String> strings(String array, Object... arguments) {
    return ((List<?>) reader.run("return " + array, arguments))
        .stream().map(String::valueOf).toList();
  }

  /**
   * Calls the API as this person, for what other tests do on the page. The JSON has single quotes.
   */
  Map<?, ?> call(String method, String path, String json) {
    Object answer =
        reader.runAsync(
            """
            const [method, path, json] = arguments;
            const body = JSON.parse(json) ?? undefined;
            return (await import('/transport/call.js')).call(method, path, { body });
            """,
            method,
            path,
            json.replace('\'', '"'));
    assertThat(answer).as("%s %s", method, path).isInstanceOf(Map.class);
    return (Map<?, ?>) answer;
  }

  List<String> textsOutsideCatalogue() {
    return strings("phone.outsideCatalogue(arguments[0])", NAMES);
  }

  /** Checks a view as {@link #checkDocument} does, and that the page has loaded one catalogue. */
  Phone check(String view) throws IOException {
    checkDocument(view);
    findings
        .assertThat(requests())
        .as(view)
        .filteredOn(request -> request.matches(".*/i18n/..(-..)?\\.js.*"))
        .containsOnly("200 /i18n/" + language + ".js");
    return this;
  }

  /**
   * Checks language and direction. Then checks the pseudo-language's texts, or else runs axe-core.
   */
  Phone checkDocument(String view) throws IOException {
    until("phone.isIdle()");
    if (SCREENSHOTS.isPresent()) {
      Files.write(
          Files.createDirectories(SCREENSHOTS.get().resolve(language)).resolve(view + ".png"),
          reader.screenshot());
    }
    findings
        .assertThat(strings("[document.documentElement.lang, document.dir]"))
        .as(view)
        .containsExactly(language, language.equals("ar") ? "rtl" : "ltr");
    if (language.equals(PSEUDO)) {
      findings
          .assertThat(textsOutsideCatalogue())
          .as("texts outside the catalogue in %s", view)
          .isEmpty();
    } else {
      findings.check(reader::assertAccessible);
      findings
          .assertThat(strings("phone.overflowing()"))
          .as("what does not fit in %s", view)
          .isEmpty();
    }
    return this;
  }

  /** Checks a view at a desktop's width, and again at the phone's. */
  Phone checkBothWidths(String view) throws IOException {
    reader.useDesktop();
    checkDocument(view + "-desktop");
    reader.usePhone();
    return checkDocument(view);
  }

  /** Waits for a dialog, checks it, and closes it. */
  Phone checkDialog(String view) throws IOException {
    has("dialog").check(view);
    reader.run("document.querySelector('dialog').close()");
    return until("!document.querySelector('dialog')");
  }

  /** Returns the status and path of each finished request since the page was loaded. */
  List<String> requests() {
    return strings("phone.requests()");
  }

  @Override
  public void close() {
    reader.close();
  }
}
