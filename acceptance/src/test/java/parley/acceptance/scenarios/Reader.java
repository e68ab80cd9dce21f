package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticator;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticatorOptions;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.client.ServerAddress;

/**
 * One person who uses the page, in a browser that remembers nothing of the reader before. A reader
 * who acts before going anywhere starts at Home.
 */
final class Reader implements AutoCloseable {
  /** After another key, the page never takes Enter for the second half of a double press. */
  static final String SINGLE_ENTER = Keys.chord(Keys.SHIFT) + Keys.ENTER;

  private static final Duration DOUBLE_TAP = Duration.ofMillis(500);

  private long lastTapNanos = System.nanoTime() - DOUBLE_TAP.toNanos();

  /**
   * Reads the timeline from its top to its end, as fast as the page shows it, and tells what stood
   * there. What is not in order, or twice in the page, is an error.
   */
  private static final String READ_ALL =
      """
      const done = arguments[0], read = new Map();
      const frame = () => {
        const missing = [...document.querySelectorAll('main .gap, main .block:empty')]
            .find(part => part.getBoundingClientRect().bottom > 0);
        if (!(missing?.getBoundingClientRect().top < innerHeight)) {
          const items = [...document.querySelectorAll('main [data-post], main [data-line]')].filter(
              item => !missing || item.compareDocumentPosition(missing) & Node.DOCUMENT_POSITION_FOLLOWING);
          const keys = items.map(item => item.dataset.post ?? 'line');
          const known = keys.findLastIndex(key => read.has(key));
          if (new Set(keys).size < keys.length || keys.slice(0, known + 1).some(key => !read.has(key))) {
            return done(['twice, or out of order:', ...keys]);
          }
          items.forEach((item, i) => read.set(keys[i], (item.querySelector('.text') ?? item).textContent));
          const end = document.documentElement.scrollHeight - innerHeight - 1;
          if (scrollY >= end && !missing) {
            return done([...read.values()]);
          }
          scrollBy({ top: innerHeight * 0.8, behavior: 'instant' });
        }
        requestAnimationFrame(frame);
      };
      scrollTo({ top: 0, behavior: 'instant' });
      requestAnimationFrame(frame);
      """;

  /** The connection's state and the start of the view, in one line for the summary of failures. */
  private static final String SHOWN_INSTEAD =
      """
      const view = document.querySelector('dialog[open]') ?? document.querySelector('main') ?? document.body;
      const state = document.querySelector('#connection')?.dataset.state;
      return `${location.pathname} (${state}) ${view.innerText.replaceAll('\\n', ' ').slice(0, 1_000)}`;
      """;

  private static final String FOLDER =
      "(document.querySelector('script[src$=\"/app.js\"]')?.src.replace('/app.js', '') ?? '')";

  /** Each reader can register a service worker at each host. */
  private static final AtomicInteger REGISTRATIONS_MAX = new AtomicInteger();

  private final Browser browser;
  private final ChromeDriver driver;
  private final String origin;
  private final ProgressWait progressWait;
  private boolean hasNavigated;

  private Reader(Browser browser, String origin, ProgressWait progressWait) {
    REGISTRATIONS_MAX.addAndGet(LocalCluster.COUNT);
    this.browser = browser;
    this.driver = browser.acquire();
    this.origin = origin;
    this.progressWait = progressWait;
    if (!browser.savesPage()) {
      // transport/saved-page.js waits for this lock, which is never released.
      prepare("navigator.locks?.request('saved-page', () => new Promise(() => {}));");
    }
  }

  /** Opens a tab for the page of a host. */
  static Reader open(ServerAddress host, ProgressWait progressWait) {
    return open(Browser.HEADLESS_SHELL, host, progressWait);
  }

  static Reader open(Browser browser, ServerAddress host, ProgressWait progressWait) {
    return new Reader(browser, "http://" + host, progressWait);
  }

