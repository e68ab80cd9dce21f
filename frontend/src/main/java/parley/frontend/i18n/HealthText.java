package parley.frontend.i18n;

import parley.proto.v1.Notification;

/** Words a SERVER_HEALTH notification for push, email and apps. Stateless. */
public final class HealthText {
  private HealthText() {}

  public static Text title(Notification notification) {
    return notification.getProblemsCount() == 0
        ? Text.of("The server works normally again")
        : Text.of("The server needs attention");
  }

  /** Returns the problems, which are in English, and what to do; empty if all is well. */
  public static String details(Notification notification, Language language) {
    return notification.getProblemsCount() == 0
        ? ""
        : String.join("\n", notification.getProblemsList())
            + "\n"
            + Text.of("Tell the person who runs the server. The page Cluster has the details.")
                .in(language);
  }
}
