package parley.acceptance.scenarios;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * A way to start Chromium, with a pool of the idle instances that were started so: a start takes
 * more CPU time than most tests. Only the test thread may use it.
 *
 * @param savesPage whether the page may save its hundreds of files for outages
 */
record Browser(Path program, boolean savesPage, List<String> arguments) {
  /** Needs less CPU time. Debian's wrapper script would let this program outlive its driver. */
  static final Browser HEADLESS_SHELL =
      new Browser(Path.of("/usr/lib/chromium/chromium-headless-shell"), false, List.of());

  /** For tests of the saved page, notifications, and the back/forward cache. */
  static final Browser FULL = new Browser(Path.of("/usr/bin/chromium"), true, List.of());

  /** It warns of browsers newer than itself, because of what is not used here. */
  private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

  private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
  private static final Map<Browser, Deque<ChromeDriver>> IDLE = new HashMap<>();

  Browser with(String... arguments) {
    return new Browser(program, savesPage, List.of(arguments));
  }

  /** Returns an instance with one empty tab. Skips the test if Chromium is not installed. */
  ChromeDriver acquire() {
    return idle().isEmpty() ? start() : idle().pop();
  }

  /** Closes the tab, deletes all that pages have stored, and returns the instance to the pool. */
  void release(ChromeDriver driver) {
    String used = driver.getWindowHandle();
    String next = driver.switchTo().newWindow(WindowType.TAB).getWindowHandle();
    driver.switchTo().window(used).close();
    driver.switchTo().window(next);
    driver.executeCdpCommand("Page.bringToFront", Map.of());
    driver.executeCdpCommand(
        "Storage.clearDataForOrigin", Map.of("origin", "*", "storageTypes", "all"));
    driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    idle().push(driver);
  }

  /** Ends the idle instances of all browsers. */
  static void quitIdle() {
    IDLE.values().forEach(drivers -> drivers.forEach(ChromeDriver::quit));
    IDLE.clear();
  }

  private Deque<ChromeDriver> idle() {
    return IDLE.computeIfAbsent(this, browser -> new ArrayDeque<>());
  }

  private ChromeDriver start() {
    assumeThat(List.of(program, DRIVER))
        .as("whether Debian's Chromium packages are installed, see scripts/install_tools.sh")
        .allMatch(file -> file.toFile().canExecute());
    SELENIUM.setLevel(Level.SEVERE);
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(DRIVER.toFile())
            .usingAnyFreePort()
            .build();
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(program.toFile())
            .addArguments(arguments)
            .addArguments(
                "--headless=new",
                "--window-size=1000,900",
                "--disable-gpu",
                "--disable-extensions",
                // Preloaded parts of the browser's own UI, spare renderers, and a new frame for
                // each page only cost processor time.
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI,"
                    + "SpareRendererForSitePerProcess,RenderDocument,OptimizationHints,Translate,AutofillServerCommunication",
                // Rasters only visible tiles. Chromium 156 can lose a wake-up when a frame waits
                // for a background raster task, and the tab then never draws again.
                "--enable-features=SmallerInterestArea:size_in_pixels/0",
                // Root has no sandbox, and containers little shared memory.
                "--no-sandbox",
                "--disable-dev-shm-usage");
    ChromeDriver driver = new ChromeDriver(service, options);
    driver.manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
    return driver;
  }
}
