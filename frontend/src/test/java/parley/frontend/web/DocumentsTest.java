package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.RawHttp;
import parley.frontend.fake.Simulation;
import parley.frontend.pictures.PictureFile;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Standing;
import parley.proto.v1.DocumentPiece;
import parley.proto.v1.DownloadDocumentRequest;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** Only those who may read a post get its documents, unchanged, and only as downloads. */
@Tag("exhaustive")
class DocumentsTest {
  private static final String PDF = "%PDF-1.7 <html><script>alert(1)</script>";
  private static final String ZIP = "PK\3\4 sheet";
  private static final int BYTES_MAX = PictureFile.BYTES_MAX - PictureFile.HEADER_BYTES;
  private static final long NOW_MS = 1_800_000_000_000L;

  @AutoClose private final FakeCluster cluster = FakeCluster.with("picturesDayMb", 2);
  private final FakeStore store = cluster.store();
  private final Map<String, String> tokens = new HashMap<>();

  @BeforeEach
  void signUp() {
    store.setTime(NOW_MS);
    Stream.of("ann", "bob", "eve", "admin")
        .forEach(user -> tokens.put(user, "Bearer " + store.signUp(user)));
    tokens.put("operator", FakeCluster.OPERATOR);
    store.setStanding("admin", Standing.ADMINISTRATOR);
  }

  private HttpResponse<String> send(String user, String request, String body) throws Exception {
    return user.equals("stranger")
        ? cluster.browser(1).send(request, body)
        : cluster
            .browser(1)
            .send(
                request,
                body,
                "authorization",
                tokens.get(user),
                "content-type",
                "application/json",
                "parley-features",
                "groups",
                "idempotency-key",
                "at " + store.index());
  }

