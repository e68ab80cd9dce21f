package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.RawHttp;
import parley.log.Command;
import parley.log.More;
import parley.log.PostCommands.PostKey;

/** The home timeline as server-sent events, and posts as lines of JSON. */
@Tag("system")
class EventsTest {
  private static final Pattern TEXT = Pattern.compile("\"text\":\"(\\w+)\"");
  private static final Pattern ID = Pattern.compile("id: (\\S+)");

  // One per test, because a new stream can include the last post of the test before.
  @AutoClose private final FakeCluster cluster = Loopback.cluster();

  @BeforeEach
  void createUsers() {
    cluster.store().createUsers("author", "reader");
    cluster.store().follow("reader", "author");
  }

  private RawHttp ask(int host, String path, String headers) throws Exception {
    return new RawHttp(cluster.frontend(host).webPort())
        .send("GET " + path + " HTTP/1.1\nHost: x\n" + headers + "\n");
  }

  private static String find(Pattern pattern, String event) {
    Matcher found = pattern.matcher(event);
    assertThat(found.find()).as(event).isTrue();
    return found.group(1);
  }

  private static List<String> readTexts(RawHttp client, int posts) throws Exception {
    List<String> texts = new ArrayList<>();
    while (texts.size() < posts) {
      String event = client.readTo("\n\n");
      if (event.contains("event: post\n")) {
        texts.add(find(TEXT, event));
      }
    }
    return texts;
  }

  @Test
  void eventsGoOnAtAnotherHostBehindTheLastOneSeen() throws Exception {
    String cursor;
    try (RawHttp client = ask(1, "/v1/users/reader/home/events", "")) {
      assertThat(client.readTo("\r\n\r\n")).contains("200 OK", "content-type: text/event-stream");
      assertThat(client.readTo("\n\n")).contains("event: cursor\n");
      cluster.store().post("author", "one");
      String event = client.readTo("\n\n");
      assertThat(event).contains("event: post\n", "\"text\":\"one\"");
      cursor = find(ID, event);
    }
    cluster.store().post("author", "two");
    cluster.store().post("author", "three");
    try (RawHttp byHeader =
            ask(2, "/v1/users/reader/home/events?cursor=old", "Last-Event-ID: " + cursor + "\n");
        RawHttp byQuery = ask(2, "/v1/users/reader/home/events?cursor=" + cursor, "")) {
      assertThat(readTexts(byHeader, 2)).containsExactly("two", "three");
      assertThat(readTexts(byQuery, 2)).containsExactly("two", "three");
    }
  }

  @Test
  void editsAndMessagesHaveNamesOfTheirOwn() throws Exception {
    FakeStore store = cluster.store();
    String token = "Authorization: Bearer %s\n".formatted(store.signUp("ann"));
    store.signUp("bob");
    store.follow("ann", "bob");
    long post = store.post("bob", "Tee");
    try (RawHttp client = ask(1, "/v1/users/ann/home/events?withMessages", token)) {
      client.readTo("event: cursor\n");
      store.commit(new Command.EditPost("bob", post, "Tea", More.NONE));
      store.commit(
          new Command.TalkMessage("bob", 0, List.of("ann"), "Hi", More.NONE, PostKey.NONE));
      client.readTo("event: edited\n");
      assertThat(client.readTo("\n\n"))
          .contains("\"edited\":{", "\"index\":\"%d\"".formatted(post));
      client.readTo("event: message\n");
      assertThat(client.readTo("\n\n")).contains("\"message\":{", "\"text\":\"Hi\"");
    }
  }

  @Test
  void theInboxTakesTheCursorFromNobody() throws Exception {
    try (RawHttp client = ask(1, "/v1/users/reader/home/events?withInbox", "")) {
      assertThat(client.readTo("event: inbox\n")).containsOnlyOnce("\nid: ");
      assertThat(client.readTo("\n\n"))
          .startsWith("data: {\"cursor\":\"\",\"inbox\":{\"unread\":0");
    }
  }

