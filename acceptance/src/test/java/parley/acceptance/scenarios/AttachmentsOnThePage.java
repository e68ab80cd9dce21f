package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** People use polls and documents in the web UI, by keyboard, at a desk and on a phone. */
interface AttachmentsOnThePage extends Operated {
  String DOCUMENT_INPUT = "main .document-uploads [type=file]";
  String DOWNLOAD = "main [data-action=download]";

  /** Would leave a trace in the storage of the page's origin, from any tab or frame. */
  String TRACE_SCRIPT = "<script>localStorage.documentRan = true</script>";

  /** Records the type of each blob, and each script that only the page's policy has stopped. */
  String WATCH_BLOBS =
      """
      window.seen = new Set();
      const create = URL.createObjectURL;
      URL.createObjectURL = blob => seen.add(blob.type) && create(blob);
      addEventListener('securitypolicyviolation', event => seen.add(event.violatedDirective));
      """;

  /** Holds back the next upload until the test calls {@code resumeUpload()}. */
  String HOLD_UPLOAD =
      """
      const { prototype } = XMLHttpRequest, { send } = prototype;
      const resumed = new Promise(resolve => (window.resumeUpload = resolve));
      prototype.send = function (file) {
        prototype.send = send;
        resumed.then(() => this.send(file));
      };
      """;

  @Test
  default void resultsOfAPollChangeWhileAVoterKeepsFocusAndSelection() throws Exception {
    try (Reader pollster = newMember("pollster", 1);
        Reader elector = newMember("elector", 2)) {
      pollster.usePhone();
      writePoll(pollster);
      elector.goTo("/@pollster");
      assertThat(elector.await("form.poll").getText()).doesNotContain("%");
      elector.choose("[data-action=show-results]");
      elector.awaitShown("0 votes");
      elector.choose("[data-action=vote]");
      elector.awaitShown("Choose an option first.");
      elector.fill(".poll [type=radio]", Keys.ARROW_DOWN.toString());
      pollster.fill(".poll [type=radio]", " \n");
      pollster.awaitFocus(".poll-summary p");
      pollster.awaitShown("100%");
      elector.awaitShown("1 person has voted. The poll ends in 3 days.");
      elector.awaitFocus(".poll [value='1']:checked");
      elector.assertAccessible();
      elector.choose("[data-action=vote]");
      elector.awaitShown("Your vote was counted.");
      assertThat(
              elector.run(
                  "return [...document.querySelectorAll('.poll-result')].map(one =>"
                      + " one.textContent)"))
          .isEqualTo(List.of("1 vote 50%", "1 vote 50%", "0 votes 0%"));

      pollster.press("e");
      pollster.awaitShown("An edit keeps the poll and its votes.");
      pollster.press(" Tell me." + Messages.SEND);
      pollster.awaitRead(List.of("Which day suits you? Tell me."));
      pollster.await(".poll-option:first-child [aria-label='Your choice']:not([hidden])");
      voteForSeveralWithHiddenResults(pollster);
    }
  }

  /** The poll survives a reload as a draft, and another one in the outbox. */
  private static void writePoll(Reader author) throws IOException {
    author.compose("Which day suits you?");
    author.choose("dialog [data-action=poll]");
    author.press("Monday\n<b>Tuesday</b>\nFriday, after the rehearsal\nMonday");
    author.awaitShown("Two options are the same.");
    author.await("dialog [data-action=post]:disabled");
    author.assertAccessible();
    author.choose("[aria-label='Remove option 4']");
    author.fill("dialog [name=duration]", Keys.ARROW_DOWN.toString());
    author.reload();
    author.await("[name=option][value=Monday]");
    author.setOffline(true);
    author.compose(Messages.SEND);
    author.await(".outbox .poll");
    author.leave();
    author.setOffline(false);
    author.goTo("/");
    author.await("main:has(form.poll) .poll-editor[hidden]");
    author.awaitShown("<b>Tuesday</b>");
  }

  private static void voteForSeveralWithHiddenResults(Reader author) throws IOException {
    author.composer();
    author.choose("dialog [data-action=poll]");
    author.press("Cake\nJuice");
    author.fill("dialog [name=multiple]", " " + Keys.TAB + " ");
    author.awaitShown("Write your question above the options.");
    author.compose("What do you bring?" + Messages.SEND);
    author.fill(".poll [type=checkbox]", " " + Keys.TAB + " \n");
    String voted = ".poll:has([type=checkbox]):not(:has([aria-label='Your choice'][hidden]))";
    assertThat(author.await(voted).getText())
        .contains("The results are hidden")
        .doesNotContain("%");
    author.assertAccessible();
  }

