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
import parley.common.terminal.Printable;

/** Writes notifications for people. All likes of one post share a line. */
public record NotificationPrinter(PostPrinter posts) {

  private static final int NAMES_MAX = 3;

  private record Topic(Notification.Kind kind, long post) {
    static Topic of(Notification notification) {
      return new Topic(
          notification.kind(), notification.post().map(post -> post.post().index()).orElse(0L));
    }
  }

  /** Returns the lines, the newest last. */
  public List<String> format(List<Notification> newestFirst) {
    Map<Topic, List<Notification>> byTopic = new LinkedHashMap<>();
    newestFirst.forEach(
        each -> byTopic.computeIfAbsent(Topic.of(each), none -> new ArrayList<>()).add(each));
    List<String> lines = new ArrayList<>();
    byTopic.values().forEach(same -> lines.add(line(same)));
    Collections.reverse(lines);
    return lines;
  }

  private String line(List<Notification> same) {
    Notification newest = same.get(0);
    Set<String> users = new LinkedHashSet<>();
    same.forEach(each -> users.add(Printable.of(each.user())));
    String s = users.size() == 1 ? "s" : "";
    String what =
        switch (newest.kind()) {
          case REPLY -> "replies to you";
          case MENTION -> "mentions you";
          case LIKED -> "like%s your post".formatted(s);
          case BOOSTED -> "boost%s your post".formatted(s);
          case FOLLOWED -> "follow%s you".formatted(s);
          case OTHER -> "did something that this version of parley does not know";
        };
    return posts.format(newest.time(), names(users) + " " + what, newest.post());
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
