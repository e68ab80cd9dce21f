package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.Browser.fields;

import com.google.common.collect.Maps;
import com.google.gson.Gson;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Photos;
import parley.frontend.mail.AddressBook;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Picture;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/**
 * A member gets all her data, nobody else does, and a partial archive never passes for a whole one.
 */
@Tag("exhaustive")
class ArchiveTest {
  private static final String END_OF_DIRECTORY = "PK\5\6";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final String ann = store.signUp("ann");
  private final String bob = store.signUp("bob");

  static HttpRequest request(Browser browser, String user, String token) {
    return browser
        .request("/v1/users/" + user + "/archive")
        .header("content-type", "application/x-www-form-urlencoded")
        .POST(BodyPublishers.ofString("access_token=" + token))
        .build();
  }

  static Map<String, String> unzip(byte[] archive) {
    assertThat(new String(archive, UTF_8)).contains(END_OF_DIRECTORY);
    Map<String, String> entries = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        entries.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return entries;
  }

  /** Returns a text that compresses badly. */
  static String noise(Random random, int length) {
    byte[] bytes = new byte[length / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private <T> HttpResponse<T> download(String token, BodyHandler<T> body) throws Exception {
    Browser browser = cluster.browser(1);
    return browser.client().send(request(browser, "ANN", token), body);
  }

  private Map<String, String> archive() throws Exception {
    return Maps.transformValues(
        unzip(download(ann, BodyHandlers.ofByteArray()).body()),
        text -> text.replaceAll("127\\.0\\.0\\.1:\\d+", "here"));
  }

  private void act(String method, String path, Map<String, ?> body) throws Exception {
    var answer =
        cluster
            .browser(1)
            .send(
                method + " /v1/users/ann" + path,
                new Gson().toJson(body),
                "authorization",
                "Bearer " + ann);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private static List<String> values(String json, String field) {
    return JsonParser.parseString(json).getAsJsonArray().asList().stream()
        .map(item -> fields(item, field))
        .toList();
  }

  private static Command.Post post(String author, String text, Picture... documents) {
    return new Command.Post(author, text, 0, 0, false)
        .with(More.NONE.withDocuments(List.of(documents)));
  }

  private long message(String from, String to, String text, Picture... documents) {
    return store.commit(
        new Command.TalkMessage(
            from,
            0,
            List.of(to),
            text,
            More.NONE.withDocuments(List.of(documents)),
            Command.PostKey.NONE));
  }

  @Test
  @Sampled
  void hasTheHeaderTheFieldsAndHiddenConversations() throws Exception {
    Browser browser = cluster.browser(1);
    HttpRequest upload =
        browser
            .request("/v1/users/ann/pictures")
            .header("authorization", "Bearer " + ann)
            .POST(BodyPublishers.ofByteArray(Photos.jpeg(9, 9)))
            .build();
    HttpResponse<String> header = browser.client().send(upload, BodyHandlers.ofString());
    act(
        "PATCH",
        "",
        Map.of(
            "header",
            Browser.fields(header, "id"),
            "fields",
            Map.of("items", List.of(Map.of("name", "Room", "value", "<12>")))));
    long talk =
        cluster
            .parleyClient(1, "Bearer " + ann)
            .call(
                ParleyGrpc.getSendMessageMethod(),
                "author: 'ann' people: 'bob' text: 'Out of sight' request_id: 'a'")
            .getTalk();
    act("POST", "/talks/" + talk + "/hide", Map.of());

    Map<String, String> archive = archive();
    assertThat(archive.keySet())
        .anyMatch(path -> path.startsWith("pictures/" + Browser.fields(header, "name")));
    assertThat(archive.get("index.html")).contains("Room: &lt;12&gt;", "Out of sight");
  }

  @Test
  void hasOwnPostsAlsoFromGroupsAndOwnConversations() throws Exception {
    store.signUp("eve");
    GroupRef group = store.createGroup("class5b", "bob", "ann");
    store.commitIn(
        store.createGroup("choir", "bob"),
        Deed.NONE,
        new Command.SetMembership("ann", "ann", GroupRole.REQUESTED));
    act("POST", "/posts", Map.of("text", "unlisted", "unlisted", true, "requestId", "1"));
    store.reply("ann", "Grüße", store.post("bob", "not hers"));
    long inGroup =
        store.commitIn(
            group, Deed.NONE, post("ann", "in class", store.addDocument("ann", "a.pdf")));
    store.commitIn(group, Deed.NONE, post("bob", "not hers", store.addDocument("bob", "b.pdf")));
    message("ann", "eve", "sent");
    long received = message("bob", "ann", "received", store.addDocument("bob", "c.pdf"));
    message("bob", "eve", "not hers");
    act("PUT", "/muted/bob", Map.of());

    Map<String, String> archive = archive();

    assertThat(values(archive.get("posts.json"), "text"))
        .containsExactly("Grüße", "unlisted", "in class");
    assertThat(values(archive.get("messages.json"), "text"))
        .containsExactlyInAnyOrder("received", "sent");
    assertThat(values(archive.get("groups.json"), "name")).containsExactly("class5b", "choir");
    assertThat(Maps.filterValues(archive, "%PDF-"::equals))
        .containsOnlyKeys(
            "documents/" + inGroup + "-0-a.pdf", "documents/" + received + "-0-c.pdf");
    assertThat(archive.toString()).doesNotContain("not hers", "MISSING", ann);
  }

  @Test
  void hasOwnPostsAndDocumentsFromFormerGroups() throws Exception {
    GroupRef group = store.createGroup("class5b", "bob", "ann");
    long own =
        store.commitIn(group, Deed.NONE, post("ann", "hers", store.addDocument("ann", "a.pdf")));
    store.commitIn(group, Deed.NONE, post("bob", "his", store.addDocument("bob", "b.pdf")));
    store.commitIn(group, Deed.NONE, new Command.SetMembership("bob", "ann", GroupRole.NONE));

    Map<String, String> archive = archive();

    assertThat(values(archive.get("posts.json"), "text")).containsExactly("hers");
    assertThat(Maps.filterValues(archive, "%PDF-"::equals))
        .containsOnlyKeys("documents/" + own + "-0-a.pdf");
  }

  @Test
  void hasEachOwnFollowersOnlyPostOnce() throws Exception {
    store.follow("ann", "bob");
    store.commit(new Command.SetLocked("ann", true));
    store.commit(new Command.SetLocked("bob", true));
    GroupRef his = GroupRef.followers(1, "bob");
    store.commitIn(GroupRef.followers(0, "ann"), Deed.NONE, post("ann", "hers"));
    store.commitIn(
        his.at(store.commitIn(his, Deed.NONE, post("bob", "his"))),
        Deed.NONE,
        post("ann", "reply"));
    store.commit(new Command.Unfollow("ann", "bob"));

    assertThat(values(archive().get("posts.json"), "text")).containsExactly("hers", "reply");
  }

  @Test
  void hasSettingsAndReactions() throws Exception {
    act("PATCH", "", Map.of("about", "Teacher"));
    act("PATCH", "/preferences", Map.of("language", "tr"));
    cluster
        .store()
        .commit(
            RecordKind.EMAIL.put(
                "ann",
                0,
                AddressBook.newRecord("home@example.org").toByteString(),
                Command.RecordWrite.ANY));
    act("PUT", "/tags/tea", Map.of());
    act(
        "POST",
        "/filters",
        Map.of(
            "requestId", "1", "change", Map.of("title", "Spoilers", "contexts", List.of("HOME"))));
    List<String> reactions = List.of("like", "boost", "bookmark");
    for (String reaction : reactions) {
      act("PUT", "/reactions/" + reaction + "/" + store.post("bob", reaction), Map.of());
    }

    Map<String, String> archive = archive();

    assertThat(archive.get("profile.json")).contains("Teacher");
    assertThat(archive.get("preferences.json")).contains("\"tr\"");
    assertThat(archive.get("email.json")).contains("home@example.org").doesNotContain("Secret");
    assertThat(values(archive.get("followed_tags.json"), "name")).containsExactly("tea");
    assertThat(values(archive.get("filters.json"), "title")).containsExactly("Spoilers");
    reactions.forEach(
        it -> assertThat(values(archive.get(it + "s.json"), "text")).containsExactly(it));
  }

  @Test
  void csvFilesHaveMastodonsFormatsAndNoFormulas() throws Exception {
    store.createUsers("-loud", "troll");
    store.follow("ann", "bob");
    store.follow("bob", "ann");
    act("PATCH", "/relationships/bob", Map.of("notify", true, "hideBoosts", true));
    act("PUT", "/muted/bob", Map.of("keepNotifications", true));
    act("PATCH", "/relationships/troll", Map.of("note", "\t=1\n2"));
    act("PUT", "/muted/-loud", Map.of());
    act("PUT", "/blocked/troll", Map.of());
    act("POST", "/lists", Map.of("title", "Empty", "requestId", "1"));
    for (String title : List.of("=1+1", "'=2", "'tis", "+3", "@home", "a;=4", "Ä, \"b\"")) {
      act("POST", "/lists", Map.of("title", title, "requestId", title, "addMemberIds", List.of(2)));
    }

    Map<String, String> archive = archive();

    assertThat(archive)
        .containsEntry(
            "following_accounts.csv",
            "Account address,Show boosts,Notify on new posts,Languages\nbob@here,false,true,\n")
        .containsEntry(
            "muted_accounts.csv",
            "Account address,Hide notifications\nbob@here,false\n'-loud@here,true\n")
        .containsEntry("blocked_accounts.csv", "troll@here\n")
        .containsEntry("followers.csv", "bob@here\n")
        .containsEntry("notes.csv", "Account address,Note\ntroll@here,\"'=1\n2\"\n");
    assertThat(archive.get("lists.csv").split(",bob@here\n"))
        .containsExactlyInAnyOrder(
            "'=1+1", "''=2", "'tis", "'+3", "'@home", "\"a;=4\"", "\"Ä, \"\"b\"\"\"");
    assertThat(values(archive.get("lists.json"), "title")).contains("Empty", "=1+1");
  }

  @Test
  void hasEachPictureOnceAndNamesLostOnes() throws Exception {
    Browser browser = cluster.browser(1);
    var upload =
        browser
            .request("/v1/users/ann/pictures")
            .header("authorization", "Bearer " + ann)
            .POST(BodyPublishers.ofByteArray(Photos.jpeg(9, 9)));
    var photo = browser.client().send(upload.build(), BodyHandlers.ofString());
    long lost = store.addPicture("ann", "");
    act("PATCH", "", Map.of("picture", fields(photo, "id")));
    act(
        "POST",
        "/posts",
        Map.of(
            "requestId",
            "1",
            "pictures",
            List.of(Map.of("id", fields(photo, "id")), Map.of("id", lost))));

    assertThat(archive())
        .containsEntry(
            "pictures/" + fields(photo, "name") + ".jpeg",
            browser.get("/media/" + fields(photo, "name")).body())
        .containsEntry(
            "MISSING_FILES.txt",
            "pictures/" + ((Command.AddPicture) store.command(lost)).picture().name() + "\n");
  }

  private parley.proto.v1.Picture addClip(byte[] file) {
    return cluster.parleyClient(1, "Bearer " + ann).addClip("ann", file);
  }

  @Test
  void hasEachClipAndItsPagePlaysIt() throws Exception {
    byte[] video = FakeConverter.video(5 << 20);
    byte[] sound = FakeConverter.sound(1_000);
    var play = addClip(video);
    var note = addClip(sound);
    act(
        "POST",
        "/posts",
        Map.of(
            "requestId",
            "1",
            "pictures",
            List.of(Map.of("id", play.getId(), "description", "<Stage>"))));
    cluster
        .parleyClient(1, "Bearer " + ann)
        .call(
            ParleyGrpc.getSendMessageMethod(),
            "author: 'ann' people: 'bob' request_id: 'a' pictures { id: %d }"
                .formatted(note.getId()));
    Map<String, String> ofMember = archive();
    endMembership();

    for (var archive : List.of(ofMember, unzip(withPassword("ann", FakeStore.PASSWORD).body()))) {
      assertThat(archive.get("clips/" + play.getName() + ".mp4").equals(new String(video, UTF_8)))
          .isTrue();
      assertThat(archive.get("clips/" + note.getName() + ".m4a"))
          .isEqualTo(new String(sound, UTF_8));
      assertThat(archive.keySet())
          .contains("pictures/" + play.getName() + ".jpeg")
          .doesNotContain("MISSING_FILES.txt");
      assertThat(archive.get("index.html"))
          .contains(
              "media-src 'self' file:",
              "<video src='clips/%s.mp4' poster='pictures/%<s.jpeg' controls"
                  .formatted(play.getName()),
              "<audio src='clips/%s.m4a' controls".formatted(note.getName()),
              "&lt;Stage&gt;")
          .doesNotContain("<img");
    }
  }

  @Test
  void namesALostClip() throws Exception {
    var clip = addClip(FakeConverter.video(1_000));
    act(
        "POST",
        "/posts",
        Map.of("requestId", "1", "pictures", List.of(Map.of("id", clip.getId()))));
    Picture logged =
        More.decode(((Command.Post) store.command(store.index())).more()).pictures().get(0);
    store.losePictureFile(Picture.name(logged.clip().orElseThrow().getChunks(0)));

    Map<String, String> archive = archive();

    assertThat(archive).containsEntry("MISSING_FILES.txt", "clips/" + clip.getName() + ".mp4\n");
    assertThat(archive.keySet()).noneMatch(path -> path.startsWith("clips/"));
    assertThat(archive.get("index.html")).doesNotContain("<video");
  }

  private void postSeveralPages() {
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      store.post("ann", noise(random, 4_000));
    }
  }

  @Test
  void namesADocumentThatIsDeletedMeanwhile() throws Exception {
    postSeveralPages();
    long newest = store.commit(post("ann", "", store.addDocument("ann", "a.pdf")));
    BodyHandler<byte[]> deleting =
        head -> {
          store.commit(new Command.RemovePost("ann", newest));
          return HttpResponse.BodySubscribers.ofByteArray();
        };

    assertThat(unzip(download(ann, deleting).body()))
        .containsEntry("MISSING_FILES.txt", "documents/" + newest + "-0-a.pdf\n");
  }

  @Test
  void entryNamesAreUniqueAndValidOnEveryFileSystem() throws Exception {
    Stream<String> names =
        Stream.of("con.pdf", "con.pdf", "Was: \"wann\"?.pdf", "🎒".repeat(62) + ".pdf");
    long index =
        store.commit(
            post(
                "ann",
                "",
                names.map(name -> store.addDocument("ann", name)).toArray(Picture[]::new)));

    assertThat(archive().keySet())
        .map(name -> name.replace("documents/" + index, ""))
        .contains(
            "-0-con.pdf", "-1-con.pdf", "-2-Was_ _wann__.pdf", "-3-" + "🎒".repeat(30) + ".pdf");
  }

  @Test
  void onlyTheMembersOwnTokenOpensIt() throws Exception {
    store.setStanding("bob", Standing.ADMINISTRATOR);
    store.createUsers("dora");
    Browser browser = cluster.browser(1);

    assertThat(
            List.of(
                download(bob, BodyHandlers.ofString()),
                browser.send(
                    "POST /v1/users/ann/archive", "", "authorization", FakeCluster.OPERATOR),
                browser.send("POST /v1/users/dora/archive", "")))
        .map(answer -> fields(answer, "reason"))
        .containsOnly("WRONG_USER");
    assertThat(download("ann.wrong", BodyHandlers.ofString()).statusCode()).isEqualTo(401);
  }

  @Test
  void aFailureMidwayEndsNeitherTheResponseNorTheZip() throws Exception {
    postSeveralPages();
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    BodyHandler<Void> signingOut =
        head -> {
          store.commit(new Command.RemoveToken("ann", ByteString.EMPTY));
          return HttpResponse.BodySubscribers.ofByteArrayConsumer(
              chunk -> chunk.ifPresent(received::writeBytes));
        };

    assertThatThrownBy(() -> download(ann, signingOut))
        .hasMessageContaining("the connection closed");
    assertThat(received.toString(UTF_8)).contains("posts.json").doesNotContain(END_OF_DIRECTORY);
  }

  private HttpResponse<byte[]> withPassword(String user, String password, BodyHandler<byte[]> body)
      throws Exception {
    Browser browser = cluster.browser(1);
    return browser
        .client()
        .send(request(browser, user, "&password=" + URLEncoder.encode(password, UTF_8)), body);
  }

  private HttpResponse<byte[]> withPassword(String user, String password) throws Exception {
    return withPassword(user, password, BodyHandlers.ofByteArray());
  }

  private void endMembership() {
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    store.commitDeed(new Command.SetStanding("ann", Standing.SUSPENDED, true), 0);
  }

  @Test
  void aFormerMembersPasswordGivesOnlyHerOwnWritingAndNoToken() throws Exception {
    store.signUp("eve");
    GroupRef group = store.createGroup("class5b", "bob", "ann");
    long his = store.post("bob", "not hers");
    act("PUT", "/reactions/boost/" + his, Map.of());
    act("PUT", "/posts/" + store.post("ann", "draft"), Map.of("text", "edited"));
    store.commit(new Command.RemovePost("ann", store.post("ann", "deleted")));
    long inGroup =
        store.commitIn(
            group, Deed.NONE, post("ann", "in class", store.addDocument("ann", "a.pdf")));
    store.commitIn(group, Deed.NONE, post("bob", "not hers", store.addDocument("bob", "b.pdf")));
    long sent = message("ann", "bob", "sent", store.addDocument("ann", "c.pdf"));
    message("bob", "ann", "not hers", store.addDocument("bob", "d.pdf"));
    message("ann", "eve", "unwelcome");
    store.commit(new Command.Block("eve", "ann", false));
    endMembership();
    long before = store.index();

    Map<String, String> archive = unzip(withPassword("ANN", FakeStore.PASSWORD).body());

    assertThat(Maps.filterValues(archive, "%PDF-"::equals))
        .containsOnlyKeys("documents/" + inGroup + "-0-a.pdf", "documents/" + sent + "-0-c.pdf");
    assertThat(archive).hasSize(6).containsKeys("profile.json", "index.html");
    assertThat(values(archive.get("posts.json"), "text")).containsExactly("in class", "edited");
    assertThat(values(archive.get("messages.json"), "text")).containsExactly("unwelcome", "sent");
    assertThat(archive.toString())
        .contains("@ann, @bob")
        .doesNotContain("not hers", "@eve", "Count");
    assertThat(store.index()).as("no token was stored").isEqualTo(before);
    assertThat(download(ann, BodyHandlers.ofString()).statusCode()).isEqualTo(401);
  }

  @Test
  void aPasswordOpensNoArchiveOfAMemberOrASuspendedUser() throws Exception {
    endMembership();
    String inQuery =
        "POST /v1/users/ann/archive?password=" + URLEncoder.encode(FakeStore.PASSWORD, UTF_8);
    assertThat(cluster.browser(1).send(inQuery, "").statusCode()).isEqualTo(401);
    store.setStanding("ann", Standing.SUSPENDED);

    assertThat(withPassword("ann", FakeStore.PASSWORD).body())
        .asString(UTF_8)
        .contains("Your account is suspended");
    assertThat(withPassword("bob", FakeStore.PASSWORD).body())
        .asString(UTF_8)
        .contains("SIGN_IN_REQUIRED");
  }

  @Test
  void wrongPasswordsRevealNothingAndShareTheLimitOfSignIns() throws Exception {
    endMembership();
    byte[] unknown = withPassword("nobody", "wrong").body();
    for (int attempt = 0; attempt < 5; attempt++) {
      assertThat(withPassword("ann", "wrong").body()).isEqualTo(unknown);
      assertThat(
              cluster
                  .browser(1)
                  .send("POST /v1/users/ann/tokens", "{\"password\":\"wrong\"}")
                  .statusCode())
          .isEqualTo(401);
    }

    assertThat(withPassword("ann", FakeStore.PASSWORD).body())
        .asString(UTF_8)
        .contains("TOO_MANY_WRONG_PASSWORDS");
  }

  @Test
  void aSuspensionAbortsAFormerMembersDownload() {
    postSeveralPages();
    endMembership();
    BodyHandler<byte[]> suspending =
        head -> {
          store.setStanding("ann", Standing.SUSPENDED);
          return HttpResponse.BodySubscribers.ofByteArray();
        };

    assertThatThrownBy(() -> withPassword("ann", FakeStore.PASSWORD, suspending))
        .hasMessageContaining("the connection closed");
  }

  @Test
  void thePageAndTheJsonKeepTextsAsTheyWereWritten() throws Exception {
    String text = "it's <script>1</script> 100%s \\u0027";
    act("PATCH", "", Map.of("displayName", "</title><script>", "about", text));
    long index = store.commit(post("ann", text, store.addDocument("ann", "it's #1 <script>.pdf")));
    message("bob", "ann", text);

    Map<String, String> archive = archive();

    assertThat(values(archive.get("posts.json"), "text")).containsExactly(text);
    assertThat(archive.get("posts.json")).contains("it's <script>");
    String escaped = "it&#39;s &lt;script&gt;1&lt;/script&gt; 100%s \\u0027";
    assertThat(archive.get("index.html"))
        .doesNotContain("<script")
        .containsSubsequence(
            escaped,
            escaped,
            "href='documents/" + index + "-0-it&#39;s%20%231%20_script_.pdf'",
            "@ann, @bob",
            escaped);
  }

  @Test
  void thePageHasHerLanguageAndDatesPicturesInHerTimeZone() throws Exception {
    store.setTime(Instant.parse("2027-07-01T20:30:00Z").toEpochMilli());
    var photo =
        cluster.parleyClient(1, "Bearer " + ann).upload("ann", "", Photos.jpeg(9, 9)).picture();
    act(
        "POST",
        "/posts",
        Map.of(
            "requestId",
            "1",
            "pictures",
            List.of(Map.of("id", photo.getId(), "description", "Tim's <kite>"))));

    var archive =
        unzip(
            download(ann + "&language=de&time_zone=Asia/Tokyo", BodyHandlers.ofByteArray()).body());

    String date = "2. Juli 2027";
    String image = "<img src='pictures/" + photo.getName() + ".jpeg'";
    assertThat(archive.get("index.html"))
        .containsSubsequence(
            "lang=\"de\"",
            "Beiträge",
            date,
            image + " alt='Tim&#39;s &lt;kite&gt;'",
            "Bilder",
            image,
            "<figcaption>" + date,
            "05:30");
    assertThat(
            unzip(download(ann + "&language=ar&time_zone=Mars", BodyHandlers.ofByteArray()).body())
                .get("index.html"))
        .contains("dir=\"rtl\"", "UTC");
  }

  @Test
  void showsTheTimeAndLocationOfASheet() throws Exception {
    var event =
        Map.of(
            "startTime",
            "2027-01-23T09:00:00Z",
            "endTime",
            "2027-01-24T09:00:00Z",
            "location",
            "<Gym>");
    var sheet = Map.of("names", "AUTHOR", "event", event);
    var poll = Map.of("options", List.of("Yes", "No"), "durationSeconds", 3_600, "sheet", sheet);
    act("POST", "/posts", Map.of("text", "Match", "requestId", "1", "poll", poll));

    assertThat(archive().get("index.html"))
        .containsSubsequence(
            "Match\nWhen: Saturday, January 23", "9:00", "Sunday", "(UTC)\nWhere: &lt;Gym&gt;")
        .doesNotContain("Not anonymous");
  }
}