  private static HttpResponse<String> ok(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer::body).isEqualTo(200);
    return answer;
  }

  private HttpResponse<String> upload(String name, String content) throws Exception {
    return send(
        "ann", "POST /v1/users/ann/documents?name=" + URLEncoder.encode(name, UTF_8), content);
  }

  /** Uploads a file, and returns its NewDocument. */
  private JsonObject document(String name, String content) throws Exception {
    JsonObject document =
        JsonParser.parseString(ok(upload(name, content)).body()).getAsJsonObject();
    assertThat(document.remove("sizeBytes").getAsInt()).isEqualTo(content.length());
    return document;
  }

  private HttpResponse<String> tryPost(String user, JsonObject... documents) throws Exception {
    return send(
        user,
        "POST /v1/users/" + user + "/posts",
        "{\"documents\":%s}".formatted(List.of(documents)));
  }

  private String post(JsonObject... documents) throws Exception {
    return fields(ok(tryPost("ann", documents)), "index");
  }

  private String message(JsonObject document) throws Exception {
    return fields(
        ok(
            send(
                "ann",
                "POST /v1/users/ann/messages",
                "{\"people\":[\"bob\"],\"documents\":[%s]}".formatted(document))),
        "index");
  }

  private HttpResponse<String> download(String user, String index, int position) throws Exception {
    return send(user, "GET /v1/posts/%s/documents/%d".formatted(index, position), "");
  }

  /** Returns who gets the first document. All others must get 404. */
  private List<String> readers(String index) throws Exception {
    List<String> readers = new ArrayList<>();
    for (String user : List.of("ann", "bob", "eve", "admin", "operator", "stranger")) {
      HttpResponse<String> answer = download(user, index, 0);
      if (answer.statusCode() != 404) {
        assertThat(ok(answer).body()).isEqualTo(PDF);
        readers.add(user);
      }
    }
    return readers;
  }

  @Test
  @Sampled
  void aPostWithoutTextServesItsDocumentsAsDownloadsUntilItIsDeleted() throws Exception {
    String post = post(document("a.pdf", PDF), document("b.XLSX", ZIP));
    assertThat(readers(post)).hasSize(6);
    assertThat(download("bob", post, 0).headers().map())
        .containsEntry("content-type", List.of("application/octet-stream"))
        .containsEntry(
            "content-disposition",
            List.of("attachment; filename=\"a.pdf\"; filename*=UTF-8''a.pdf"))
        .containsEntry("content-length", List.of("" + PDF.length()))
        .containsEntry("x-content-type-options", List.of("nosniff"))
        .containsEntry("cache-control", List.of("no-store"))
        .containsEntry("content-security-policy", List.of("default-src 'none'; sandbox"));
    assertThat(
            send("bob", "HEAD /v1/posts/" + post + "/documents/1", "")
                .headers()
                .firstValueAsLong("content-length"))
        .hasValue(ZIP.length());
    assertThat(download("bob", post, 1).body()).isEqualTo(ZIP);
    assertThat(fields(download("bob", post, 2), "reason")).isEqualTo("DOCUMENT_NOT_FOUND");
    assertThat(readers("999999")).isEmpty();
    ok(send("ann", "DELETE /v1/users/ann/posts/" + post, ""));
    assertThat(readers(post)).isEmpty();
  }

  static Stream<String> names() {
    return Stream.of(
        "Elternbrief für 5b.pdf",
        "通知.pdf",
        "رسالة.pdf",
        "Письмо 🎒.PDF",
        "\"; filename=\"x.html\"; 'a'+100%0d.pdf",
        "x".repeat(251) + ".pdf",
        "通".repeat(83) + "ab.pdf",
        "\u200Fa.pdf",
        "Bob.pdf");
  }

  @ParameterizedTest
  @MethodSource("names")
  void aNameComesBackExactly(String name) throws Exception {
    store.createUsers("bob.pdf");
    String header =
        download("bob", post(document(name, PDF)), 0)
            .headers()
            .firstValue("content-disposition")
            .orElseThrow();
    assertThat(header).matches("attachment; filename=\"[\\w .]+\"; filename\\*=UTF-8''[\\w.%]+");
    assertThat(URLDecoder.decode(header.substring(header.lastIndexOf("'") + 1), UTF_8))
        .isEqualTo(name);
  }

  @Test
  void invalidNamesAreRefusedInUploadsAndPosts() throws Exception {
    JsonObject document = document("a.pdf", PDF);
    for (String name :
        List.of(
            "",
            "../a.pdf",
            "a\u202Efdp.docx",
            "c:\\a.pdf",
            "a\r\nset-cookie: b.pdf",
            "a.html\0.pdf",
            "通".repeat(84) + ".pdf")) {
      document.addProperty("name", name);
      assertThat(List.of(upload(name, PDF), tryPost("ann", document)))
          .map(it -> fields(it, "reason"))
          .containsOnly("INVALID_FILE_NAME");
      assertThat(DocumentAnswer.disposition(name)).doesNotContain("\r", "\n", "\0", "/", "\\");
    }
  }

  @Test
  void theExtensionMustBeAllowedAndMatchTheContent() throws Exception {
    for (String type : List.of("docx", "xlsx", "pptx", "odt", "ods", "odp")) {
      ok(upload("a." + type, ZIP));
    }
    ok(upload("a.pdf", "\uFEFF\n" + PDF));
    JsonObject renamed = document("a.odt", ZIP);
    renamed.addProperty("name", "a.pdf");
    long before = store.index();
    assertThat(
            List.of(
                upload("a.pdf", "x".repeat(1_020) + PDF),
                upload("a.ics", PDF),
                upload("a.pdf", "<svg onload='alert(1)'/>"),
                upload("a.pdf", ZIP),
                upload("a.docx", PDF),
                upload("a.pdf.html", PDF),
                upload("pdf", PDF),
                tryPost("ann", renamed)))
        .map(it -> fields(it, "reason"))
        .containsOnly("DOCUMENT_TYPE");
    assertThat(store.index()).isEqualTo(before);
  }

  @Test
  void theLargestFileComesBackWholeAndUsesTheQuotaOfPictures() throws Exception {
    String largest = PDF.repeat(BYTES_MAX / PDF.length() + 1).substring(0, BYTES_MAX);
    assertThat(fields(upload("a.pdf", largest + "x"), "reason", "metadata.limit"))
        .isEqualTo("DOCUMENT_TOO_LARGE 8");
    assertThat(download("bob", post(document("a.pdf", largest)), 0).body().equals(largest))
        .isTrue();
    assertThat(List.of(upload("a.pdf", PDF), send("ann", "POST /v1/users/ann/pictures", "x")))
        .map(it -> fields(it, "reason"))
        .containsOnly("UPLOAD_QUOTA_REACHED");
  }

  @Test
  @Tag("system")
  void aFileOverTheLimitIsRefusedBeforeItIsSentOrOnceItExceedsTheLimit() throws Exception {
    try (FakeCluster real = Loopback.cluster();
        RawHttp announced = new RawHttp(real.frontend(1).webPort());
        RawHttp chunked = new RawHttp(real.frontend(1).webPort())) {
      String head =
          "POST /v1/users/ann/documents?name=a.pdf HTTP/1.1\nHost: x\nAuthorization: Bearer "
              + real.store().signUp("ann");
      announced.send(head + "\nContent-Length: 5000000000\n\n");
      assertThat(announced.readAnswer()).contains("DOCUMENT_TOO_LARGE");
      chunked
          .send(head + "\nTransfer-Encoding: chunked\n\n1000000\n")
          .sendBytes(new byte[BYTES_MAX + 1]);
      assertThat(chunked.readAnswer()).contains("DOCUMENT_TOO_LARGE");
    }
  }

  @Test
  void aDownloadWaitsForItsClientAndEndsWithTheMembership() throws Exception {
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    String post = post(document("a.pdf", PDF + "x".repeat(1 << 20)));
    assertThat(download("stranger", post, 0).statusCode()).isEqualTo(401);
    var method = ParleyGrpc.getDownloadDocumentMethod();
    ClientStream<DownloadDocumentRequest, DocumentPiece> slow = new ClientStream<>(2);
    ClientCalls.asyncBidiStreamingCall(
        cluster.parleyClient(1, tokens.get("bob")).channel().newCall(method, CallOptions.DEFAULT),
        slow);
    slow.send(ParleyClient.request(method, "index: " + post));
    slow.halfClose();
    Simulation.advance(Duration.ofMinutes(1));
    assertThat(slow.hasEnded()).isFalse();

    store.setStanding("bob", Standing.SUSPENDED);
    Simulation.advance(Duration.ofSeconds(1));
    slow.take(100);
    assertThat(slow.end().isOk()).isFalse();
    assertThat(slow.received()).map(it -> it.getPiece().size()).containsExactly(0, 64 << 10);
  }

  @Test
  void neitherAnUploadNorItsHashOpensADocument() throws Exception {
    JsonObject document = document("secret.pdf", PDF);
    String id = fields(document, "id");
    Command.AddPicture upload = (Command.AddPicture) store.command(Long.parseLong(id));
    assertThat(upload.toString()).doesNotContain("secret");
    String hash = upload.picture().name();
    String post = post(document);
    for (String path :
        List.of(
            "/v1/posts/" + post,
            "/api/v1/statuses/" + post,
            "/v1/posts/" + post + "/documents/0")) {
      HttpResponse<String> answer = ok(send("ann", "GET " + path, ""));
      assertThat(answer.headers().map() + answer.body())
          .contains("secret.pdf")
          .doesNotContain(hash);
    }
    assertThat(readers(id)).isEmpty();
    assertThat(
            List.of(
                send("ann", "GET /media/" + hash, ""),
                send("ann", "GET /media/" + hash + "/small", ""),
                cluster.browser(1).get("/media/" + hash, "if-none-match", '"' + hash + '"'),
                send("ann", "GET /api/v1/media/" + id, ""),
                send("ann", "GET /v1/users/ann/pictures/" + id, ""),
                send("ann", "PATCH /v1/users/ann/pictures/" + id, ""),
                send("ann", "PATCH /v1/users/ann", "{\"picture\":%s}".formatted(id)),
                send(
                    "ann",
                    "POST /v1/users/ann/posts",
                    "{\"pictures\":[{\"id\":%s}]}".formatted(id)),
                tryPost("eve", document)))
        .map(HttpResponse::statusCode)
        .containsOnly(404);
    document.addProperty("id", store.addPicture("ann", "PDF"));
    assertThat(fields(tryPost("ann", document), "reason")).isEqualTo("DOCUMENT_NOT_FOUND");
  }

  @Test
  void anUploadExpiresUnlessAPostHasIt() throws Exception {
    JsonObject unused = document("a.pdf", PDF);
    JsonObject posted = document("b.pdf", PDF);
    post(posted);
    store.setTime(NOW_MS + Duration.ofHours(25).toMillis());
    Simulation.advance(Duration.ofSeconds(10));
    assertThat(fields(tryPost("ann", unused), "reason")).isEqualTo("DOCUMENT_NOT_FOUND");
    ok(tryPost("ann", posted));
  }

  @Test
  void onlyPresentMembersGetAGroupsDocument() throws Exception {
    GroupRef group = store.createGroup("class5b", "ann", "bob");
    String post =
        fields(
            ok(
                send(
                    "ann",
                    "POST /v1/groups/class5b/posts",
                    "{\"post\":{\"author\":\"ann\",\"documents\":[%s]}}"
                        .formatted(document("a.pdf", PDF)))),
            "index");
    assertThat(readers(post)).containsExactly("ann", "bob");
    store.commitIn(group, Deed.NONE, new Command.SetMembership("ann", "bob", GroupRole.NONE));
    assertThat(readers(post)).containsExactly("ann");
  }

  @Test
  void aBlockHidesADocument() throws Exception {
    String post = post(document("a.pdf", PDF));
    store.commit(new Command.Block("ann", "eve", false));
    assertThat(readers(post)).contains("bob").doesNotContain("eve");
  }

  @Test
  void aMessagesDocumentNeedsASeat() throws Exception {
    String message = message(document("a.pdf", PDF));
    assertThat(readers(message)).containsExactly("ann", "bob");
    assertThat(fields(send("bob", "GET /api/v1/statuses/" + message, ""), "card.url"))
        .endsWith("/documents/" + message + "/0/file");
    ok(send("bob", "DELETE /v1/users/bob/talks/" + message, ""));
    assertThat(readers(message)).containsExactly("ann");
    ok(send("ann", "DELETE /v1/users/ann/messages/" + message, ""));
    assertThat(readers(message)).isEmpty();
  }

  @Test
  void aRevokedTokenGetsNoDocumentAtAFrontendThatLags() throws Exception {
    ParleyClient lagging = cluster.parleyClient(2, tokens.get("bob"));
    lagging.call(ParleyGrpc.getListFiltersMethod(), "user: 'bob'");
    store.stopTails(2);
    ok(send("bob", "DELETE /v1/users/bob/tokens", ""));
    String path = "/v1/posts/%s/documents/0".formatted(message(document("a.pdf", PDF)));

    Browser browser = cluster.browser(2);
    var download =
        browser
            .client()
            .sendAsync(
                browser.request(path).header("authorization", tokens.get("bob")).build(),
                HttpResponse.BodyHandlers.ofString());
    Simulation.settle();
    store.resumeTails();

    assertThat(Simulation.finished(download).get().statusCode()).isEqualTo(401);
  }

  @Test
  void anOpenReportKeepsDocumentsForAdministrators() throws Exception {
    String message = message(document("a.pdf", PDF));
    String post = post(document("b.ods", ZIP));
    String report =
        fields(
            ok(
                send(
                    "bob",
                    "POST /v1/reports",
                    "{\"user\":\"bob\",\"about\":\"ann\",\"posts\":[%s,%s]}"
                        .formatted(post, message))),
            "index");
    ok(send("ann", "DELETE /v1/users/ann/posts/" + post, ""));
    assertThat(send("admin", "GET /v1/reports", "").body()).containsSubsequence("a.pdf", "b.ods");
    assertThat(readers(report)).containsExactly("admin", "operator");
    assertThat(download("admin", report, 1).body()).isEqualTo(ZIP);
    ok(send("admin", "DELETE /v1/reports/" + report, ""));
    assertThat(readers(report)).isEmpty();
  }

  @Test
  void appsGetLinksAndACardWhichEditsKeep() throws Exception {
    String post = post(document("<b>&.pdf", PDF), document("b.ods", ZIP));
    String url = "http://127.0.0.1:%d/documents/%s/".formatted(cluster.browser(1).port(), post);
    for (String text : List.of("Please sign", "")) {
      HttpResponse<String> status =
          ok(send("ann", "PUT /api/v1/statuses/" + post, "{\"status\":\"%s\"}".formatted(text)));
      assertThat(fields(status, "content"))
          .containsSubsequence(url + 0, "&lt;b&gt;&amp;.pdf</a> (1 KB)", url + 1, "b.ods");
      assertThat(fields(status, "card.url", "card.title", "media_attachments", "text"))
          .isEqualTo(url + "0/file <b>&.pdf [] " + text);
      assertThat(download("bob", post, 1).body()).isEqualTo(ZIP);
      assertThat(readers("" + store.index())).as("at the edit's own index").isEmpty();
    }
  }

  @Test
  void deletingForARedraftKeepsNoDocument() throws Exception {
    String post =
        fields(
            ok(
                send(
                    "ann",
                    "POST /v1/users/ann/posts",
                    "{\"pictures\":[{\"id\":%d}],\"documents\":[%s]}"
                        .formatted(store.addPicture("ann", ""), document("a.pdf", PDF)))),
            "index");
    assertThat(download("bob", post, 0).body()).isEqualTo(PDF);
    assertThat(fields(send("ann", "DELETE /api/v1/statuses/" + post, ""), "media_attachments"))
        .isEqualTo("[]");
    assertThat(((Command.RemovePost) store.command(store.index())).keepsPictures()).isFalse();
  }

  @Test
  void pdfsWithAPreambleAndCalendarsComeBackUnchanged() throws Exception {
    for (String preamble :
        List.of(
            "Content-Type: application/pdf\r\n\r\n", "\033%-12345X@PJL\n", "\0".repeat(1_019))) {
      assertThat(download("bob", post(document("a.pdf", preamble + PDF)), 0).body())
          .isEqualTo(preamble + PDF);
    }
    ok(upload("a.pdf", "\uFEFF\uFEFF" + PDF));
    String calendar = "BEGIN:VCALENDAR\r\nEND:VCALENDAR\r\n";
    assertThat(download("bob", post(document("dates.ics", calendar)), 0).body())
        .isEqualTo(calendar);
  }

  @Test
  void aNameIsTrimmedInUploadsAndPostsAndCanBeSearched() throws Exception {
    String name = "Timetable.pdf \u200E\u00A0";
    JsonObject document = document(name, PDF);
    assertThat(fields(document, "name")).isEqualTo("Timetable.pdf");
    document.addProperty("name", name);
    post(document);

    assertThat(send("bob", "GET /v1/posts:search?query=timetable", "").body())
        .contains("\"Timetable.pdf\"");
  }
}