  /** Reaches a host as {@code localhost}, where browsers allow passkeys without HTTPS. */
  static Reader openAsLocalhost(ServerAddress host, ProgressWait progressWait) {
    return new Reader(
        Browser.HEADLESS_SHELL.with("--host-resolver-rules=MAP localhost " + host.host()),
        "http://localhost:" + host.port(),
        progressWait);
  }

  /** Starts a browser that finds a domain at this address, and accepts a test CA's certificate. */
  static Reader openHttps(String domain, String address, ProgressWait progressWait) {
    String names = "--host-resolver-rules=MAP %s %s, MAP * ~NOTFOUND".formatted(domain, address);
    return new Reader(
        Browser.FULL.with(names, "--ignore-certificate-errors"), "https://" + domain, progressWait);
  }

  /** Loads a view of the page anew, as by typing its address. */
  void goTo(String path) {
    navigate(origin + path);
  }

  private void navigate(String url) {
    hasNavigated = true;
    driver.get(url);
  }

  private ChromeDriver page() {
    if (!hasNavigated) {
      goTo("/");
    }
    return driver;
  }

  /** Gives this tab a device that stores passkeys, and that consents to every prompt. */
  VirtualAuthenticator addAuthenticator(boolean verifiesUser) {
    return addAuthenticator(verifiesUser, verifiesUser);
  }

  /** Does the same, with or without room for credentials that a browser finds by itself. */
  VirtualAuthenticator addAuthenticator(boolean verifiesUser, boolean isResident) {
    return driver.addVirtualAuthenticator(
        new VirtualAuthenticatorOptions()
            .setHasResidentKey(isResident)
            .setHasUserVerification(verifiesUser)
            .setIsUserVerified(verifiesUser));
  }

  void removeAuthenticator(VirtualAuthenticator authenticator) {
    driver.removeVirtualAuthenticator(authenticator);
  }

  /** Lets a minute of the page's timers take a second, in pages that are loaded from now on. */
  void hurry() {
    prepare("const set = setInterval; window.setInterval = (act, ms) => set(act, ms / 60);");
  }

  /** Runs a script before those of each page that is loaded from now on. */
  void prepare(String script) {
    driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
  }

  /** Allows or blocks the page's notifications, as in the browser's settings. */
  void allowNotifications(boolean allowed) {
    driver.executeCdpCommand(
        "Browser.setPermission",
        Map.of(
            "origin",
            origin,
            "permission",
            Map.of("name", "notifications"),
            "setting",
            allowed ? "granted" : "denied"));
  }

  /** Hands a decrypted message to the page's service worker, as the browser's push service does. */
  void deliverPush(String message) {
    driver.executeCdpCommand("ServiceWorker.enable", Map.of());
    // Only an event tells the number of a registration, and the driver passes on no events. The
    // browser counts from 0, and ignores numbers that this origin does not have.
    for (int id = 0; id < REGISTRATIONS_MAX.get(); id++) {
      driver.executeCdpCommand(
          "ServiceWorker.deliverPushMessage",
          Map.of("origin", origin, "registrationId", "" + id, "data", message));
    }
  }

