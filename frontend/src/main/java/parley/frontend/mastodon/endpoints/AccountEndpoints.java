package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.grpc.Status;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import parley.common.host.UserHandle;
import parley.frontend.error.AppErrors;
import parley.frontend.error.ErrorTexts;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse.Token;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.Preferences;
import parley.proto.v1.ProfileFields;
import parley.proto.v1.Standing;
import parley.proto.v1.UpdateUserRequest;
import parley.proto.v1.User;

/** Shows accounts, and updates the profile of the app's user. */
final class AccountEndpoints {
  static final int PAGE_MAX = 80;

  private static final String LOCKED = "locked";
  private static final String AVATAR = "avatar";
  private static final String HEADER = "header";
  private static final String FIELDS = "fields_attributes";

  /** The fields of a profile's form that may have a file. */
  static final List<String> PICTURES = List.of(AVATAR, HEADER);

  /** An open community lets users read who wait. But apps wait only as long as they get this. */
  private static final Text WAITING =
      Text.of("An administrator will look at your request. You can read and post after that.");

  private AccountEndpoints() {}

  /**
   * Answers with the app's user. Apps call this to learn whose token they have, so check the token.
   * After signing up, they call it again and again until an administrator has approved the user.
   */
  static Response self(AppRequest request) {
    token(request);
    return own(request);
  }

  private static Response own(AppRequest request) {
    User user = named(request, request.self());
    if (user.getStanding() == Standing.WAITING) {
      throw new ErrorTexts.Translatable(Status.PERMISSION_DENIED, WAITING);
    }
    return request
        .entities()
        .accounts()
        .ownAccount(user, PreferenceEndpoints.read(request))
        .response();
  }

  /** Returns the token that the app has sent, without its secret. */
  static Token token(AppRequest request) {
    ListTokensRequest own = ListTokensRequest.newBuilder().setName(request.self()).build();
    return request.call(ParleyGrpc.getListTokensMethod(), own).getTokensList().stream()
        .filter(Token::getCurrent)
        .findFirst()
        .orElseThrow(() -> AppErrors.unauthenticated("the access token is invalid or has expired"));
  }

  /**
   * Applies the settings that Parley supports, and answers with the true state of all. Apps send
   * many at once, and some hide errors. So a failure must never leave the user less protected than
   * intended: restrictions come first, and they are lifted last.
   */
  static Response update(AppRequest request, Map<String, Picture> pictures) {
    Preferences old = restrict(request);
    PreferenceEndpoints.updateQuotePolicy(request, old);
    PreferenceEndpoints.updateLanguage(request, old);
    boolean hasProfile = !pictures.isEmpty() || hasProfileText(request);
    if (hasProfile) {
      updateProfile(request, Maps.transformValues(pictures, Picture::getId));
    }
    for (String field : PICTURES) {
      if (request.form().has(field)) {
        throw AppErrors.impossible("Send the %s as a file, in a form.".formatted(field));
      }
    }
    if (!hasProfile
        && !request.form().has(LOCKED)
        && !request.form().has(PreferenceEndpoints.LANGUAGE)
        && !request.form().has(PreferenceEndpoints.QUOTE_POLICY)
        && !PreferenceEndpoints.hasVisibility(request)) {
      MissingFeatures.refuseSettings(request);
      PreferenceEndpoints.refuseUnknownVisibility(request);
    }
    PreferenceEndpoints.widenVisibility(request, old);
    if (!request.form().flag(LOCKED, true)) {
      FollowRequestEndpoints.setLocked(request, false);
    }
    return own(request);
  }

  /** Applies the settings that protect the user, and returns the earlier preferences. */
  static Preferences restrict(AppRequest request) {
    if (request.form().flag(LOCKED)) {
      FollowRequestEndpoints.setLocked(request, true);
    }
    Preferences old = PreferenceEndpoints.read(request);
    PreferenceEndpoints.narrowVisibility(request, old);
    return old;
  }

  private static boolean hasProfileText(AppRequest request) {
    return request.form().field("display_name").isPresent()
        || request.form().field("note").isPresent()
        || profileFields(request).isPresent();
  }

  static Response removeAvatar(AppRequest request) {
    updateProfile(request, Map.of(AVATAR, 0L));
    return own(request);
  }

  static Response removeHeader(AppRequest request) {
    updateProfile(request, Map.of(HEADER, 0L));
    return own(request);
  }

