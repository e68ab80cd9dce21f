package parley.frontend.mastodon.endpoints;

import com.google.common.base.Strings;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.GetPreferencesRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.UpdatePreferencesRequest;

/** Reads and changes the default visibility and language of new posts. */
final class PreferenceEndpoints {
  private PreferenceEndpoints() {}

  /** In an open community, a program without a token gets the defaults of a new user. */
  static Response get(AppRequest request) {
    boolean isAnonymous = request.user().isEmpty() && !AppRequest.isClosed(request.community());
    Preferences own = isAnonymous ? Preferences.getDefaultInstance() : read(request);
    return Response.json(
        Json.object(
            "posting:default:visibility",
            own.getUnlisted() ? "unlisted" : "public",
            "posting:default:sensitive",
            false,
            "posting:default:language",
            Strings.emptyToNull(own.getLanguage()),
            "reading:expand:media",
            "default",
            "reading:expand:spoilers",
            false));
  }

  static Preferences read(AppRequest request) {
    return request.call(
        ParleyGrpc.getGetPreferencesMethod(),
        GetPreferencesRequest.newBuilder().setUser(request.self()).build());
  }

  /**
   * Stores the fields of {@code source} that differ. Apps also send unchanged ones, even before all
   * hosts know records.
   */
  static void update(AppRequest request) {
    String privacy = request.value("source[privacy]");
    if (!List.of("", "public", "unlisted").contains(privacy)) {
      throw AppErrors.impossible(
          Text.of("Your posts are public or unlisted here. Choose one of these as the default."));
    }
    Preferences old = read(request);
    UpdatePreferencesRequest.Builder change =
        UpdatePreferencesRequest.newBuilder().setUser(request.self());
    if (privacy.equals(old.getUnlisted() ? "public" : "unlisted")) {
      change.setUnlisted(!old.getUnlisted());
    }
    request
        .field("source[language]")
        .map(code -> code.strip().replace('_', '-'))
        .filter(code -> !code.equals(old.getLanguage()))
        .ifPresent(change::setLanguage);
    if (change.hasUnlisted() || change.hasLanguage()) {
      request.call(ParleyGrpc.getUpdatePreferencesMethod(), change.build());
    }
  }

  /**
   * Stores the app's language for push notifications. They stay as they are if the hosts cannot
   * store it yet.
   */
  static void reportLanguage(AppRequest request) {
    try {
      request.call(
          ParleyGrpc.getUpdatePreferencesMethod(),
          UpdatePreferencesRequest.newBuilder()
              .setUser(request.self())
              .setDeviceLocale(request.language().tag())
              .build());
    } catch (StatusRuntimeException e) {
      if (!AppErrors.hasCode(e, Status.Code.FAILED_PRECONDITION)) {
        throw e;
      }
    }
  }
}
