package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * The composer: its controls in each place, a reply's mentions, clips, scheduled posts and emoji.
 */
@Tag("system")
class WritingIT extends SingleHost {
  private static final String TEXT = "[data-composer] [name=text]";

  /** Answers the next file chooser with a file, as a member would. A PNG is drawn on a canvas. */
  private static final String CHOOSE_FILE =
      """
      const [name, content] = arguments;
      addEventListener('click', function choose(event) {
        if (event.target.type === 'file') {
          removeEventListener('click', choose);
          event.preventDefault();
          const give = bytes => {
            const data = new DataTransfer();
            data.items.add(new File([bytes], name, { type: bytes.type }));
            Object.assign(event.target, { files: data.files }).dispatchEvent(new Event('change'));
          };
          const canvas = document.createElement('canvas');
          Object.assign(canvas.getContext('2d'), { fillStyle: 'teal' }).fillRect(0, 0, 300, 150);
          content ? give(content) : canvas.toBlob(give);
        }
      });
      """;

  /**
   * Defines {@code unused()}, which names the controls that a form has had since now, and that
   * nobody has operated. It counts those that a style hides.
   */
  private static final String WATCH_CONTROLS =
      """
      const form = document.querySelector(arguments[0]);
      const [had, used] = [new Set(), new Set()];
      const nameOf = control => control.dataset.action || control.name || control.ariaLabel || control.textContent;
      for (const type of ['click', 'input']) {
        form.addEventListener(type, ({ target }) => {
          used.add(nameOf(target.closest('button') ?? target));
          [...form.elements]
            .filter(control => !control.matches('fieldset, output') && !control.closest('[hidden], [inert]'))
            .forEach(control => had.add(nameOf(control)));
        }, true);
      }
      window.unused = () => [...had].filter(name => !used.has(name));
      """;

  /** Holds back the polls of uploads until the next load, so that a clip stays unfinished. */
  private static final String HOLD_POLLS =
      """
      const send = fetch;
      window.fetch = (address, options) => address.includes('/pictures/') ? new Promise(() => {}) : send(address, options);
      """;

  /** Whether the page asks before it is left. The driver would answer a real question itself. */
  private static final String WARNS =
      "!dispatchEvent(new Event('beforeunload', { cancelable: true }))";

  private static final String PLAYER = "document.querySelector('main :is(video, audio)')";

  private Phone ann;

  @Test
  void aMemberWrites() throws Exception {
    ann = member("ann");
    replyToSeveralPeople();
    scheduleAndEdit();
    completeEmoji();
    pickEmoji();
  }

  @Test
  @Tag("operations")
  void eachControlWorksInEachPlace() throws Exception {
    ann = member("anna");
    createUsers("bea");
    String question = post("bea", "'text': 'Who has a photo?'");
    ann.call("POST", "/v1/groups", "{'user': 'anna', 'group': 'choir', 'displayName': 'Choir'}");
    ann.reader().useDesktop();

    ann.load("/");
    useNewPost("[data-composer] ", "home", true);
    ann.open("/groups/choir");
    useNewPost("[data-composer=choir] ", "group", false);
    ann.open("/@bea").act("quote").shows("dialog .draft-quote", "Who has a photo?");
    ann.act("close").lacks("dialog").act("write").act("remove-quote").lacks("dialog .quote");
    useNewPost("dialog .composer ", "dialog", true);

    ann.lacks("dialog").act("reply");
    useReply("reply");
    ann.open("/@bea/" + question).tap(".reply-box");
    useReply("thread");

    ann.open("/groups/choir").act("edit");
    useEdit();

    operate("POST", "/v1/users", "{'name': 'cleo', 'password': '%s'}".formatted(PASSWORD));
    ann.call(
        "POST", "/v1/users/anna/messages", "{'requestId': 'r', 'people': ['cleo'], 'text': 'Hi'}");
    ann.open("/messages").tap("main a[href^='/messages/']:not([href$=new])");
    String message = "[data-message-form] ";
    useCommonControls(message, "message");
    useDocuments(message);
    send(message, "send");
    ann.shows(".message", "Written in message").has(".message .pictures img", 1);
    ann.shows(".talk .talk-row[aria-current]", "You:").checkDocument("two-panes");
  }

