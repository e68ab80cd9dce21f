package parley.frontend.mastodon.endpoints;

import java.util.List;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Routes;
import parley.proto.v1.Post;

/**
 * Refuses a status or boost that more people would read than the app has asked for. It also knows
 * the fields of Mastodon's forks, which their apps send to any server.
 *
 * <p>GoToSocial's {@code interaction_policy} and {@code searchability} are ignored, because they do
 * not change who may read.
 */
final class StatusAudience {
  private static final String VISIBILITY = "visibility";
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

  private StatusAudience() {}

  /** Refuses limits that no audience in Parley keeps, not even a group or a conversation. */
  static void refuseUnknownLimits(AppRequest request) {
    String visibility = request.value(VISIBILITY);
    if (!FOR_EVERYBODY.contains(visibility) && !FOR_SOME.contains(visibility)) {
      throw unsupported("%s=%.40s".formatted(VISIBILITY, visibility));
    }
    for (String field : LIMITS) {
      // Apps send 0 or false for no limit.
      if (request.flag(field)) {
        throw unsupported(field);
      }
    }
  }

  private static RuntimeException unsupported(String option) {
    return AppErrors.impossible(
        Text.of(
            "Parley doesn't support the option {option}, so more people could read this than you"
                + " intend. Nothing was sent.",
            option));
  }

  /** Returns whether a status outside groups and followers-only threads is for followers only. */
  static boolean isForFollowers(AppRequest request) {
    return request.has(VISIBILITY)
        ? request.value(VISIBILITY).equals(Entities.PRIVATE)
        : PreferenceEndpoints.read(request).getFollowersOnly();
  }

  /** Refuses a local-only status for everybody if visitors can read without signing in. */
  static void checkLocalOnly(AppRequest request) {
    boolean isLocalOnly =
        request.value(VISIBILITY).equals(LOCAL)
            || request.flag("local_only")
            || !request.flag("federated", true);
    if (isLocalOnly && !AppRequest.isClosed(request.community())) {
      throw AppErrors.impossible(
          Text.of("A post can't be local-only here, because visitors read without signing in."));
    }
  }

  static void checkBoost(AppRequest request) {
    refuseUnknownLimits(request);
    if (FOR_SOME.contains(request.value(VISIBILITY))) {
      throw AppErrors.impossible(
          Text.of(
              "A boost can't be {visibility}. Boost publicly, or not at all.",
              name(request.value(VISIBILITY))));
    }
    checkLocalOnly(request);
  }

  /** Refuses an edit with another audience, because a post keeps its place in all lists. */
  static void checkUnchanged(AppRequest request, Post old) {
    refuseUnknownLimits(request);
    String present = Entities.visibility(old);
    String wanted = request.value(VISIBILITY);
    if (!List.of("", present).contains(wanted.equals(LOCAL) ? PUBLIC : wanted)) {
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

  /** Does the same before a change of the scheduled status whose id is in the path. */
  static Routes.Handler keepingScheduled(Routes.Handler change) {
    return request -> {
      request.self();
      long id = request.id();
      ScheduleEndpoints.all(request)
          .filter(scheduled -> scheduled.getId() == id)
          .forEach(scheduled -> checkUnchanged(request, scheduled.getPost()));
      return change.answer(request);
    };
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
