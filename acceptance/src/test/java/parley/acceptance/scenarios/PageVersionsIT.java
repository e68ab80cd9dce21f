package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.EarlierRelease;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;

/**
 * Opens the page from the browser's caches, and keeps it open while its host gets another version.
 */
@Tag("operations")
class PageVersionsIT {
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(1)).lookingEvery(Duration.ofMillis(100));

  private static final String HAS_SAVED_ONLY_ITSELF =
      """
      const folder = new URL('.', document.querySelector('script[src$="/app.js"]').src).href;
      const saved = (await (await caches.open('page')).keys()).map(({ url }) => url);
      return saved.includes(`${origin}/offline/page`) && saved.every(url => url.startsWith(folder) || !url.includes('/static/'));
      """;

  @TempDir private Path folder;

  @AfterAll
  static void endBrowsers() {
    Browser.quitIdle();
  }

  @Test
  void openPagesSurviveAnUpgrade() throws Exception {
    try (LocalCluster host = LocalCluster.create(RealHosts.home())) {
      host.startSingleHost();
      try (Reader member = Reader.open(Browser.FULL, host.web(1), PATIENCE);
          Reader visitor = Reader.open(Browser.FULL, host.web(1), PATIENCE)) {
        member.signUp("ann", Communities.PASSWORD);
        member.goTo("/");
        member.write("before");
        member.awaitRead(List.of("before"));
        awaitSaved(member);
        visitor.await("main h1");

        host.stop(1).orThrow();
        member.clearHttpCache();
        member.reload();
        member.awaitShown("No connection");
        host.install(1, nextVersion());
        host.start(1).orThrow();

        member.write("after");
        member.awaitRead(List.of("after", "before"));
        assertThat(opensSettingsInNextVersion(member)).isFalse();
        assertThat(opensSettingsInNextVersion(visitor)).isTrue();
        member.goTo("/");
        PATIENCE.await("the saved page has reloaded itself", () -> isNextVersion(member));
        member.awaitRead(List.of("after", "before"));
        assertThat(opensSettingsInNextVersion(member)).isTrue();
        awaitSaved(member);
      }
    }
  }

  @Test
  void olderTabsReloadAndKeepDraftsAndUnsentPosts() throws Exception {
    try (LocalCluster host = LocalCluster.create(EarlierRelease.build("1.5"))) {
      host.startSingleHost();
      try (Reader member = Reader.open(Browser.FULL, host.web(1), PATIENCE);
          Reader visitor = Reader.open(Browser.FULL, host.web(1), PATIENCE)) {
        member.signUp("ann", Communities.PASSWORD);
        member.goTo("/");
        member.write("before");
        member.awaitRead(List.of("before"));
        awaitSaved(member);
        visitor.await("main h1");
        Object older = entryPoint(visitor);

        host.stop(1).orThrow();
        member.write("unsent");
        member.awaitShown("unsent");
        member.type(member.composer() + " textarea", "draft");
        member.leave();
        host.install(1, RealHosts.home());
        host.addSettings("backup.folder=none");
        host.start(1).orThrow();

        open(visitor, "/login");
        visitor.await("[name=password]");
        assertThat(entryPoint(visitor)).isNotEqualTo(older);

        member.goTo("/"); // opens the saved page
        PATIENCE.await(
            "the saved page has reloaded itself", () -> !older.equals(entryPoint(member)));
        assertThat(member.await(member.composer() + " textarea").getDomProperty("value"))
            .isEqualTo("draft");
        visitor.goTo("/public");
        visitor.awaitRead(List.of("unsent", "before"));
      }
    }
  }

  @Test
  void openPagesWithUnversionedFilesSurviveAnUpgrade() throws Exception {
    try (LocalCluster host = LocalCluster.create(EarlierRelease.build("0.4"))) {
      host.startSingleHost();
      try (Reader member = Reader.open(Browser.FULL, host.web(1), PATIENCE);
          Reader visitor = Reader.open(Browser.FULL, host.web(1), PATIENCE)) {
        member.signUp("ann", Communities.PASSWORD);
        member.goTo("/");
        writeInline(member, "before");
        member.awaitRead(List.of("before"));
        member.runAsync("await (await import('/shell/modules.js')).loadAll();");
        visitor.await("main h1");

        host.stop(1).orThrow();
        host.install(1, RealHosts.home());
        host.addSettings("backup.folder=none");
        host.start(1).orThrow();

        writeInline(member, "after");
        member.awaitRead(List.of("after", "before"));
        openSettings(member);
        assertThat(hasVersionedFiles(member)).isFalse();

        assertThat(hasVersionedFiles(visitor)).isFalse();
        open(visitor, "/login");
        visitor.await("[name=password]");
        assertThat(hasVersionedFiles(visitor)).isTrue();
      }
    }
  }

  /** Uses the form above Home, because release 0.4 has no button in its top bar. */
  private static void writeInline(Reader reader, String text) {
    reader.type("main textarea", text);
    reader.run("document.querySelector('main textarea').form.requestSubmit()");
  }

  /** Follows a link, which works in the page of every release. */
  private static void open(Reader reader, String path) {
    reader.run(
        "document.body.appendChild(Object.assign(document.createElement('a'), { href: arguments[0]"
            + " })).click()",
        path);
  }

  private static void awaitSaved(Reader reader) {
    PATIENCE.await(
        "only this version is saved", () -> reader.runAsync(HAS_SAVED_ONLY_ITSELF).equals(true));
  }

  private static boolean opensSettingsInNextVersion(Reader reader) {
    openSettings(reader);
    return isNextVersion(reader);
  }

  private static void openSettings(Reader reader) {
    open(reader, "/settings");
    reader.await(".preferences, [name=theme]"); // release 0.4 has no subpages
  }

  private static boolean hasVersionedFiles(Reader reader) {
    return reader.run("return !!document.querySelector('script[src^=\"/static/\"]')").equals(true);
  }

  /** Returns the address of the page's first module, which differs between versions. */
  private static Object entryPoint(Reader reader) {
    return reader.run("return document.querySelector('script[src$=\"/app.js\"]').src");
  }

  private static boolean isNextVersion(Reader reader) {
    return reader.run("return 'isNext' in window").equals(true);
  }

  /** Copies this build, and changes one module. */
  private Path nextVersion() throws Exception {
    String copy = "cd \"$1\" && cp -r scripts zk-conf target/parley/lib \"$2\"";
    CommandRun.start(
            List.of("sh", "-c", copy, "sh", RealHosts.home().toString(), folder.toString()), folder)
        .awaitSuccess(Duration.ofMinutes(1));
    try (DirectoryStream<Path> jars =
            Files.newDirectoryStream(folder.resolve("lib"), "parley-frontend-*.jar");
        FileSystem jar = FileSystems.newFileSystem(jars.iterator().next())) {
      Path module = jar.getPath("parley/frontend/web/app.js");
      Files.writeString(module, Files.readString(module) + "window.isNext = true;\n");
    }
    return folder;
  }
}
