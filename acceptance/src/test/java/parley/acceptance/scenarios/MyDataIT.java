package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;

/** A member downloads her archive in a browser, and imports its CSV files into another cluster. */
@Tag("operations")
class MyDataIT {
  private static final String CREATE_USERS =
      """
      const { call } = await import('/transport/call.js');
      for (const name of arguments[0]) await call('POST', '/v1/users', { body: { name, displayName: `Dr. ${name}` } });
      """;

  private static final String RELATE =
      """
      const { call } = await import('/transport/call.js');
      for (const path of ['followees/bob', 'followees/gone', 'followees/twin', 'muted/-loud', 'blocked/troll']) {
        await call('PUT', `/v1/users/ann/${path}`);
      }
      const { id } = await call('PATCH', '/v1/users/ann/relationships/bob', { body: { notify: true } });
      await call('POST', '/v1/users/ann/lists', { body: { title: '=Chöre; "3b"', addMemberIds: [id], requestId: '1' } });
      """;

  private static final List<String> FILES =
      List.of("following_accounts.csv", "lists.csv", "muted_accounts.csv", "blocked_accounts.csv");

  @TempDir private Path folder;

  @AfterAll
  static void endBrowsers() {
    Browser.quitIdle();
  }

  @Test
  void followsListsMutesAndBlocksMoveToAnotherCluster() throws Exception {
    Path exported;
    try (LocalCluster first = LocalCluster.create(RealHosts.home());
        Reader ann = join(first, "bob", "gone", "twin", "-loud", "troll")) {
      assertThat(ann.runAsync(RELATE)).isNull();
      exported = export(ann);
      assertThatARefusalIsShown(ann);
    }
    try (LocalCluster second = LocalCluster.create(RealHosts.home());
        Reader ann = join(second, "troll", "-loud", "twin", "Bob")) {
      preview(ann, exported.resolve(FILES.get(0)));
      ann.awaitShown("Dr. Bob");
      ann.assertAccessible();
      ann.click("dialog [name=row4]");
      assertThat(confirm(ann))
          .containsSubsequence(
              "2 rows were not imported",
              "Row 3: gone@",
              "No account",
              "Row 4: twin@",
              "didn’t select");
      for (String file : FILES.subList(1, FILES.size())) {
        preview(ann, exported.resolve(file));
        assertThat(confirm(ann)).contains("1 row was imported.").doesNotContain("not imported");
      }
      ann.goTo("/settings?show=blocked");
      ann.await("[data-block=troll]");
      ann.goTo("/settings?show=data");

      Path moved = export(ann);
      String at = "@" + second.web(1);
      assertThat(moved.resolve(FILES.get(0)))
          .content()
          .endsWith("Languages\nBob" + at + ",true,true,\n");
      assertThat(Files.readString(moved.resolve(FILES.get(1))))
          .isEqualTo("\"'=Chöre; \"\"3b\"\"\",Bob" + at + "\n");
      assertThat(moved.resolve(FILES.get(2)))
          .content()
          .endsWith("notifications\n'-loud" + at + ",true\n");
      assertThat(moved.resolve(FILES.get(3))).hasContent("troll" + at);
    }
  }

  /** Starts a cluster with a single host, and opens Ann's settings there. */
  private static Reader join(LocalCluster cluster, String... others) throws Exception {
    cluster.startSingleHost();
    Reader ann = Reader.open(cluster.web(1), PATIENCE);
    ann.usePhone();
    assertThat(ann.runAsync(CREATE_USERS, List.of(others))).isNull();
    assertThat(ann.runAsync(Messages.ENTER, "ann", true)).isEqualTo("ann");
    ann.goTo("/settings?show=data");
    return ann;
  }

  /** Returns a new folder with the archive's CSV files. */
  private Path export(Reader ann) throws IOException {
    Path downloads = Files.createTempDirectory(folder, "downloads");
    ann.saveDownloadsIn(downloads);
    activate(ann, "export");
    File saved =
        PATIENCE.awaitPresent(
            "the browser has saved the archive",
            () ->
                Stream.of(downloads.toFile().listFiles())
                    .filter(file ->
                        file.getName().matches("parley-ann-[\\d-]+\\.zip") && file.length() > 0)
                    .findFirst());
    try (FileSystem zip = FileSystems.newFileSystem(saved.toPath())) {
      for (String file : FILES) {
        Files.copy(zip.getPath(file), downloads.resolve(file));
      }
    }
    return downloads;
  }

  private static void assertThatARefusalIsShown(Reader ann) {
    ann.run(
        "addEventListener('formdata', event => event.formData.set('access_token', 'ann.expired'))");
    activate(ann, "export");
    PATIENCE.await(
        "the page asks to sign in", () -> ann.await("#said").getText().matches("(?i).*sign in.*"));
  }

  private static void preview(Reader ann, Path file) {
    ann.type("[name=importFile]", file.toString());
    ann.await("[name=importKind] :checked:not([value=''])");
    activate(ann, "import");
    ann.awaitShown("This file has addresses from another server.");
  }

  /** Returns the text of the result. */
  private static String confirm(Reader ann) {
    ann.click("dialog [data-action=confirm]");
    String result = ann.await("dialog:has([data-action=import-done])").getText();
    activate(ann, "import-done");
    ann.await("[name=importKind] [value='']:checked");
    return result;
  }

  private static void activate(Reader ann, String action) {
    ann.type("[data-action=" + action + "]:enabled", Reader.SINGLE_ENTER);
  }
}
