package parley.frontend.v1;

/**
 * A section of the API's reference, and a tag in OpenAPI. Generators name a class after each title,
 * so a released title must not change.
 */
public enum Topic {
  SIGN_IN("Sign-in", "Tokens and passwords."),
  USERS("Users", "Accounts and their profiles."),
  POSTS("Posts", "Writing and scheduling posts, also in groups. Threads, quotes and reactions."),
  TIMELINES("Timelines", "Pages and live streams of posts. Search, lists and hashtags."),
  GROUPS("Groups", "Groups, their members, and pages of their posts."),
  MESSAGES("Messages", "Direct messages and their conversations."),
  MEDIA("Media", "Pictures, videos, sound files and documents."),
  POLLS("Polls", "Polls, sign-up sheets and their series."),
  RELATIONSHIPS("Relationships", "Follows, follow requests, mutes, blocks and private notes."),
  NOTIFICATIONS("Notifications", "Notifications, announcements and push subscriptions."),
  PREFERENCES("Preferences", "A user's filters, and defaults for new posts."),
  EMAIL("Email", "A user's email address, and password resets by email."),
  SECOND_FACTORS("Second factors", "One-time codes, recovery codes and passkeys."),
  INVITATIONS("Invitations", "Links that let people join."),
  MODERATION("Moderation", "Reports, pending deletions and the audit log."),
  COMMUNITY("Community", "The community's settings, roles, notices, logo and retention rules."),
  CLUSTER("Cluster", "The health of the hosts.");

  private final String title;
  private final String description;

  Topic(String title, String description) {
    this.title = title;
    this.description = description;
  }

  public String title() {
    return title;
  }

  public String description() {
    return description;
  }
}
