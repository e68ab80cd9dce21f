package parley.frontend.v1.personal;

import java.util.List;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.v1.GetPreferencesRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.UpdatePreferencesRequest;

/**
 * Reads and changes the defaults for a user's new posts, who may begin a conversation, and the
 * language of push notifications.
 */
public record PreferenceMethods(PersonalRulesCache personal) {
  public static final List<Rpc<PreferenceMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getGetPreferencesMethod(),
                  "GET /v1/users/{user}/preferences",
                  PreferenceMethods::get)
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(
                  ParleyGrpc.getUpdatePreferencesMethod(),
                  "PATCH /v1/users/{user}/preferences",
                  PreferenceMethods::update)
              .fromAnywhere()
              .needs(TokenScope.WRITE_ACCOUNTS));

  public static final OwnRecords.Type<Preferences> PREFERENCES =
      new OwnRecords.Type<>(RecordKind.PREFERENCES, Preferences.parser(), "preferences");

  /** Each post of an app asks for these, so they come from the cache. */
  private Preferences get(Call call, GetPreferencesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    call.sync();
    call.requireActingAs(user);
    return call.ask(personal.of(user.name())).defaults();
  }

  private Preferences update(Call call, UpdatePreferencesRequest request) {
    NamedUser user = call.user("user", request.getUser());
    checkLanguage("language", request.getLanguage());
    checkLanguage("locale", request.getLocale());
    checkLanguage("device_locale", request.getDeviceLocale());
    if (More.NONE.withPlainFieldsOf(request).flaw().isPresent()) {
      throw new InvalidInput(
          "quote_policy", "the quote_policy can be EVERYBODY, FOLLOWERS or NOBODY");
    }
    Preferences saved =
        PREFERENCES
            .open(call, user)
            .update(
                0,
                "language",
                old -> changed(old.orElse(Preferences.getDefaultInstance()), request));
    // This frontend's cache then has the new defaults.
    call.sync();
    return saved;
  }

  private static void checkLanguage(String field, String tag) {
    if (!tag.isEmpty() && !More.isLanguage(tag)) {
      throw new InvalidInput(
          field,
          "the %s %s is no code of ISO 639, such as 'de'".formatted(field, ApiError.quote(tag)));
    }
  }

  /**
   * Keeps {@code unlisted} set with {@code followers_only}. It is the narrowest default that
   * CreatePost and older clients can apply.
   */
  private static Preferences changed(Preferences old, UpdatePreferencesRequest request) {
    boolean followersOnly =
        request.hasFollowersOnly() ? request.getFollowersOnly() : old.getFollowersOnly();
    boolean unlisted = request.hasUnlisted() ? request.getUnlisted() : old.getUnlisted();
    return old.toBuilder()
        .setFollowersOnly(followersOnly)
        .setQuotePolicy(request.hasQuotePolicy() ? request.getQuotePolicy() : old.getQuotePolicy())
        .setLimitNewTalks(
            request.hasLimitNewTalks() ? request.getLimitNewTalks() : old.getLimitNewTalks())
        .setUnlisted(followersOnly || unlisted)
        .setLanguage(request.hasLanguage() ? request.getLanguage() : old.getLanguage())
        .setLocale(request.hasLocale() ? request.getLocale() : old.getLocale())
        .setDeviceLocale(
            request.hasDeviceLocale() ? request.getDeviceLocale() : old.getDeviceLocale())
        .build();
  }
}
