package parley.frontend.mastodon.endpoints;

import java.util.List;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.Lookups;
import parley.proto.v1.Post;

/**
 * Refuses a status or boost that more people would read than the app has asked for. It also knows
 * the fields of Mastodon's forks, which their apps send to any server.
 *
 * <p>GoToSocial's {@code interaction_policy} and {@code searchability} are ignored, because they do
 * not change who may read.
 *
 * @param visibility empty for the author's default
 */
record StatusAudience(String visibility, boolean isLocalOnly) {
  private static final String PUBLIC = "public";

  /** Pleroma's visibility for all signed-in users of the server. */
  private static final String LOCAL = "local";

  private static final List<String> FOR_EVERYBODY = List.of("", PUBLIC, "unlisted", LOCAL);
  private static final List<String> FOR_SOME = List.of(Entities.PRIVATE, MessageEntities.DIRECT);

  /** Fields that name the readers, or limit when they read. */
  private static final List<String> LIMITS =
      List.of(
          "circle_id",
          "group_id",
          "in_reply_to_conversation_id",
          "expires_in",
          "expires_at",
          "scheduled_in",
          "preview");

  /** Refuses limits that no audience in Parley keeps, not even a group or a conversation. */
  static StatusAudience of(Form form) {
    String visibility = form.value("visibility");
    if (!FOR_EVERYBODY.contains(visibility) && !FOR_SOME.contains(visibility)) {
      throw unsupported("visibility=%.40s".formatted(visibility));
    }
    for (String field : LIMITS) {
      // Apps send 0 or false for no limit.
      if (form.flag(field)) {
        throw unsupported(field);
      }
    }
    boolean staysHere = form.flag("local_only") || !form.flag("federated", true);
    return new StatusAudience(visibility, staysHere || visibility.equals(LOCAL));
  }

  private static RuntimeException unsupported(String option) {
    return AppErrors.impossible(
        Text.of(
            "Parley doesn't support the option {option}, so more people could read this than you"
                + " intend. Nothing was sent.",
            option));
  }

  boolean isDirect() {
    return visibility.equals(MessageEntities.DIRECT);
  }

  /** Returns whether a status outside groups and followers-only threads is for followers only. */
  boolean isForFollowers(AppRequest request) {
    return visibility.isEmpty()
        ? PreferenceEndpoints.read(request).getFollowersOnly()
        : visibility.equals(Entities.PRIVATE);
  }

  /** Refuses a local-only status for everybody if visitors can read without signing in. */
  void checkLocalOnly(AppRequest request) {
    if (isLocalOnly && !Lookups.isClosed(request.read().community())) {
      throw AppErrors.impossible(
          Text.of("A post can't be local-only here, because visitors read without signing in."));
    }
  }

  void checkBoost(AppRequest request) {
    if (FOR_SOME.contains(visibility)) {
      throw AppErrors.impossible(
          Text.of(
              "A boost can't be {visibility}. Boost publicly, or not at all.", name(visibility)));
    }
    checkLocalOnly(request);
  }

  /** Refuses an edit with another audience, because a post keeps its place in all lists. */
  void checkUnchanged(AppRequest request, Post old) {
    String present = Entities.visibility(old);
    if (!List.of("", present).contains(visibility.equals(LOCAL) ? PUBLIC : visibility)) {
      throw AppErrors.impossible(
          Text.of(
              "This post is {visibility}, and an edit can't change that. Delete it, and post it"
                  + " again.",
              name(present)));
    }
    if (!present.equals(Entities.PRIVATE)) {
      checkLocalOnly(request);
    }
  }

  private static Text name(String visibility) {
    return switch (visibility) {
      case PUBLIC -> Text.of("visibility|public");
      case Entities.PRIVATE -> Text.of("visibility|private");
      case MessageEntities.DIRECT -> Text.of("visibility|direct");
      default -> Text.of("unlisted");
    };
  }
}
