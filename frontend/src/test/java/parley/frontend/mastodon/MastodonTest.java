package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.StreamedBody;
import parley.frontend.oauth.App;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.log.LinkPreview;
import parley.log.More;

/** Two users of apps made for Mastodon, and the requests that such apps send. */
public abstract class MastodonTest {
  static final String FORM = "application/x-www-form-urlencoded";
  static final Pattern NEXT = Pattern.compile("^<http://[^/]+(/[^>]+)>; rel=\"next\"");

  /** A stream gets one after each 10 s of silence. So many may come before an event. */
  private static final int HEARTBEATS_MAX = 4;

  @AutoClose protected final FakeCluster cluster;
  final Browser http;

  /** Tokens. */
  protected final String alice;

  final String bob;

  private int requests;

  protected MastodonTest() {
    this(new FakeCluster());
  }

  MastodonTest(FakeCluster cluster) {
    this.cluster = cluster;
    http = cluster.browser(1);
    alice = newUser("alice");
    bob = newUser("bob");
  }

  protected final String newUser(String name) {
    String token = cluster.store().signUp(name);
    Command.Profile profile = new Command.Profile("", "I am\n" + name);
    cluster.store().commit(new Command.SetProfile(name, profile));
    return token;
  }

  static String form(String... fields) {
    StringBuilder form = new StringBuilder();
    for (int i = 0; i < fields.length; i += 2) {
      form.append(i == 0 ? "" : "&")
          .append(fields[i])
          .append('=')
          .append(URLEncoder.encode(fields[i + 1], StandardCharsets.UTF_8));
    }
    return form.toString();
  }

  /** Each request has its own idempotency key, so equal statuses are no repeats. */
  HttpResponse<String> as(String token, String what, String... fields) throws Exception {
    String[] headers = {
      "authorization",
      "Bearer " + token,
      "content-type",
      FORM,
      "idempotency-key",
      "as-" + requests++
    };
    return http.send(what, form(fields), headers);
  }

  protected JsonElement json(String token, String what, String... fields) throws Exception {
    HttpResponse<String> answer = as(token, what, fields);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body());
  }

  /** Calls parley.v1 at another host than the app does. The JSON has single quotes. */
  HttpResponse<String> tryV1(String token, String what, String body) throws Exception {
    return cluster
        .browser(2)
        .send(
            what,
            body.replace('\'', '"'),
            "authorization",
            "Bearer " + token,
            "content-type",
            "application/json",
            "parley-features",
            "groups");
  }

  JsonElement v1Json(String token, String what, String body) throws Exception {
    HttpResponse<String> answer = tryV1(token, what, body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body());
  }

  /** Returns the status and the text of an error. */
  static String refusal(HttpResponse<String> answer) {
    assertThat(answer.body()).startsWith("{\"error\"");
    return answer.statusCode() + " " + fields(answer, "error");
  }

  /** Gives the community a name, a contact and three rules, of which the second was given up. */
  protected void setCommunity(boolean isClosed, Joiners joiners) {
    List<String> rules = List.of("Be kind", "", "No insults");
    cluster
        .store()
        .setCommunity(
            new CommunitySettings(
                isClosed,
                joiners,
                "Class <3b>",
                "For us & our parents",
                rules,
                "Alice, alice@example.org"));
  }

  protected String post(String token, String text) throws Exception {
    return fields(json(token, "POST /api/v1/statuses", "status", text), "id");
  }

  /** Adds a link preview to a post, as a host does some seconds after it. */
  void addCard(String post, String title) {
    long index = Long.parseLong(post);
    Command.Post posted = (Command.Post) cluster.store().command(index);
    LinkPreview card = new LinkPreview("https://news.example/1", title, "", Optional.empty());
    More more = More.decode(posted.more()).withLinkPreview(card);
    cluster.store().commit(Command.EditPost.amending(index, posted, more, cluster.store().index()));
  }

  /** Returns the key for push from each place where apps look for it; empty where it is missing. */
  List<String> pushKeys() throws Exception {
    return List.of(
        fields(json("", "POST /api/v1/apps", "redirect_uris", App.BY_HAND), "vapid_key"),
        fields(json(bob, "GET /api/v1/apps/verify_credentials"), "vapid_key"),
        pushKey(json("", "GET /api/v1/instance")),
        pushKey(json("", "GET /api/v2/instance")));
  }

  private static String pushKey(JsonElement instance) {
    JsonObject configuration = instance.getAsJsonObject().getAsJsonObject("configuration");
    return configuration.has("vapid") ? fields(configuration, "vapid.public_key") : "";
  }

  static List<String> ids(String page) {
    return fieldsOfEach(JsonParser.parseString(page), "id");
  }

  List<String> ids(String token, String what) throws Exception {
    return ids(as(token, what).body());
  }

  /** All pages together, by the links that lead on. */
  List<String> pages(String token, String first) throws Exception {
    List<String> all = new ArrayList<>();
    String address = first;
    while (address != null) {
      HttpResponse<String> page = as(token, address);
      all.addAll(ids(page.body()));
      String links = page.headers().firstValue("link").orElse("");
      assertThat(links).contains("rel=\"prev\"");
      Matcher next = NEXT.matcher(links);
      address = next.find() ? "GET " + next.group(1) : null;
    }
    return all;
  }

  static List<String> fieldsOfEach(JsonElement entities, String... paths) {
    return StreamSupport.stream(entities.getAsJsonArray().spliterator(), false)
        .map(each -> fields(each, paths))
        .toList();
  }

  protected static String next(BufferedReader events, String event) throws Exception {
    String first = events.readLine();
    for (int beats = 0; beats < HEARTBEATS_MAX && ":".equals(first); beats++) {
      first = events.readLine();
    }
    assertThat(first).isEqualTo("event: " + event);
    String data = events.readLine();
    assertThat(events.readLine()).isEmpty();
    return data.replaceFirst("^data: ", "");
  }

  /** Opens a live stream as browsers do. They cannot send a header with it. */
  protected BufferedReader listen(String token, String stream) throws Exception {
    HttpResponse<InputStream> answer =
        http.client()
            .send(
                http.request(
                        "/api/v1/streaming/%s%saccess_token=%s"
                            .formatted(stream, stream.contains("?") ? "&" : "?", token))
                    .build(),
                StreamedBody.HANDLER);
    assertThat(answer.headers().firstValue("content-type")).contains("text/event-stream");
    return new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
  }
}
