package parley.client.cli.shared;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.client.v1.Conversations.Notification;
import parley.client.v1.NotificationDetails;
import parley.client.v1.NotificationDetails.Matter;
import parley.common.terminal.Printable;

/** Writes notifications for people. All likes of one post share a line. */
public record NotificationPrinter(PostPrinter posts) {

  private static final int NAMES_MAX = 3;

  /**
   * @param index that of the post. A notification about the community has a line of its own
   */
  private record Topic(Notification.Kind kind, long index) {
    static Topic of(NotificationDetails details) {
      Notification notification = details.notification();
      long post = notification.post().map(about -> about.post().index()).orElse(0L);
      return new Topic(
          notification.kind(), details.matter().isPresent() ? notification.index() : post);
    }
  }

  /** Returns the lines, the newest last. */
  public List<String> format(List<NotificationDetails> newestFirst) {
    Map<Topic, List<NotificationDetails>> byTopic = new LinkedHashMap<>();
    newestFirst.forEach(
        each -> byTopic.computeIfAbsent(Topic.of(each), none -> new ArrayList<>()).add(each));
    List<String> lines = new ArrayList<>();
    byTopic.values().forEach(same -> lines.add(line(same)));
    Collections.reverse(lines);
    return lines;
  }

  private String line(List<NotificationDetails> same) {
    NotificationDetails newest = same.get(0);
    String what = newest.matter().map(matter -> words(matter, newest)).orElseGet(() -> words(same));
    return posts.format(newest.notification().time(), what, newest.notification().post());
  }

  private static String words(Matter matter, NotificationDetails details) {
    String user = details.notification().user();
    String organizer = details.about().isEmpty() ? user : details.about();
    return Printable.of(
        switch (matter) {
          case WAITS -> user + " has signed up, and waits for approval";
          case REPORTED -> user + " has reported " + details.about();
          case FOLLOW_REQUEST -> user + " asks to follow you";
          case GROUP_REQUEST -> user + " asks to join " + details.group();
          case GROUP_JOINED ->
              details.about().isEmpty()
                  ? user + " has joined " + details.group()
                  : "%s has added %s to %s".formatted(details.about(), user, details.group());
          case SHEET_REMINDER -> organizer + " is waiting for your answer";
          case SHEET_CHANGED -> organizer + " has changed a sign-up";
          case SHEET_CANCELLED -> organizer + " has cancelled a sign-up";
          case SHEET_ANSWER_REMOVED -> organizer + " has removed your answer";
          case SHEET_PLACE_FREED -> "a place has become free on your sign-up";
          case SHEET_DELETED -> "a sign-up by " + user + " that you answered was deleted";
          case SHEET_PLACE_GIVEN ->
              "you got a place from the waiting list"
                  + (details.placesGiven().isEmpty()
                      ? ""
                      : " (" + String.join(", ", details.placesGiven()) + ")");
          case SHEET_ANSWER_GIVEN -> organizer + " has answered a sign-up for you";
          case SERIES_CHANGED -> organizer + " has changed dates of a series in " + details.group();
          case SERIES_STOPPED -> "can no longer post, so a series has stopped";
          case SERVER_HEALTH ->
              details.problems().isEmpty()
                  ? "the server works normally again"
                  : "see parley status: " + String.join("; ", details.problems());
          case SECOND_FACTORS_RESET -> "an administrator has removed your second factor";
          case MODERATED ->
              "an administrator has deleted one of your posts"
                  + (details.rule() == 0 ? "" : " because of rule " + details.rule());
        });
  }

  /** The library reports a quote as a mention, by a post that mentions nobody. */
  private static boolean isQuote(NotificationDetails mention) {
    return mention
        .notification()
        .post()
        .filter(post -> post.quoteOf() != 0 && post.mentions().isEmpty() && !post.isAnnouncement())
        .isPresent();
  }

  private static String words(List<NotificationDetails> same) {
    Set<String> users = new LinkedHashSet<>();
    same.forEach(each -> users.add(Printable.of(each.notification().user())));
    String s = users.size() == 1 ? "s" : "";
    String what =
        switch (same.get(0).notification().kind()) {
          case REPLY -> "replies to you";
          case MENTION -> isQuote(same.get(0)) ? "quotes your post" : "mentions you";
          case LIKED -> "like%s your post".formatted(s);
          case BOOSTED -> "boost%s your post".formatted(s);
          case FOLLOWED -> "follow%s you".formatted(s);
          case OTHER -> "did something that this version of parley does not know";
        };
    return names(users) + " " + what;
  }

  /** Joins names, such as "bob, carol and 98 others". */
  private static String names(Collection<String> users) {
    List<String> names = new ArrayList<>(users);
    if (names.size() > NAMES_MAX) {
      int others = names.size() - NAMES_MAX + 1;
      names = new ArrayList<>(names.subList(0, NAMES_MAX - 1));
      names.add(others + " others");
    }
    String last = names.remove(names.size() - 1);
    return names.isEmpty() ? last : String.join(", ", names) + " and " + last;
  }
}
