package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apps send settings that Parley lacks together with others, which must take effect. */
class UnsupportedSettingsTest extends MastodonTest {
  private static final String UPDATE = "PATCH /api/v1/accounts/update_credentials";
  private static final String SELF = "GET /api/v1/accounts/verify_credentials";

  @ParameterizedTest
  @CsvSource({
    "hide_collections, true, hide_collections, false",
    "discoverable, false, discoverable, true",
    "indexable, false, indexable, true",
    "bot, true, bot, false",
    "attribution_domains[], example.org, source.privacy, public",
    "source[sensitive], true, source.sensitive, false",
    "source[privacy], direct, source.privacy, public",
    "source[language], Klingon, source.privacy, public"
  })
  void theLockAndTheProfileTakeEffect(String field, String value, String shown, String state)
      throws Exception {
    JsonElement account = json(alice, UPDATE, field, value, "locked", "true", "display_name", "Al");

    assertThat(fields(account, "locked", "display_name", shown)).isEqualTo("true Al " + state);
    assertThat(fields(json(bob, "POST /api/v1/accounts/1/follow"), "following", "requested"))
        .isEqualTo("false true");
  }

  @ParameterizedTest
  @CsvSource({"fields_attributes[0][value], nameless", "avatar, data:image/png", "note, a\0b"})
  void aFailureAppliesRestrictionsAndLiftsNone(String field, String value) throws Exception {
    assertThat(
            refusal(as(alice, UPDATE, field, value, "locked", "1", "source[privacy]", "private")))
        .startsWith("422");
    assertThat(fields(json(alice, SELF), "locked", "source.privacy")).isEqualTo("true private");

    assertThat(refusal(as(alice, UPDATE, field, value, "locked", "0", "source[privacy]", "public")))
        .startsWith("422");
    assertThat(fields(json(alice, SELF), "locked", "source.privacy")).isEqualTo("true private");
  }

  @Test
  void aFollowTakesEffectAndOnlyTheSettingAloneIsRefused() throws Exception {
    String follow = "POST /api/v1/accounts/2/follow";
    assertThat(fields(json(alice, follow, "languages[]", "de"), "following", "showing_reblogs"))
        .isEqualTo("true true");
    assertThat(fields(json(alice, follow, "languages[]", "de", "notify", "true"), "notifying"))
        .isEqualTo("true");
    assertThat(refusal(as(alice, follow, "languages[]", "de")))
        .contains("422", "choose the languages");
  }

  @Test
  void aFilterKeepsItsKnownOptions() throws Exception {
    JsonElement filter =
        json(
            alice,
            "POST /api/v2/filters",
            "title",
            "Cats",
            "context[]",
            "explore",
            "context[]",
            "home",
            "filter_action",
            "half_warn");
    assertThat(filter.getAsJsonObject().get("context")).hasToString("[\"home\"]");
    assertThat(fields(filter, "filter_action")).isEqualTo("warn");
    assertThat(
            refusal(
                as(
                    alice,
                    "PUT /api/v2/filters/" + fields(filter, "id"),
                    "filter_action",
                    "half_warn")))
        .startsWith("422 A filter has no option 'half_warn'");
  }

  @Test
  void aListGetsTheDefaultPolicy() throws Exception {
    JsonElement list = json(alice, "POST /api/v1/lists", "title", "Choir", "replies_policy", "all");
    assertThat(fields(list, "title", "replies_policy")).isEqualTo("Choir list");
  }

  @Test
  void anUnsetMarkerDoesNotLoseTheOther() throws Exception {
    String id = post(alice, "Hi");
    JsonElement markers =
        json(
            alice,
            "POST /api/v1/markers",
            "home[last_read_id]",
            id,
            "notifications[last_read_id]",
            "0");
    assertThat(fields(markers, "home.last_read_id")).isEqualTo(id);
  }
}
