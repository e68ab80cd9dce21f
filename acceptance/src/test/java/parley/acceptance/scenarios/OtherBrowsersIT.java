package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;

/** Plays a member's basic tasks in Debian's Firefox and WebKitGTK, which has Safari's engine. */
@InLaboratory
@Tag("operations")
class OtherBrowsersIT {
  private static final String FIREFOX = "/usr/bin/firefox-esr";
  private static final String WEBKIT = "/usr/bin/WebKitWebDriver";
  private static final int MARIONETTE_PORT = 2828;
  private static final int WEBKIT_PORT = 4567;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(1)).lookingEvery(Duration.ofMillis(100));

  @TempDir private Path folder;
  private Process process;
  private RemoteWebDriver driver;

  @AfterEach
  void endBrowser() {
    if (process != null) {
      process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }

  @Test
  void firefox() throws Throwable {
    assumeThat(Path.of(FIREFOX)).exists();
    start(FIREFOX, "--headless", "--marionette", "--profile", folder.toString());
    try (Socket socket = connect(MARIONETTE_PORT)) {
      driver = new RemoteWebDriver(new Marionette(socket), new ImmutableCapabilities());
      play(origin -> {});
    }
  }

  @Test
  void webKit() throws Throwable {
    assumeThat(Path.of(WEBKIT)).exists();
    start("xvfb-run", "--auto-servernum", WEBKIT, "--port=" + WEBKIT_PORT);
    connect(WEBKIT_PORT).close();
    driver =
        new RemoteWebDriver(
            URI.create("http://127.0.0.1:" + WEBKIT_PORT).toURL(),
            new ImmutableCapabilities("browserName", "MiniBrowser"),
            false);
    play(this::shareVideo);
  }

  private void play(ThrowingConsumer<String> more) throws Throwable {
    try (LocalCluster host = LocalCluster.create(RealHosts.home())) {
      host.startSingleHost();
      String origin = "http://" + host.web(1);
      signUp(origin, "teacher");
      driver.get(origin);
      click("[data-action=write]");
      type("[data-composer] textarea", "See https://example.org/trip");
      click("[data-action=post]");
      await("main [data-post] .text a[href='https://example.org/trip'] ");
      driver.get(origin + "/settings");
      click("[data-action=sign-out]");
      await("body:not(.signed-in) main");

      signUp(origin, "parent");
      driver.get(origin + "/@teacher");
      click("[data-follow=teacher]");
      await("[data-follow=teacher][data-following=true]");
      driver.get(origin);
      click("main [data-action=like]");
      await("main [data-action=like][aria-pressed=true]");
      click("main [data-action=reply]");
      type("[data-answer] textarea", "We are coming, @tea");
      click("[role=option]");
      click("[data-action=answer]");
      awaitText("main [data-post] .text", "We are coming, @teacher");
      driver.get(origin + "/messages/new?to=teacher");
      type("main textarea", "Ben is ill" + Keys.ENTER);
      awaitText("main .message:not([data-state]) .text", "Ben is ill");

      assertThat(driver.executeScript("return !document.querySelector('.old-browser')"))
          .as("the browser meets the baseline")
          .isEqualTo(true);
      more.accept(origin);
    }
  }

  private void shareVideo(String origin) throws Exception {
    driver.get(origin);
    click("[data-action=write]");
    driver.executeScript(
        """
        const data = new DataTransfer();
        data.items.add(new File([Uint8Array.from(atob(arguments[0]), byte => byte.charCodeAt())], 'video.mov'));
        arguments[1].attach(data.files);
        """,
        Base64.getEncoder().encodeToString(Files.readAllBytes(Recordings.video(folder))),
        await("[data-composer]"));
    click("[data-action=post]");
    // The laboratory has no sound device, and a muted video needs no click.
    driver.executeScript("arguments[0].muted = true", await("main [data-post] video[poster]"));
    assertThat(
            driver.executeAsyncScript(
                "(async () => { %s })().catch(String).then(arguments[0])"
                    .formatted(Recordings.PLAY_AND_SEEK)))
        .isEqualTo("played");
  }

  private void signUp(String origin, String name) {
    driver.get(origin + "/signup");
    type("[name=name]", name);
    type("[name=displayName]", name);
    type("[name=password]", Communities.PASSWORD + Keys.ENTER);
    await("[data-welcome]");
  }

  private void start(String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("browser.log").toFile());
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder
        .environment()
        .putAll(Map.of("HOME", folder.toString(), "TMPDIR", folder.toString(), "LANG", "C.UTF-8"));
    process = builder.start();
  }

  private Socket connect(int port) {
    return PATIENCE.awaitPresent(
        "the browser listens on port " + port,
        () -> {
          try {
            return Optional.of(new Socket(InetAddress.getLoopbackAddress(), port));
          } catch (ConnectException notYet) {
            assertThat(process.isAlive())
                .as(Files.readString(folder.resolve("browser.log")))
                .isTrue();
            return Optional.empty();
          }
        });
  }

  private void click(String selector) {
    PATIENCE.await(
        selector + " can be clicked",
        () -> {
          try {
            await(selector).click();
            return true;
          } catch (StaleElementReferenceException redrawn) {
            return false;
          }
        });
  }

  private void type(String selector, String keys) {
    await(selector).sendKeys(keys);
  }

  private WebElement await(String selector) {
    return awaitText(selector, "");
  }

  /** Returns the first visible and enabled element that has a text. */
  private WebElement awaitText(String selector, String text) {
    String find =
        """
        return [...document.querySelectorAll(`body:not(.starting) :is(${arguments[0]})`)]
            .find(one => one.getClientRects().length && !one.disabled && one.textContent.includes(arguments[1]));
        """;
    return PATIENCE.awaitPresent(
        "the page shows " + selector + " " + text,
        () -> Optional.ofNullable((WebElement) driver.executeScript(find, selector, text)));
  }
}
