package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The composer: a reply's mentions, videos, scheduled posts and emoji. */
@Tag("system")
class WritingIT extends SingleHost {
  private static final String TEXT = "[data-composer] [name=text]";

  private Phone ann;

  @Test
  void aMemberWrites() throws Exception {
    ann = member("ann");
    replyToSeveralPeople();
    attachVideos();
    scheduleAndEdit();
    completeEmoji();
    pickEmoji();
  }

  private void holds(String field, String text) {
    ann.until("document.querySelector(arguments[0]).value === arguments[1]", field, text);
  }

  private void replyToSeveralPeople() throws Exception {
    createUsers("ben", "carla", "dan");
    post("ben", "'text': '@Carla @ann @dan @carla @ben @nobody lunch?'");
    String reply = "[data-answer] [name=text]";
    ann.open("/@ben").act("reply").has("[data-action=answer]:disabled");
    holds(reply, "@ben @carla @dan ");
    assertThat(ann.strings("Object.keys(localStorage)")).noneMatch(key -> key.contains("draft"));
    ann.fill(reply, "@ben @dan").has("[data-action=answer]:disabled");
    ann.fill(reply, "@ben @dan yes").act("answer").says("#said", "Posted");
  }

  private void attachVideos() throws IOException {
    ann.write("Our trip");
    String choose =
        "Object.assign(form.querySelector('%s'), { files: data.files }).dispatchEvent(new"
            + " Event('change'))";
    refusesVideo("dialog form", choose.formatted(".attachments [type=file]"));
    refusesVideo("dialog form", choose.formatted(".document-uploads [type=file]"));
    refusesVideo(
        "dialog form", "form.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data }))");
    ann.checkDocument("video").act("close").open("/messages/new");
    refusesVideo(
        "[data-message-form]",
        "form.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true }))");
  }

  private void refusesVideo(String form, String action) {
    ann.fill(form + " [name=text]", "Look").lacks(form + " .problem");
    ann.reader()
        .run(
            """
            const [form, data] = [document.querySelector(arguments[0]), new DataTransfer()];
            data.items.add(new File(['frames'], 'clip.mp4', { type: 'video/mp4' }));
            """
                + action,
            form);
    ann.says(form + " .problem", "Videos aren’t supported. You can share a link instead.")
        .lacks(form + " li")
        .has(form + " .primary:enabled");
  }

  private void scheduleAndEdit() throws IOException {
    ann.open("/scheduled").write("See you on Mondy").act("schedule");
    ann.says("[data-action=confirm]", "verb|Schedule")
        .says("dialog [data-action=post]", "verb|Post");
    ann.checkDocument("schedule")
        .tap("dialog:last-of-type [type=button]")
        .has("[data-action=schedule]:focus");
    ann.act("schedule").confirm().shows("[data-scheduled]", "See you on Mondy");
    String time = "[document.querySelector('[data-scheduled] time').dateTime]";
    var before = ann.strings(time);

    ann.act("edit-scheduled").fill("dialog [name=text]", " ").act("confirm");
    ann.has("dialog [name=text][aria-invalid]")
        .fill("dialog [name=text]", "See you on Monday :wave");
    ann.tap("dialog [role=option]").checkBothWidths("edit-scheduled").confirm();
    ann.shows("[data-scheduled]", "See you on Monday 👋").has("[data-scheduled]", 1);
    assertThat(ann.strings(time)).isEqualTo(before);
  }

  private void completeEmoji() throws IOException {
    Reader reader = ann.reader();
    reader.useDesktop();
    ann.load("/").fill(TEXT, "At 12:30");
    reader.awaitModules();
    assertThat(ann.requests()).noneMatch(request -> request.contains("/emoji/data/"));
    reader.type(TEXT, " :smi");
    ann.has("[role=option]", 6).checkDocument("emoji-completion");
    reader.type(TEXT, "rk" + Keys.ENTER);
    holds(TEXT, "At 12:30 😏 ");
  }

  private void pickEmoji() throws IOException {
    Reader reader = ann.reader();
    ann.act("emoji").says(".emoji-list h2", "Recently used").checkDocument("emoji-picker");
    reader.press("" + Keys.ARROW_DOWN + Keys.ARROW_RIGHT + Keys.ARROW_DOWN + Keys.ENTER);
    holds(TEXT, "At 12:30 😏 😃");

    reader.type(TEXT, Keys.HOME.toString());
    ann.act("emoji").tap("[aria-label=Flags]").has("[aria-label='flag: Kenya']");
    ann.tap("[aria-label='Dark skin tone']").fill("dialog [type=search]", "qqq");
    ann.says("dialog [role=status]", "No emoji found.").fill("dialog [type=search]", "thumbs up");
    reader.press(Keys.ENTER.toString());
    holds(TEXT, "👍🏿At 12:30 😏 😃");
    ann.has(TEXT + ":focus").act("post").shows("article", "👍🏿At 12:30 😏 😃");
  }
}