  @Test
  void aMemberSharesAVideoAndAVoiceNote(@TempDir Path folder) throws Exception {
    ann = member("ann1", Phone.PSEUDO);
    Path video = Recordings.video(folder);
    ann.call("POST", "/v1/groups", "{'user': 'ann1', 'group': 'band1', 'displayName': 'Хор'}");
    ann.load("/groups/band1").has(".group").write("Концерт");

    choose(Files.writeString(folder.resolve("photo1.heic"), "This is no picture."));
    ann.shows(".attachments .problem", "as a JPEG").lacks(".attachments textarea");
    ann.lacks(".attachments .reminder:not(:empty)").act("remove-picture");

    choose(Files.writeString(folder.resolve("text1.mp4"), "This is no video. ".repeat(200_000)));
    ann.shows(".attachments .problem", "can’t read this kind of file").has(".primary:disabled");
    ann.act("remove-picture").reader().run(HOLD_POLLS);
    holds("dialog [name=text]", "Концерт");

    choose(video);
    ann.says(".attachments", "Preparing…").act("remove-picture").lacks(".attachments li");
    ann.until("phone.requests().some(request => /^200 .*clips.\\d+$/.test(request))");

    choose(video);
    ann.says(".attachments", "Preparing…").fill(".attachments textarea", "Дети поют");
    choose(video);
    ann.says(".attached > .problem", "You can add either pictures, or one video or sound file.");
    checkView("clip-preparing");
    ann.load("/groups/band1")
        .has(".group")
        .act("write")
        .act("post")
        .has("[data-post] video[poster]");
    ann.tap(".views [href$=media]")
        .has(".views [href$=media][aria-current]")
        .has("video[poster]", 1);
    assertThat(ann.requests()).as("nothing plays by itself").noneMatch(it -> it.endsWith(".mp4"));
    ann.tap(".clip summary").shows(".clip details", "Дети поют");
    checkView("clip-media");
    save(".clip", folder.resolve("video"), "mp4");
    playAndSeek();

    ann.reader().run("window.played = " + PLAYER + "; played.loop = true");
    ann.act("edit").fill("[data-edit] [name=text]", "Наш концерт").act("save");
    ann.shows(".content", "Наш концерт").until(PLAYER + " === played && !played.paused");
    assertThat(ann.strings("[location.search]")).containsExactly("?show=media");

    operate("POST", "/v1/users", "{'name': 'ben1', 'password': '%s'}".formatted(PASSWORD));
    ann.open("/messages/new?to=ben1").has("[data-message-form]");
    choose(Recordings.sound(folder));
    ann.act("send").has(".message:not([data-state]) audio");
    checkView("clip-message");
    playAndSeek();
    ann.open("/messages").says("main", "Sound file");

    ann.open("/").write("Фото").postTo("");
    attach("dialog ", "attach", "teal1.png", "");
    ann.has("dialog .attachments li"); // the canvas encodes the file asynchronously
    // The dialog closes before the post is committed, and a profile does not update itself.
    ann.act("post").has("[data-post] [data-action=picture]");
    ann.open("/@ann1?show=media").act("picture");
    ann.checkDocument("picture-viewer");
    save(".viewer", folder.resolve("picture"), "png|jpe?g");
  }

  @Test
  @Tag("operations")
  void aPostWaitsForItsVideoInEveryViewAndArrivesLive(@TempDir Path folder) throws Exception {
    ann = member("ann2");
    Phone ben = member("ben2");
    ben.load("/@ann2").tap("[data-following=false]").has("[data-following=true]", 1).load("/");
    ben.until("document.querySelector('#connection').dataset.state === 'live'");
    Path video = Recordings.video(folder);

    ann.write("Our play").reader().run(HOLD_POLLS);
    choose(video);
    ann.shows(".attachments", "video1.mov").act("post").lacks("dialog").act("cancel-pending");
    ann.act("remove-picture").lacks("[data-pending], .attachments li");
    holds("dialog [name=text]", "Our play");

    ann.reader().run(AttachmentsOnThePage.HOLD_UPLOAD);
    choose(video);
    ann.reader().choose("dialog [data-action=post]");
    ann.reader().awaitFocus("[data-pending]");
    ann.open("/people").shows("[data-pending]", "Uploading… 0%").until(WARNS);
    ann.checkBothWidths("pending-post").reader().run("resumeUpload()");
    ann.shows("[data-pending]", "Preparing…").until("!" + WARNS);
    ann.load("/").has("[data-post][data-author=ann2] video").lacks("[data-pending]");

    String texts =
        "[...document.querySelectorAll('[data-author=ann2] .text')].map(it => it.textContent)";
    ben.until("phone.tap('[data-new-posts]') || phone.count('[data-author=ann2]') > 0");
    assertThat(ben.has("[data-author=ann2] video").strings(texts)).containsExactly("Our play");
    assertThat(ben.load("/@ann2").has("video").strings(texts)).containsExactly("Our play");

    ann.call(
        "POST", "/v1/users/ann2/messages", "{'requestId': 'r', 'people': ['ben2'], 'text': 'Hi'}");
    ann.open("/messages/new?to=ben2").fill(".talk [name=text]", "Look").reader().run(HOLD_POLLS);
    choose(video);
    ann.act("send").shows("[data-pending]", "Preparing…").checkBothWidths("pending-message");
    ann.open("/people")
        .lacks(".talk")
        .act("cancel-pending")
        .shows(".talk .attachments", "video1.mov");
    ann.act("send").has("[data-pending]").reader().reload();
    ann.shows("[data-message]:has(video)", "Look");
  }

