package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member creates a calendar address on her phone, and Debian's vdirsyncer follows it. */
@Tag("system")
class CalendarIT extends SingleHost {
  private static final String CONFIG =
      """
      [general]
      status_path = "%1$s/status"
      [pair club]
      a = "parley"
      b = "phone"
      collections = null
      [storage parley]
      type = "http"
      url = "%2$s"
      [storage phone]
      type = "filesystem"
      path = "%1$s"
      fileext = ".ics"
      """;

  @TempDir private Path folder;
  private String session = "";

  @Test
  void aCalendarFollowsAMoveACancellationAndTheEndOfItsAddress() throws Exception {
    Apps.assumeInstalled("vdirsyncer", "command -v vdirsyncer", folder);
    Phone ann = member("ann");
    session =
        call("POST", "/v1/tokens", "{'name': 'ann', 'password': '%s'}".formatted(PASSWORD))
            .get("token")
            .getAsString();
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(3);
    String match =
        """
        {'requestId': '1', 'text': 'Match', 'poll': {'options': ['Drive'], 'durationSeconds': 3600,
        'sheet': {'names': 'AUTHOR', 'event': {'startTime': '%sT10:00:00Z', 'location': 'Park'}}}}
        """
            .formatted(day);
    String sheet =
        "/v1/posts/"
            + call("POST", "/v1/users/ann/posts", match).get("index").getAsString()
            + "/sheet";
    call("PUT", sheet + "/answers/ann", "{'choices': [0]}");

    ann.load("/")
        .has("main h1")
        .tap("[data-menu]")
        .has(".bar > [href='/upcoming']:not([hidden])")
        .tap("#more [href='/upcoming']:not([hidden])")
        .has("[data-upcoming]")
        .checkDocument("upcoming");
    ann.act("create-calendar").has("dialog[open]").checkDocument("calendar-provider");
    ann.tap("dialog[open] .primary")
        .has("[data-secret=calendar]")
        .checkDocument("calendar-address");
    String address =
        (String) ann.reader().run("return document.querySelector('[data-secret]').textContent");
    ann.act("token-saved").has("[data-script-token]");
    Files.writeString(folder.resolve("config"), CONFIG.formatted(folder, address));
    Apps.run("vdirsyncer -c '%s/config' discover".formatted(folder), folder);
    assertThat(syncOneEvent()).contains("SUMMARY:Match (Drive)", "T100000Z", "LOCATION:Park");

    call(
        "PATCH",
        sheet,
        "{'user': 'ann', 'event': {'startTime': '%sT11:00:00Z', 'location': 'Gym'}}"
            .formatted(day));
    assertThat(syncOneEvent()).contains("T110000Z", "LOCATION:Gym");

    call("PATCH", sheet, "{'user': 'ann', 'cancel': true}");
    assertThat(syncOneEvent()).contains("STATUS:CANCELLED");

    ann.act("delete-token").confirm().lacks("[data-script-token]");
    assertThat(syncOneEvent()).contains("address has ended");
    String token = address.replaceAll(".*/hooks/|/calendar.ics.*", "");
    assertThat(
            Apps.run(
                "grep -rlF '%s' '%s' || test $? = 1".formatted(token, hosts().data(1)), folder))
        .as("files with the token")
        .isEmpty();
  }

  @Test
  void aCalendarFollowsAChangedSeries() throws Exception {
    Apps.assumeInstalled("vdirsyncer", "command -v vdirsyncer", folder);
    String account = "{'name': 'coach', 'password': '%s'}".formatted(PASSWORD);
    send(request(1, "/v1/users").POST(BodyPublishers.ofString(account.replace('\'', '"'))));
    session = call("POST", "/v1/tokens", account).get("token").getAsString();
    call("POST", "/v1/groups", "{'user': 'coach', 'group': 'team'}");
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(10);
    String training =
        """
        {'group': 'team', 'everyWeeks': 1, 'lastDay': '%s', 'post': {'author': 'coach', 'requestId': '1', 'text': 'Training',
        'poll': {'options': ['Yes'], 'sheet': {'names': 'AUTHOR',
        'event': {'startTime': '%sT10:00:00Z', 'timeZone': 'UTC', 'location': 'Park'}}}}}
        """
            .formatted(day.plusWeeks(2), day);
    String series =
        "/v1/users/coach/series/" + call("POST", "/v1/series", training).get("id").getAsString();
    String token =
        call("POST", "/v1/users/coach/script-tokens", "{'label': 'phone', 'access': 'CALENDAR'}")
            .get("token")
            .getAsString();
    Files.writeString(
        folder.resolve("config"),
        CONFIG.formatted(folder, request(1, "/hooks/" + token + "/calendar.ics").build().uri()));
    Apps.run("vdirsyncer -c '%s/config' discover".formatted(folder), folder);
    assertThat(sync().lines()).filteredOn("LOCATION:Park"::equals).hasSize(3);

    call("PATCH", series, "{'number': 1, 'following': true, 'location': 'Gym'}");
    call("PATCH", series, "{'number': 2, 'skipped': true}");
    // The first date is now near enough to be posted.
    call("PATCH", series, "{'startTime': '%sT11:00:00Z'}".formatted(day.minusWeeks(1)));
    await().atMost(Duration.ofSeconds(60)).until(() -> sync().contains("/posts/"));

    String events = sync();
    // It replaces each UID with a hash of the event, so SeriesTest checks the identities.
    assertThat(events.lines()).filteredOn("BEGIN:VEVENT"::equals).hasSize(3);
    assertThat(events)
        .containsOnlyOnce("LOCATION:Park")
        .containsOnlyOnce("T110000Z")
        .containsOnlyOnce("STATUS:CANCELLED");

    call("DELETE", series, "");
    assertThat(syncOneEvent()).contains("T110000Z");
  }

  private String sync() throws Exception {
    return Apps.run(
        "cd '%s' && no_proxy='*' vdirsyncer -c config sync && cat ./*.ics".formatted(folder),
        folder);
  }

  private String syncOneEvent() throws Exception {
    String events = sync();
    assertThat(events).containsOnlyOnce("BEGIN:VEVENT");
    return events;
  }

  private JsonObject call(String method, String path, String json) throws Exception {
    HttpResponse<String> answer =
        send(
            request(1, path)
                .header("authorization", "Bearer " + session)
                .header("parley-features", "groups")
                .method(method, BodyPublishers.ofString(json.replace('\'', '"'))));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body()).getAsJsonObject();
  }
}
