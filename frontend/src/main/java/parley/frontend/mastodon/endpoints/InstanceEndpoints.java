package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.host.PictureFormats;
import parley.frontend.clips.ClipFormat;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Html;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Lookups;
import parley.frontend.oauth.SignInPage;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.PictureSize;
import parley.frontend.web.Response;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.ProfileDetails;
import parley.log.RecordKind;
import parley.proto.v1.Cluster;
import parley.proto.v1.Community;
import parley.proto.v1.GetLogoRequest;
import parley.proto.v1.GetRetentionRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Retention;

/**
 * Describes the community and its limits, which apps read before anybody signs in. In a closed
 * community, {@code parley.v1} gives strangers no numbers and no administrators.
 */
final class InstanceEndpoints {
  /**
   * Apps read the version first, to learn which calls they may make. Mastodon.py reads only its
   * numbers.
   */
  static final String VERSION = "4.2.0 (compatible; Parley)";

  private static final Text ABOUT = Text.of("Follow people, and read what they write.");

  /**
   * The most bytes that a usual character takes. So a post that an app counts as short enough is
   * accepted.
   */
  private static final int CHARACTER_BYTES = 4;

  /**
   * From 2 on, apps read grouped notifications. The official Android app needs that, because it
   * crashes on a report in the older form. From 7 on, apps offer quotes.
   */
  private static final int API_VERSION = 7;

  private static final Text LINK_NEEDED = Text.of("You need a link from an administrator to join.");

  private static final Pattern E_MAIL = Pattern.compile("[\\w.+-]+@[\\w-]+(\\.[\\w-]+)+");

  private InstanceEndpoints() {}

  /** Answers in the form of Mastodon 3, which most programs still read. */
  static Response first(AppRequest request) {
    return Response.json(first(request, request.read().community(), request.read().cluster()));
  }

  private static JsonObject first(AppRequest request, Community community, Cluster cluster) {
    Optional<JsonText> contact = administrator(request, community);
    JsonObject stats =
        object(
            "user_count",
            cluster.getUsers(),
            "status_count",
            cluster.getPosts(),
            "domain_count",
            1);
    return object(
        "uri", domain(request),
        "title", SignInPage.communityName(community),
        "short_description", about(request, community),
        "description", Html.escape(about(request, community)),
        "email", eMail(community),
        "version", VERSION,
        "urls", object("streaming_api", streaming(request)),
        "stats", stats,
        "thumbnail", logo(request, community).orElse(null),
        "languages", List.of("en"),
        "registrations", takesSignUps(community),
        "approval_required", community.getJoiners() == Community.Who.APPROVED,
        "invites_enabled", false,
        "configuration", configuration(request, community),
        "contact_account", contact.orElse(null),
        "rules", rules(community));
  }

  /** Answers in the form of Mastodon 4. */
  static Response second(AppRequest request) {
    return Response.json(second(request, request.read().community()));
  }

  private static JsonObject second(AppRequest request, Community community) {
    Optional<JsonText> contact = administrator(request, community);
    JsonObject registrations =
        object(
            "enabled",
            takesSignUps(community),
            "approval_required",
            community.getJoiners() == Community.Who.APPROVED,
            "message",
            takesSignUps(community) ? null : "<p>" + LINK_NEEDED.html(request.language()) + "</p>");
    return object(
        "domain",
        domain(request),
        "title",
        SignInPage.communityName(community),
        "version",
        VERSION,
        "api_versions",
        object("mastodon", API_VERSION),
        "source_url",
        "",
        "description",
        about(request, community),
        "usage",
        object("users", object("active_month", 0)),
        "thumbnail",
        object("url", logo(request, community).orElse(request.http().origin() + "/avatar.png")),
        "icon",
        icons(request, community),
        "languages",
        List.of("en"),
        "configuration",
        configuration(request, community),
        "registrations",
        registrations,
        "contact",
        object("email", eMail(community), "account", contact.orElse(null)),
        "rules",
        rules(community));
  }

  private static Optional<String> logo(AppRequest request, Community community) {
    return Optional.of(community.getLogoPath())
        .filter(path -> !path.isEmpty())
        .map(request.http().origin()::concat);
  }

  private static List<JsonObject> icons(AppRequest request, Community community) {
    if (community.getLogoPath().isEmpty()) {
      return List.of();
    }
    int side =
        request.call(ParleyGrpc.getGetLogoMethod(), GetLogoRequest.getDefaultInstance()).getSize();
    return List.of(
        object("src", logo(request, community).orElseThrow(), "size", side + "x" + side));
  }

  /** Answers with the community's description, contact and retention, which strangers may read. */
  static Response extendedDescription(AppRequest request) {
    Community community = request.read().community();
    String contact = community.getContact();
    String text =
        community.getAbout()
            + (contact.isEmpty()
                ? ""
                : "\n\n" + Text.of("Contact: {contact}", contact).in(request.language()))
            + retention(request);
    String html =
        text.isBlank()
            ? ""
            : Html.of(text.strip(), request.http().origin(), name -> Optional.empty());
    return Response.json(object("updated_at", null, "content", html));
  }