  @Test
  void aWrongCursorIsToldByTheStatus() throws Exception {
    try (RawHttp client = ask(1, "/v1/users/reader/home/events?cursor=old", "")) {
      assertThat(client.readAnswer()).contains("400 Bad Request", "\"field\":\"cursor\"");
    }
    try (RawHttp client = ask(1, "/v1/users/reader/home/events", "Last-Event-ID: c1.7.0\n")) {
      assertThat(client.readAnswer())
          .contains(
              "400 Bad Request",
              "is from before this cluster was restored: start again without it");
    }
    try (RawHttp client = ask(1, "/v1/users/nobody/home/events", "")) {
      assertThat(client.readAnswer()).contains("404 Not Found", "nobody");
    }
  }

  @Test
  void aSlowReaderMissesNothing() throws Exception {
    int posts = 1_500;
    try (RawHttp slow = ask(1, "/v1/users/reader/home/events", "");
        RawHttp other = ask(1, "/v1/users/reader/home/events", "")) {
      slow.readTo("event: cursor");
      other.readTo("event: cursor");
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < posts; i++) {
        expected.add("x".repeat(4_000) + i);
        cluster.store().post("author", expected.get(i));
      }
      assertThat(readTexts(other, posts)).isEqualTo(expected);
      assertThat(readTexts(slow, posts)).isEqualTo(expected);
    }
  }

  @Test
  void postsAreTakenLineByLineAndAcknowledged() throws Exception {
    try (RawHttp client = new RawHttp(cluster.frontend(1).webPort())) {
      client.send(
          "POST /v1/users/author/posts:stream HTTP/1.1\nHost: x\nTransfer-Encoding: chunked\n\n");
      sendPiece(client, "{\"opening\":{\"writer\":\"18446744073709551615\"}}\n{\"post\":{\"seq");
      sendPiece(client, "uence\":\"1\",\"text\":\"one\"}}\n");
      assertThat(client.readTo("}]}\n")).contains("200 OK", "\"sequence\":\"1\"");
      sendPiece(client, "{\"post\":{\"sequence\":\"2\",\"text\":\"two\"}}");
      client.send("0\n\n");
      assertThat(client.readTo("}]}\n")).contains("\"sequence\":\"2\"");
      assertThat(client.readTo("0\r\n\r\n")).endsWith("0\r\n\r\n");
      client.send("GET /livez HTTP/1.1\nHost: x\n\n");
      assertThat(client.readAnswer()).endsWith("ok\n");
    }
  }

  @Test
  void aLineThatIsWrongEndsTheStreamWithItsReason() throws Exception {
    try (RawHttp client = new RawHttp(cluster.frontend(1).webPort())) {
      client.send(
          "POST /v1/users/author/posts:stream HTTP/1.1\nHost: x\nTransfer-Encoding: chunked\n\n");
      sendPiece(client, "{\"opening\":{\"writer\":\"7\"}}\n{\"post\":{\"sequence\":\"1\"}}\n");
      client.readTo("}]}\n");
      sendPiece(client, "{\"post\":{\"number\":\"2\"}}\n");
      assertThat(client.readTo("}\n")).contains("\"code\":\"INVALID_ARGUMENT\"", "number");
      assertThat(client.readTo("never")).endsWith("0\r\n\r\n");
    }
  }

  @Test
  void aStreamEndsWhereItsBodyIsNoHttpAnyMore() throws Exception {
    try (RawHttp client = new RawHttp(cluster.frontend(1).webPort())) {
      client.send(
          "POST /v1/users/author/posts:stream HTTP/1.1\nHost: x\nTransfer-Encoding: chunked\n\n");
      sendPiece(client, "{\"opening\":{\"writer\":\"7\"}}\n{\"post\":{\"sequence\":\"1\"}}\n");
      client.readTo("}]}\n");
      client.send("xyz\n");
      assertThat(client.readTo("never")).isEqualTo("\r\n");
    }
  }

  private static void sendPiece(RawHttp client, String lines) throws Exception {
    client.send(Integer.toHexString(lines.replace("\n", "\r\n").length()) + "\n" + lines + "\n");
  }
}