  @Test
  void theGapBesideAGroupsHandleIsMirroredInArabic() throws Exception {
    ann = member("ann3", "ar");
    ann.call("POST", "/v1/groups", "{'user': 'ann3', 'group': 'band3'}");
    ann.reader().useDesktop();
    ann.load("/groups/band3").has(".group .handle");
    Object gap =
        ann.reader()
            .run(
                """
                const [handle, facts] = document.querySelector('.group .who small').children;
                return handle.getBoundingClientRect().left - facts.getBoundingClientRect().right;
                """);
    assertThat(((Number) gap).intValue()).isGreaterThan(10);
  }

  private void save(String place, Path folder, String extension) {
    ann.reader().saveDownloadsIn(folder);
    ann.reader().click(place + " [download]");
    PATIENCE.await(
        "the browser saves a file " + extension,
        () ->
            Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .anyMatch(name -> name.matches("\\w+\\.(" + extension + ")")));
  }

  private void choose(Path file) {
    ann.reader().type(":is(dialog, [data-message-form]) .attachments [type=file]", file.toString());
  }

  private void checkView(String view) throws IOException {
    ann.checkDocument(view).reader().assertAccessible();
  }

  private void playAndSeek() {
    ann.until(PLAYER + ".offsetLeft === 0"); // its box would hide it elsewhere
    ann.reader().click("main .screen :is(video, img)");
    ann.until(PLAYER + ".played.length > 0");
    assertThat(ann.reader().runAsync(Recordings.PLAY_AND_SEEK)).isEqualTo("played");
  }

  private void useNewPost(String form, String place, boolean choosesAudience) throws IOException {
    useCommonControls(form, place);
    if (choosesAudience) {
      ann.until("phone.select(...arguments)", form + "[name=group]", "choir");
    }
    ann.has(form + "[data-audience=choir]");
    ann.tap(form + "[name=announce]")
        .has(form + "[name=announce]:checked")
        .tap(form + "[name=announce]");
    useDocuments(form);
    usePollAndClock(form, true);
    usePolicy(form, "replyPolicy");
    send(form, "post");
    awaitPosted("/v1/groups/choir/posts", place);
  }

  private void useReply(String place) throws IOException {
    String form = "[data-answer] ";
    useCommonControls(form, place);
    useDocuments(form);
    usePollAndClock(form, false);
    usePolicy(form, "quotePolicy");
    send(form, "answer", "everyWeeks", "lastDay", "daysAhead", "reminds");
    awaitPosted("/v1/users/anna/posts", place);
  }

  /** Replaces the picture of a post. */
  private void useEdit() throws IOException {
    String form = "[data-edit] ";
    ann.tap(form + "[data-action=cancel]").lacks(form).act("edit");
    ann.tap(form + "[data-action=remove-picture]").lacks(form + "li");
    useCommonControls(form, "edit");
    ann.tap(form + "[data-action=cancel]").says("dialog", "Discard your changes?");
    ann.tap("dialog button:not(.danger)").lacks("dialog");
    send(form, "save");
    awaitPosted("/v1/groups/choir/posts", "edit");
  }