  private static String retention(AppRequest request) {
    Retention.Rule rule =
        request
            .call(ParleyGrpc.getGetRetentionMethod(), GetRetentionRequest.getDefaultInstance())
            .getCommunity();
    List<Text> sentences = new ArrayList<>();
    if (rule.getDays() != 0) {
      sentences.add(
          Text.of(
              "Posts and private messages are deleted automatically, except pinned posts and open"
                  + " polls. Maximum age in days: {days}",
              rule.getDays()));
    }
    if (rule.getPendingDays() != 0) {
      sentences.add(
          Text.of(
              "A new rule starts within a day. It deletes posts and private messages, except pinned"
                  + " posts and open polls. Maximum age in days: {days}",
              rule.getPendingDays()));
    }
    return sentences.stream()
        .map(sentence -> "\n\n" + sentence.in(request.language()))
        .collect(Collectors.joining());
  }

  /** Lists the languages that apps offer for a post: those of ISO 639-1. */
  static Response languages(AppRequest request) {
    List<JsonObject> languages =
        Stream.of(Locale.getISOLanguages())
            .map(Locale::forLanguageTag)
            .distinct() // former codes such as "iw" stand for the current ones
            .map(language ->
                object(
                    "code", language.toLanguageTag(),
                    "name", language.getDisplayLanguage(Locale.ENGLISH)))
            .toList();
    return Response.json(Json.array(languages));
  }

  static Response rules(AppRequest request) {
    return Response.json(Json.array(rules(request.read().community())));
  }

  private static List<JsonObject> rules(Community community) {
    return rulesById(community).entrySet().stream()
        .map(rule -> object("id", rule.getKey(), "text", rule.getValue(), "hint", ""))
        .toList();
  }

  /** Returns the rules that were not given up, in order. The id of a rule is its number. */
  static Map<String, String> rulesById(Community community) {
    Map<String, String> rules = new LinkedHashMap<>();
    for (int i = 0; i < community.getRulesCount(); i++) {
      if (!community.getRules(i).isEmpty()) {
        rules.put(Integer.toString(i + 1), community.getRules(i));
      }
    }
    return rules;
  }

  private static String about(AppRequest request, Community community) {
    return community.getAbout().isEmpty() ? ABOUT.in(request.language()) : community.getAbout();
  }

  /** Returns whether people can sign up without a link. */
  static boolean takesSignUps(Community community) {
    return community.getJoiners() != Community.Who.INVITED;
  }

  /**
   * Returns the address in the contact, because apps offer to write to it. Returns the whole
   * contact if it has none, because apps have no other place to show it.
   */
  private static String eMail(Community community) {
    Matcher address = E_MAIL.matcher(community.getContact());
    return address.find() ? address.group() : community.getContact();
  }

  /** Reads the first administrator whom the caller may know. Apps have room for one. */
  private static Optional<JsonText> administrator(AppRequest request, Community community) {
    List<String> names = community.getAdministratorsList();
    Entities entities = request.read().naming(names.stream());
    return names.stream()
        .map(entities.users()::get)
        .filter(Objects::nonNull)
        .findFirst()
        .map(entities.accounts()::account);
  }

  private static JsonObject configuration(AppRequest request, Community community) {
    JsonObject configuration = limits(request, community);
    if (!community.getPushKey().isEmpty()) {
      configuration.add("vapid", object("public_key", community.getPushKey()));
    }
    JsonObject urls = configuration.getAsJsonObject("urls");
    if (community.getHasPrivacyNotice()) {
      urls.addProperty("privacy_policy", request.http().origin() + "/privacy-policy");
    }
    if (community.getHasLegalNotice()) {
      urls.addProperty("terms_of_service", request.http().origin() + "/terms-of-service");
    }
    return configuration;
  }

  private static JsonObject limits(AppRequest request, Community community) {
    boolean takesClips = community.hasClipLimits();
    return object(
        "urls",
        object("streaming", streaming(request)),
        "accounts",
        object(
            "max_featured_tags",
            0,
            "max_pinned_statuses",
            RecordKind.PIN.limit(),
            "max_profile_fields",
            ProfileDetails.FIELDS_MAX),
        "statuses",
        object(
            "max_characters",
            request.settings().textBytesMax() / CHARACTER_BYTES,
            "max_media_attachments",
            Picture.EACH_MAX,
            "characters_reserved_per_url",
            23),
        "media_attachments",
        object(
            "supported_mime_types",
            Stream.concat(
                    PictureFormats.MEDIA_TYPES.stream(),
                    ClipFormat.MEDIA_TYPES.stream().filter(any -> takesClips))
                .toList(),
            "description_limit",
            Picture.ABOUT_CHARS_MAX,
            "image_size_limit",
            PictureFile.BYTES_MAX,
            "image_matrix_limit",
            PictureSize.SENT_MAX,
            "video_size_limit",
            community.getClipLimits().getSizeBytes(),
            "video_frame_rate_limit",
            takesClips ? ClipFormat.FRAMES_PER_SECOND_MAX : 0,
            "video_matrix_limit",
            takesClips ? ClipFormat.PIXELS_MAX : 0),
        "polls",
        object(
            "max_options",
            Poll.OPTIONS_MAX,
            "max_characters_per_option",
            Poll.OPTION_CHARS_MAX,
            "min_expiration",
            Poll.DURATION_MIN.toSeconds(),
            "max_expiration",
            Poll.DURATION_MAX.toSeconds()),
        "translation",
        object("enabled", false),
        "limited_federation",
        Lookups.isClosed(community));
  }

  private static String domain(AppRequest request) {
    return request.http().origin().replaceFirst("^https?://", "");
  }

  /**
   * Returns the origin with the scheme of web sockets, which all apps expect, even those that use
   * none.
   */
  private static String streaming(AppRequest request) {
    return request.http().origin().replaceFirst("^http", "ws");
  }
}
