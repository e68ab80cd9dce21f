package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Standing;

/** Members set profile fields and a header picture, and administrators can only remove them. */
class ProfileDetailsTest extends MastodonTest {
  private static final String UPDATE = "PATCH /api/v1/accounts/update_credentials";
  private static final String UPDATE_V1 = "PATCH /v1/users/alice";
  private static final String ROOM = "'fields': {'items': [{'name': 'Room', 'value': '12'}]}";

  private HttpResponse<String> send(String token, String what, String members) throws Exception {
    return http.send(
        what,
        "{" + members.replace('\'', '"') + "}",
        "authorization",
        "Bearer " + token,
        "content-type",
        "application/json");
  }

  private void change(String token, String what, String members) throws Exception {
    HttpResponse<String> answer = send(token, what, members);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private void fillProfile() throws Exception {
    change(alice, UPDATE_V1, ROOM + ", 'header': " + cluster.store().addPicture("alice", ""));
    cluster.store().setStanding("bob", Standing.ADMINISTRATOR);
  }

  private JsonObject user() throws Exception {
    return json(bob, "GET /v1/users/alice").getAsJsonObject();
  }

  private List<String> rows() throws Exception {
    return fieldsOfEach(user().get("fields"), "name", "value");
  }

  @Test
  void valuesStayTextAndAddressesBecomeLinks() throws Exception {
    String value = "<p>x</p> https://example.org";
    JsonObject own =
        json(
                alice,
                UPDATE,
                "fields_attributes[0][name]",
                "Site",
                "fields_attributes[0][value]",
                value)
            .getAsJsonObject();

    assertThat(fieldsOfEach(own.getAsJsonObject("source").get("fields"), "value"))
        .containsExactly(value);
    assertThat(fieldsOfEach(own.get("fields"), "value").get(0))
        .startsWith("&lt;p&gt;x&lt;/p&gt; <a href=\"https://example.org\"")
        .endsWith("</a>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{'name': 'z', 'value': '1'}, {'name': 'a', 'value': '2'}, {'name': 'm', 'value': '3'}]",
        "{'0': {'name': 'z', 'value': '1'}, '1': {'name': 'a', 'value': '2'}, '7': {'name': 'm',"
            + " 'value': '3'}}"
      })
  void fieldsKeepTheirOrder(String sent) throws Exception {
    change(alice, UPDATE, "'fields_attributes': " + sent);
    assertThat(rows()).containsExactly("z 1", "a 2", "m 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[{'name': '', 'value': ''}]"})
  void appsRemoveAllFields(String sent) throws Exception {
    fillProfile();
    change(alice, UPDATE, "'fields_attributes': " + sent);
    assertThat(rows()).isEmpty();
  }

  @Test
  void clientsThatOmitThemKeepThem() throws Exception {
    fillProfile();
    change(alice, UPDATE_V1, "'picture': 0");
    change(alice, UPDATE, "'note': 'New'");
    assertThat(rows()).containsExactly("Room 12");
    assertThat(user().has("header")).isTrue();
  }

  @Test
  void anAdministratorsOlderClientClearsEverything() throws Exception {
    fillProfile();
    change(bob, UPDATE_V1, "'picture': 0");
    assertThat(rows()).isEmpty();
    assertThat(user().has("header")).isFalse();
  }

  @Test
  void anAdministratorRemovesPartsButWritesNone() throws Exception {
    fillProfile();
    assertThat(send(bob, UPDATE_V1, ROOM.replace("12", "13")).body())
        .contains("ONLY_CLEARING_ALLOWED");
    assertThat(send(bob, UPDATE_V1, "'header': 1").body()).contains("ONLY_CLEARING_ALLOWED");
    change(bob, UPDATE_V1, "'fields': {}");
    assertThat(rows()).isEmpty();
    assertThat(user().has("header")).isTrue();
  }

  @Test
  void deletingTheHeadersFileKeepsTheFields() throws Exception {
    fillProfile();
    change(bob, "DELETE /v1/pictures/" + fields(user(), "header.name"), "");
    assertThat(rows()).containsExactly("Room 12");
    assertThat(user().has("header")).isFalse();
  }
}