  @Test
  default void htmlAndSvgNamedPdfAreRefusedOrSavedButNeverRun(@TempDir Path folder)
      throws Exception {
    String html = "<!DOCTYPE html>" + TRACE_SCRIPT;
    String svg = "<svg xmlns='http://www.w3.org/2000/svg'>" + TRACE_SCRIPT + "</svg>";
    try (Reader archivist = newMember("archivist", 3)) {
      for (String content : List.of(html, svg)) {
        archivist.type(
            DOCUMENT_INPUT, Files.writeString(folder.resolve("plain.pdf"), content).toString());
        archivist.awaitShown("The content of this file doesn’t match its name.");
        archivist.await("[data-action=post]:disabled");
        archivist.choose("[aria-label='Remove plain.pdf']");
        archivist.awaitFocus("main textarea");
      }
      List<Path> files = List.of(pdf(folder, "page.pdf", html), pdf(folder, "drawing.pdf", svg));
      archivist.type(DOCUMENT_INPUT, files.get(0) + "\n" + files.get(1));
      archivist.await(".document-uploads:has(li + li):not(:has(progress:not([hidden])))");
      archivist.reload();
      archivist.awaitShown("including any author names and comments");
      archivist.fill("main textarea", Messages.SEND);
      String index = archivist.await("[data-post]:has(.documents)").getDomAttribute("data-post");
      archivist.choose("[data-action=edit]");
      archivist.press("Two letters" + Messages.SEND);
      archivist.awaitRead(List.of("Two letters"));
      archivist.assertAccessible();

      archivist.run(WATCH_BLOBS);
      for (Path file : files) {
        String button = "[title='Download " + file.getFileName() + "']";
        String address = "/v1/posts/" + index + "/documents/" + files.indexOf(file);
        archivist.assertDownloads(file, () -> archivist.choose(button));
        archivist.assertDownloads(file, () -> archivist.goTo(address));
      }
      assertThat(archivist.run("return [...seen]")).isEqualTo(List.of("application/octet-stream"));
      assertThat(archivist.run("return localStorage.documentRan")).isNull();
    }
  }

  @Test
  @Tag("operations")
  default void aDocumentInAMessageNeedsASignInAndOutlastsItsDeletionInAReport(@TempDir Path folder)
      throws Exception {
    Path letter = pdf(folder, "Parents' letter; 100% final & signed.pdf", "x".repeat(300_000));
    try (Reader bursar = newMember("bursar", 1);
        Reader payer = newMember("payer", 2)) {
      operate("PUT", "/v1/users/payer/standing", "{'standing': 'ADMINISTRATOR'}");
      try {
        bursar.usePhone();
        String link = "/documents/" + sendWhileUploading(bursar, letter) + "/0/file";
        payer.usePhone();
        payer.run(
            "localStorage['parley.session'] = JSON.stringify({name: 'payer', token: 'expired'})");
        payer.goTo(link);
        payer.awaitShown("Sign in to download this document.");
        payer.fill("main [name=name]", "payer" + Keys.TAB + Communities.PASSWORD + Keys.ENTER);
        payer.assertDownloads(letter, () -> payer.choose(DOWNLOAD));
        payer.assertAccessible();

        payer.press("m");
        payer.choose(".talk-row a");
        payer.choose("[data-action=report]");
        payer.choose(Communities.CONFIRM);
        payer.awaitShown("Sent to the administrators");
        bursar.choose("[data-action=remove]");
        bursar.choose(Communities.CONFIRM);
        bursar.awaitShown("Message deleted");
        bursar.goTo(link);
        bursar.awaitShown("This document was deleted");

        payer.goTo("/community?show=decide");
        String report = "[data-report]:has([href='/@bursar']) ";
        payer.assertDownloads(letter, () -> payer.choose(report + "[data-action=download]"));
        payer.choose(report + "[data-action=close-report]");
        payer.fill(Communities.RESULT, " ");
        payer.choose(Communities.CONFIRM);
        payer.await(report + ".outcome");
      } finally {
        operate("PUT", "/v1/users/payer/standing", "{'standing': 'MEMBER'}");
      }
    }
  }

  /** Returns the index of the message. */
  private static String sendWhileUploading(Reader sender, Path file) throws IOException {
    sender.goTo("/messages/new?to=payer");
    sender.run(HOLD_UPLOAD);
    sender.type(DOCUMENT_INPUT, file.toString());
    sender.fill("main textarea", "Here is the letter." + Messages.SEND);
    sender.awaitShown("Uploading…");
    sender.await("[data-pending] progress:not([hidden])");
    sender.assertAccessible();
    sender.run("resumeUpload()");
    String index = sender.await("[data-message]:has(.documents)").getDomAttribute("data-message");
    sender.assertAccessible();
    return index;
  }

  private static Path pdf(Path folder, String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), "%PDF-1.7\n" + content);
  }

  private Reader newMember(String name, int host) {
    Reader reader = Reader.open(hosts().web(host), PATIENCE);
    assertThat(reader.runAsync(Messages.ENTER, name, true)).isEqualTo(name);
    reader.awaitFocus("main:has(.composer) h1");
    return reader;
  }
}
