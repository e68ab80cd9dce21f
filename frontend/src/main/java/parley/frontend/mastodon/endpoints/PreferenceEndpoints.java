package parley.frontend.mastodon.endpoints;

import com.google.common.base.Strings;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.QuoteEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.web.Response;
import parley.log.More;
import parley.proto.v1.GetPreferencesRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.UpdatePreferencesRequest;

/** Reads and changes the default visibility, language and quote policy of new posts. */
final class PreferenceEndpoints {
  private static final String PRIVACY = "source[privacy]";
  static final String LANGUAGE = "source[language]";
  static final String QUOTE_POLICY = "source[quote_policy]";

  /** The possible defaults, from the widest audience to the narrowest. */
  private static final List<String> VISIBILITIES = List.of("public", "unlisted", Entities.PRIVATE);

  private PreferenceEndpoints() {}

  /** In an open community, a program without a token gets the defaults of a new user. */
  static Response get(AppRequest request) {
    boolean isAnonymous = request.user().isEmpty() && !Lookups.isClosed(request.read().community());
    Preferences own = isAnonymous ? Preferences.getDefaultInstance() : read(request);
    return Response.json(
        Json.object(
            "posting:default:visibility",
            AccountEntities.defaultVisibility(own),
            "posting:default:sensitive",
            false,
            "posting:default:language",
            Strings.emptyToNull(own.getLanguage()),
            "posting:default:quote_policy",
            QuoteEntities.POLICIES.get(own.getQuotePolicy()),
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

  /** Returns whether the app has sent a default visibility that Parley supports. */
  static boolean hasVisibility(AppRequest request) {
    return VISIBILITIES.contains(request.form().value(PRIVACY));
  }

  /** Refuses any other default visibility. */
  static void refuseUnknownVisibility(AppRequest request) {
    if (request.form().has(PRIVACY) && !hasVisibility(request)) {
      throw AppErrors.impossible(
          Text.of("Choose public, unlisted or followers only as the default for your posts."));
    }
  }

  /** Stores the default visibility if it has fewer readers than the old one. */
  static void narrowVisibility(AppRequest request, Preferences old) {
    if (hasVisibility(request) && narrowing(request, old) > 0) {
      saveVisibility(request);
    }
  }

  /** Stores the default visibility if it has more readers than the old one. */
  static void widenVisibility(AppRequest request, Preferences old) {
    if (hasVisibility(request) && narrowing(request, old) < 0) {
      saveVisibility(request);
    }
  }

  private static int narrowing(AppRequest request, Preferences old) {
    return VISIBILITIES.indexOf(request.form().value(PRIVACY))
        - VISIBILITIES.indexOf(AccountEntities.defaultVisibility(old));
  }

  private static void saveVisibility(AppRequest request) {
    String visibility = request.form().value(PRIVACY);
    save(
        request,
        UpdatePreferencesRequest.newBuilder()
            .setUnlisted(visibility.equals("unlisted"))
            .setFollowersOnly(visibility.equals(Entities.PRIVATE)));
  }

  /** Stores the default language if it is valid and differs. Apps also send an unchanged one. */
  static void updateLanguage(AppRequest request, Preferences old) {
    request
        .form()
        .field(LANGUAGE)
        .map(code -> code.strip().replace('_', '-'))
        .filter(code -> code.isEmpty() || More.isLanguage(code))
        .filter(code -> !code.equals(old.getLanguage()))
        .ifPresent(code -> save(request, UpdatePreferencesRequest.newBuilder().setLanguage(code)));
  }

  /** Stores the default quote policy if the app has sent another one. */
  static void updateQuotePolicy(AppRequest request, Preferences old) {
    QuoteEndpoints.policy(request.form(), QUOTE_POLICY)
        .filter(policy -> policy != old.getQuotePolicy())
        .ifPresent(
            policy -> save(request, UpdatePreferencesRequest.newBuilder().setQuotePolicy(policy)));
  }

  private static void save(AppRequest request, UpdatePreferencesRequest.Builder change) {
    request.call(ParleyGrpc.getUpdatePreferencesMethod(), change.setUser(request.self()).build());
  }

  /**
   * Stores the app's language for push notifications. They stay as they are if the hosts cannot
   * store it yet.
   */
  static void reportLanguage(AppRequest request) {
    try {
      save(
          request, UpdatePreferencesRequest.newBuilder().setDeviceLocale(request.language().tag()));
    } catch (StatusRuntimeException e) {
      if (!AppErrors.hasCode(e, Status.Code.FAILED_PRECONDITION)) {
        throw e;
      }
    }
  }
}