  /** Changes the fields that the app has sent, and the pictures that have a new id. */
  private static void updateProfile(AppRequest request, Map<String, Long> pictures) {
    UpdateUserRequest.Builder change =
        UpdateUserRequest.newBuilder()
            .setName(request.self())
            .setDisplayName(request.form().field("display_name").orElse(""))
            .setKeepDisplayName(request.form().field("display_name").isEmpty())
            .setAbout(request.form().field("note").orElse(""))
            .setKeepAbout(request.form().field("note").isEmpty());
    Optional.ofNullable(pictures.get(AVATAR)).ifPresent(change::setPicture);
    Optional.ofNullable(pictures.get(HEADER)).ifPresent(change::setHeader);
    profileFields(request).ifPresent(change::setFields);
    request.call(ParleyGrpc.getUpdateUserMethod(), change.build());
  }

  /** Reads the profile fields, if the app has sent any. Apps remove one by sending it blank. */
  private static Optional<ProfileFields> profileFields(AppRequest request) {
    Collection<Map<String, String>> rows = request.form().unevenObjects(FIELDS);
    if (rows.isEmpty() && request.form().has(FIELDS)) {
      throw AppErrors.impossible("Send each of the %s with a name and a value.".formatted(FIELDS));
    }
    ProfileFields.Builder fields = ProfileFields.newBuilder();
    for (Map<String, String> row : rows) {
      String name = row.getOrDefault("name", "").strip();
      String value = row.getOrDefault("value", "").strip();
      if (!name.isEmpty() || !value.isEmpty()) {
        fields.addItemsBuilder().setName(name).setValue(value);
      }
    }
    return rows.isEmpty() && !request.form().hasList(FIELDS)
        ? Optional.empty()
        : Optional.of(fields.build());
  }

  static Response one(AppRequest request) {
    return request.entities().accounts().account(request.read().accountInPath()).response();
  }

  /** Reads some users and groups by their ids, and leaves out those that do not exist. */
  static Response some(AppRequest request) {
    List<User> wanted =
        request.form().ids("id").stream()
            .distinct()
            .map(id -> User.newBuilder().setId(id).build())
            .toList();
    if (wanted.size() > PAGE_MAX) {
      throw AppErrors.impossible("ask for %d accounts at most".formatted(PAGE_MAX));
    }
    return JsonText.array(accounts(request, wanted)).response();
  }

  static Response named(AppRequest request) {
    User found = named(request, request.form().value("acct"));
    Entities entities = request.entities();
    return request
        .groups()
        .withId(found.getId())
        .map(entities.accounts()::groupAccount)
        .orElseGet(() -> entities.accounts().account(found))
        .response();
  }

  /** Reads the user or group with a name, which may have a host behind it. */
  private static User named(AppRequest request, String written) {
    List<User> found =
        PageAddress.ofHandle(written)
            .map(address -> address.users(request))
            .orElseGet(() -> request.read().findAccount(UserHandle.name(written)));
    return Lookups.first(found, "there is no user " + written);
  }

  /** Answers with one page of a list of users. */
  static Response list(AppRequest request, ForwardPage.Source<User> source) {
    return list(request, request.entities().accounts()::account, source);
  }

  static Response list(
      AppRequest request, Function<User, JsonText> entity, ForwardPage.Source<User> source) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    ForwardPage<User> page = ForwardPage.read(pageLinks, User::getId, source);
    return pageLinks.answer(page, User::getId, Lists.transform(page.items(), entity::apply));
  }

  /** Completes the users of a list that has no times of last posts. */
  static ForwardPage.Source<User> withLastPosts(
      AppRequest request, ForwardPage.Source<User> source) {
    return (size, token) -> {
      ForwardPage<User> page = source.read(size, token);
      return new ForwardPage<>(reread(request, page.items()), page.next());
    };
  }

  private static List<User> reread(AppRequest request, List<User> listed) {
    List<Long> ids = Lists.transform(listed, User::getId);
    return ids.isEmpty() ? listed : request.read().users(ids, request.viewer());
  }

  /**
   * Converts users or {@linkplain AccountEntities#asUser groups} of which only the ids are known.
   */
  static List<JsonText> accounts(AppRequest request, List<User> listed) {
    AccountEntities accounts = request.entities().accounts();
    Map<Long, JsonText> ofUsers = new HashMap<>();
    reread(request, listed).forEach(user -> ofUsers.put(user.getId(), accounts.account(user)));
    return request
        .groups()
        .fillIn(Lists.transform(listed, User::getId), ofUsers, accounts::groupAccount);
  }
}