  /** Leaves a text and one picture in the form. */
  private void useCommonControls(String form, String place) throws IOException {
    ann.has(form + "[name=text]").reader().run(WATCH_CONTROLS, form);
    ann.fill(form + "[name=text]", "Written in " + place);
    ann.tap(form + "[data-action=emoji]").tap(".emoji-list button[aria-label='grinning face']");
    holds(form + "[name=text]", "Written in " + place + "😀");
    ann.tap(form + "[data-action=warn]").fill(form + "[name=warning]", "Loud");
    ann.tap(form + "[data-action=warn]").lacks(form + "[name=warning]");

    attach(form, "attach", "broken.png", "no picture");
    ann.has(form + "li .problem").has(form + ".primary:disabled");
    ann.tap(form + "[data-action=remove-picture]")
        .lacks(form + "li")
        .has(form + ".primary:enabled");
    attach(form, "attach", "teal.png", "");
    ann.fill(form + "li textarea", "Picture in " + place).lacks(form + "progress");
    ann.tap(form + "[name=sensitive]")
        .has(form + "[name=sensitive]:checked")
        .tap(form + "[name=sensitive]");
    if (List.of("reply", "edit").contains(place)) {
      ann.checkDocument("composer-" + place);
    }
  }

  private void attach(String form, String action, String name, String content) {
    ann.reader().run(CHOOSE_FILE, name, content);
    ann.tap(form + "[data-action=%s]".formatted(action));
  }

  private void usePolicy(String form, String policy) {
    ann.tap(form + "[data-action=choose-policy]").tap("[name=%s][value=NOBODY]".formatted(policy));
    ann.act("confirm").lacks("[data-policy]").has(form + ".limited");
  }

  private void useDocuments(String form) {
    attach(form, "attach-document", "letter.pdf", "%PDF-1.7\n");
    ann.tap(form + "[aria-label*='letter.pdf'].quiet").lacks(form + ".document");
  }

  private void usePollAndClock(String form, boolean isInGroup) {
    String option = form + "[name=option]";
    ann.tap(form + "[data-action=poll]").fill(option, "Yes");
    ann.tap(form + "[data-action=add-option]").has(option, 3);
    ann.tap(form + "[data-action=remove-option]").has(option, 2);
    ann.until("phone.select(...arguments)", form + "[name=duration]", "300");
    ann.tap(form + "[name=multiple]")
        .tap(form + "[name=hideTotals]")
        .has(form + ".poll-editor input:checked", 2);
    ann.tap(form + "[data-action=sheet]")
        .fill(form + "[name=places]", "3")
        .tap(form + "[value=AUTHOR]");
    ann.fill(form + "[name=location]", "Hall");
    ann.until("phone.select(...arguments)", form + "[name=startTime]", "2040-05-05T10:00");
    ann.until("phone.select(...arguments)", form + "[name=endTime]", "2040-05-05T12:00");
    ann.until("phone.select(...arguments)", form + "[name=openUntil]", "2040-05-04T10:00");
    ann.tap(form + "[name=severalPeople]").has(form + "[name=severalPeople]:checked");
    if (isInGroup) {
      useReminderAndRepeat(form);
    } else {
      ann.lacks(form + ":is([name=everyWeeks], [name=reminds])");
    }
    ann.tap(form + "[data-action=sheet]").lacks(option);
    ann.tap(form + "[data-action=schedule]").has("dialog [name=publishTime]");
    ann.tap("dialog:has([name=publishTime]) [type=button]").lacks("[name=publishTime]");
  }

  private void useReminderAndRepeat(String form) {
    ann.tap(form + "[name=reminds]").has(form + "[name=reminds]:not(:checked)");
    ann.until("phone.select(...arguments)", form + "[name=everyWeeks]", "2");
    ann.until("phone.select(...arguments)", form + "[name=lastDay]", "2040-06-02");
    ann.until("phone.select(...arguments)", form + "[name=daysAhead]", "3");
    ann.shows(form + ".repeat-end", "3 dates");
  }

  /** Sends the form, and checks that the test has used each control that this place offers. */
  private void send(String form, String action, String... notOffered) {
    ann.tap(form + "[data-action=%s]".formatted(action));
    assertThat(ann.strings("unused()"))
        .as("controls of %s that this test lacks", form)
        .isSubsetOf(notOffered);
  }

  private void awaitPosted(String list, String place) {
    PATIENCE.await(
        "the post from " + place + " has its picture",
        () ->
            String.valueOf(
                    ann.reader()
                        .runAsync(
                            "return (await import('/transport/call.js')).call('GET', arguments[0])",
                            list))
                .contains("Picture in " + place));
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
