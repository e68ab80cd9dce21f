package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.FakeStore.PASSWORD;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URLEncoder;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePasskey;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.Standing;

/** A former member's archive needs her second factor, as her sign-in did. */
class FormerMemberFactorsTest {
  @AutoClose private final FakeCluster cluster = FakeCluster.with("webAddress", FakePasskey.ORIGIN);
  private final FakeStore store = cluster.store();
  private final FakePasskey phone = new FakePasskey();
  private FakeAuthenticator authenticator;

  @BeforeEach
  void leave() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    authenticator = FakeAuthenticator.setUp(store, ann, "ann");
    phone.addTo(ann, "ann");
    store.post("ann", "farewell");
    store.commitDeed(new Command.SetStanding("ann", Standing.SUSPENDED, true), 0);
  }

  private static String field(String name, String value) {
    return "&" + name + "=" + URLEncoder.encode(value, UTF_8);
  }

  private byte[] download(String fields) throws Exception {
    Browser browser = cluster.browser(2);
    return browser
        .client()
        .send(ArchiveTest.request(browser, "ann", fields), BodyHandlers.ofByteArray())
        .body();
  }

  private JsonObject refusal(String fields) throws Exception {
    return JsonParser.parseString(new String(download(fields), UTF_8)).getAsJsonObject();
  }

  private void assertDownloads(String fields) throws Exception {
    assertThat(ArchiveTest.unzip(download(fields)).get("posts.json")).contains("farewell");
  }

  @Test
  void passwordNeedsACodeThatWorksOnce() throws Exception {
    JsonObject required = refusal(field("password", PASSWORD));
    assertThat(required.get("reason").getAsString()).isEqualTo("SECOND_FACTOR_REQUIRED");
    String ticket =
        field("ticket", required.getAsJsonObject("metadata").get("ticket").getAsString());
    String code = field("code", authenticator.code());

    assertThat(refusal(code).has("reason")).as("a code alone").isTrue();
    assertDownloads(ticket + code);
    assertThat(refusal(ticket + code).get("reason").getAsString()).isEqualTo("CODE_ALREADY_USED");
    assertDownloads(
        field("password", PASSWORD) + field("code", authenticator.recoveryCodes().get(0)));
  }

  @Test
  void passkeyIsEnough() throws Exception {
    assertDownloads(field("passkey", phone.get(cluster.parleyClient(1))));
  }
}
