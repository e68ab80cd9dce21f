package parley.frontend.push;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;

/**
 * A notification for a phone, in the form that apps made for Mastodon know.
 *
 * @param id the index of the notification
 * @param type mention, favourite, reblog or follow. Some apps refuse all other words
 * @param icon the path of a picture
 * @param url the path that Parley's page opens
 * @param topic a push service keeps only the newest waiting message of a topic; empty for none. The
 *     service gets only a keyed hash of it
 * @param isUrgent whether the message should wake a phone that saves its battery
 */
public record PushMessage(
    long id,
    String type,
    Text title,
    Text body,
    String icon,
    String url,
    String topic,
    boolean isUrgent) {

  byte[] encode(String origin, String accessToken, Language language) {
    JsonObject json = new JsonObject();
    json.addProperty("access_token", accessToken);
    json.addProperty("preferred_locale", language.tag());
    json.addProperty("notification_id", id);
    json.addProperty("notification_type", type);
    json.addProperty("icon", origin + icon);
    json.addProperty("title", title.in(language));
    json.addProperty("body", body.in(language));
    json.addProperty("url", url);
    return json.toString().getBytes(UTF_8);
  }
}