  /** Gives this tab the screen of a small phone. */
  void usePhone() {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 360, "height", 740, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Gives this tab the screen of a laptop. */
  void useDesktop() {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 1366, "height", 768, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Sets this tab's {@code Accept-Language} and {@code navigator.language}. */
  void useLanguage(String tag) {
    Object userAgent = driver.executeScript("return navigator.userAgent");
    driver.executeCdpCommand(
        "Emulation.setUserAgentOverride", Map.of("userAgent", userAgent, "acceptLanguage", tag));
  }

  /** Returns the screen as a PNG file. */
  byte[] screenshot() {
    return driver.getScreenshotAs(OutputType.BYTES);
  }

  /** Requires that axe-core finds no violation, and that the page fits the window's width. */
  void assertAccessible() throws IOException {
    progressWait.await(
        "the view has loaded",
        () ->
            run("return !document.querySelector('main[aria-busy], main .gap:not([hidden])')")
                .equals(true));
    if (run("return !window.axe").equals(true)) {
      try (InputStream script = Reader.class.getResourceAsStream("/axe.min.js")) {
        run(new String(script.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    assertThat(
            runAsync(
                """
                document.getAnimations().forEach(animation => animation.finish());
                const { violations } = await axe.run({ preload: false, resultTypes: ['violations'] });
                return violations.flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.html}`));
                """))
        .as(driver.getCurrentUrl())
        .isEqualTo(List.of());
    assertThat(run("return document.documentElement.scrollWidth <= innerWidth"))
        .as("whether %s fits the window", driver.getCurrentUrl())
        .isEqualTo(true);
  }

  /** Requires that an action saves a copy of a file. The copy goes into a new folder beside it. */
  void assertDownloads(Path original, Runnable action) throws IOException {
    Path folder = Files.createTempDirectory(original.getParent(), "downloads");
    saveDownloadsIn(folder);
    action.run();
    Path copy = folder.resolve(original.getFileName());
    progressWait.await("the browser has saved " + copy, () -> copy.toFile().length() > 0);
    assertThat(copy).hasSameBinaryContentAs(original);
  }

  void saveDownloadsIn(Path folder) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", folder.toString()));
  }

  void openFile(Path page) {
    navigate(page.toUri().toString());
  }

  /** Closes the page, as one closes a tab. */
  void leave() {
    navigate("about:blank");
  }

  void clearHttpCache() {
    driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
  }

  void back() {
    driver.navigate().back();
  }

  void reload() {
    page().navigate().refresh();
  }

  /** Opens a view in a second tab, acts there, closes that tab, and returns to this one. */
  void inSecondTab(String path, Runnable actions) {
    String first = driver.getWindowHandle();
    driver.switchTo().newWindow(WindowType.TAB);
    try {
      goTo(path);
      actions.run();
    } finally {
      driver.close();
      driver.switchTo().window(first);
    }
  }

  /** Takes a new name, as a stranger does. */
  void signUp(String name, String password) {
    goTo("/signup");
    type("[name=displayName]", name);
    type("[name=name]", name);
    type("[name=password]", password);
    click("main form button");
    await("[data-welcome]");
  }

  /** Waits until a conversation has these messages, oldest first, and none is unsent. */
  void awaitMessages(String... texts) {
    progressWait.await(
        "the conversation shows " + List.of(texts),
        () ->
            run("""
            return [...document.querySelectorAll('main .message')]
                .map(one => one.dataset.state ?? one.querySelector('.text').textContent);
            """)
                .equals(List.of(texts)));
  }

  /** Takes a name that has no password. */
  void signIn(String name) {
    goTo("/login");
    type("[name=name]", name);
    click("main form button");
    await("[data-composer]");
  }

  /** Presses the mouse in the middle of an element, and releases it so many pixels away. */
  void drag(String selector, int right, int down) {
    new Actions(driver).dragAndDropBy(await(selector), right, down).perform();
  }

  /** Clicks at a point of the window. */
  void clickAt(int x, int y) {
    new Actions(driver).moveToLocation(x, y).click().perform();
  }

  /** Puts fingers on the screen, moves them, or lifts them. Each is an x and a y in the window. */
  void touch(String type, List<List<Number>> fingers) {
    List<Map<String, Number>> points =
        fingers.stream().map(finger -> Map.of("x", finger.get(0), "y", finger.get(1))).toList();
    driver.executeCdpCommand(
        "Input.dispatchTouchEvent", Map.of("type", type, "touchPoints", points));
  }

  /** Waits until the page has all its scripts, so that it no longer needs its own host. */
  void awaitModules() {
    runAsync("await (await import('/transport/modules.js')).loadAll();");
  }

  /**
   * Returns the selector of the view's composer. On a phone, it opens the composer's dialog first.
   */
  String composer() {
    await("body:not(:has(dialog:not([open]))) main:not([aria-busy]) [data-composer]");
    if (!await(".bar [data-action=write]").isDisplayed()) {
      return "main [data-composer]";
    }
    if (driver.findElements(By.cssSelector("dialog [data-composer]")).isEmpty()) {
      click(".bar [data-action=write]");
    }
    return "dialog [data-composer]";
  }

  /** Goes to the composer's text with Tab, and presses these keys. */
  void compose(String keys) {
    fill(composer() + " [name=text]", keys);
  }

  /** Writes a post on Home or in a group. */
  void write(String text) {
    String composer = composer();
    type(composer + " textarea", text);
    click(composer + " [data-action=post]");
  }

  void type(String selector, String text) {
    await(selector).sendKeys(text);
  }

  /** Presses a key wherever the focus is. */
  void press(String key) {
    driver.switchTo().activeElement().sendKeys(key);
  }

  /**
   * Presses Tab until this has the focus, or Shift+Tab if it precedes the focus: the way around the
   * end of the page would lead through a timeline of any length.
   */
  void tabTo(String selector) {
    boolean backward = precedesFocus(selector);
    for (int tabs = 0; !hasFocus(selector); tabs++) {
      assertThat(tabs).as("how often Tab has not led to " + selector).isLessThan(100);
      Actions keys = new Actions(driver); // much cheaper than keys for an element
      if (backward) {
        keys.keyDown(Keys.SHIFT).sendKeys(Keys.TAB).keyUp(Keys.SHIFT).perform();
      } else {
        keys.sendKeys(Keys.TAB).perform();
      }
    }
  }

  private boolean precedesFocus(String selector) {
    return run(
            """
            const last = [...document.querySelectorAll(arguments[0])].findLast(one => one.checkVisibility());
            return Boolean(last?.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING);
            """,
            selector)
        .equals(true);
  }

  /** Returns the selector of the button whose menu has this item. */
  static String menuOf(String item) {
    return "[data-menu]:has(+ * :is(%s))".formatted(item);
  }

  private boolean isInClosedMenu(String selector) {
    return run(
"""
const menu = document.querySelector(arguments[0])?.closest('[data-menu] + *');
return Boolean(menu) && getComputedStyle(menu).display === 'none';
""",
            selector)
        .equals(true);
  }

  /**
   * Waits for a button or link, opens its menu if it has one, goes there with Tab, and presses
   * Enter.
   */
  void choose(String selector) {
    await(selector);
    if (isInClosedMenu(selector)) {
      fill(menuOf(selector), SINGLE_ENTER);
    }
    fill(selector, SINGLE_ENTER);
  }

  /** Waits for a field, goes there with Tab, and presses these keys. */
  void fill(String selector, String keys) {
    await(selector);
    tabTo(selector);
    press(keys);
  }

  void awaitFocus(String selector) {
    progressWait.await(selector + " has the focus", () -> hasFocus(selector));
  }

  private boolean hasFocus(String selector) {
    return run("return document.activeElement.matches(arguments[0])", selector).equals(true);
  }

  void click(String selector) {
    progressWait.await(
        selector + " can be clicked",
        () -> {
          try {
            WebElement element = page().findElement(By.cssSelector(selector));
            if (!element.isDisplayed() || !element.isEnabled()) {
              if (isInClosedMenu(selector)) {
                click(menuOf(selector));
              }
              return false;
            }
            return tap(element);
          } catch (StaleElementReferenceException | NoSuchElementException e) {
            return false; // the page is drawing
          }
        });
  }

  /** Returns false if the page has taken the click for the second half of a double tap. */
  private boolean tap(WebElement element) {
    boolean isQuick = System.nanoTime() - lastTapNanos < DOUBLE_TAP.toNanos();
    if (isQuick) {
      run(
          "window.isTapIgnored = true;"
              + " document.addEventListener('click', () => window.isTapIgnored = false, true)");
    }
    element.click();
    lastTapNanos = System.nanoTime();
    return !isQuick || !run("return window.isTapIgnored === true").equals(true);
  }

  WebElement await(String selector) {
    return progressWait.awaitPresent(
        "there is " + selector,
        () -> page().findElements(By.cssSelector(selector)).stream().findFirst());
  }

  /** Waits until a text is to be seen somewhere in the page. */
  void awaitShown(String text) {
    try {
      progressWait.await(
          "the page shows '" + text + "'",
          () -> run("return document.body.innerText.includes(arguments[0])", text).equals(true));
    } catch (ProgressWait.StallException e) {
      throw new AssertionError("'%s' is missing in: %s".formatted(text, run(SHOWN_INSTEAD)), e);
    }
  }

  /** Waits until the timeline begins with these texts, newest first; asks for what waits. */
  void awaitRead(List<String> texts) {
    progressWait.await(
        "the timeline shows " + texts,
        () -> {
          run("document.querySelector('[data-new-posts]:not([hidden])')?.click()");
          return shown().equals(texts);
        });
  }

  /** Reads down to a post with this text, and until the page has taken note. */
  void scrollTo(String text) {
    progressWait.await(
        "the page has got down to '" + text + "'",
        () ->
            run(
                    """
                    const found = [...document.querySelectorAll('main [data-post]')]
                        .find(post => post.querySelector('.text').textContent === arguments[0]);
                    const place = history.state?.place?.index;
                    if (found) found.scrollIntoView({ block: 'start', behavior: 'instant' });
                    else scrollBy({ top: innerHeight, behavior: 'instant' });
                    return Boolean(found) && found.dataset.post === String(place);
                    """,
                    text)
                .equals(true));
  }

  /** Which post is at the top of the screen, by its index. */
  String place() {
    return (String)
        run(
            """
            return [...document.querySelectorAll('main [data-post]')]
                .find(post => post.getBoundingClientRect().bottom > 60)?.dataset.post ?? ''
            """);
  }

  void awaitPlace(String place) {
    progressWait.await(
        "post " + place + " is at the top of the screen", () -> place().equals(place));
  }

  /** The posts that are in the page now. */
  @SuppressWarnings("unchecked")
  List<String> shown() {
    return (List<String>)
        run(
            "return [...document.querySelectorAll('main [data-post] .text:not(.recent-posts *)')]"
                + ".map(text => text.textContent)");
  }

  /** All of the timeline, newest first, with the line where the reader had stopped. */
  @SuppressWarnings("unchecked")
  List<String> readAll() {
    return (List<String>) driver.executeAsyncScript(READ_ALL);
  }

  /** Runs a function's body in the page. */
  Object run(String script, Object... arguments) {
    return page().executeScript(script, arguments);
  }

  /**
   * Runs the body of an async function in the page, which may import the page's modules. An import
   * such as {@code import('/transport/call.js')} gets the page's own instance, from the folder of
   * its version.
   */
  Object runAsync(String script, Object... arguments) {
    return page()
        .executeAsyncScript(
            "const done = arguments[arguments.length - 1]; (async () => {"
                + script.replace("import('/", "import(" + FOLDER + " + '/")
                + "})().then(done, error => done(String(error)));",
            arguments);
  }

  /**
   * Lets the browser reach nobody, as on a laptop that sleeps, or everybody again. A connection
   * that is open stays so until its other end is gone.
   */
  void setOffline(boolean offline) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand(
        "Network.emulateNetworkConditions",
        Map.of("offline", offline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  /** Lets this tab's new requests to the page's own host fail, or succeed again. */
  void setHostReachable(boolean reachable) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand(
        "Network.setBlockedURLs", Map.of("urls", reachable ? List.of() : List.of(origin + "/*")));
  }

  @Override
  public void close() {
    browser.release(driver);
  }
}
