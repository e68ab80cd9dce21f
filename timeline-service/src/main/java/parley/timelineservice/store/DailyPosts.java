package parley.timelineservice.store;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Long2LongHashMap;
import parley.timelineservice.state.reads.TagWeek;

/** A set of posts, counted by day since 1970 and by author. For one thread at a time. */
final class DailyPosts {
  /** The average heap for a post whose author has no other post on that day. */
  static final int POST_BYTES = 64;

  private static final class Day {
    final Long2LongHashMap authorByPost = new Long2LongHashMap(Long.MIN_VALUE);
    final Int2IntCounterMap postsByAuthor = new Int2IntCounterMap(0);
  }

  private final NavigableMap<Integer, Day> days = new TreeMap<>();
  private int firstDay;

  DailyPosts(int firstDay) {
    this.firstDay = firstDay;
  }

  int firstDay() {
    return firstDay;
  }

  int size() {
    return days.values().stream().mapToInt(day -> day.authorByPost.size()).sum();
  }

  long[] indexes() {
    return days.values().stream()
        .flatMap(day -> day.authorByPost.keySet().stream())
        .mapToLong(Long::longValue)
        .toArray();
  }

  boolean contains(long index) {
    return dayOf(index) != null;
  }

  private Day dayOf(long index) {
    for (Day day : days.values()) {
      if (day.authorByPost.containsKey(index)) {
        return day;
      }
    }
    return null;
  }

  /** Adds a post that is not in the set, unless it is older than the first day. */
  void add(long index, int epochDay, int author) {
    if (epochDay >= firstDay) {
      Day day = days.computeIfAbsent(epochDay, any -> new Day());
      day.authorByPost.put(index, author);
      day.postsByAuthor.incrementAndGet(author);
    }
  }

  void remove(long index) {
    Day day = dayOf(index);
    if (day != null) {
      day.postsByAuthor.decrementAndGet((int) day.authorByPost.remove(index));
    }
  }

  void dropBefore(int epochDay) {
    firstDay = Math.max(firstDay, epochDay);
    days.headMap(firstDay).clear();
  }

  /** Returns the counts of seven days, oldest first. */
  List<TagWeek.Day> week(int startDay, Set<Integer> hiddenAuthors) {
    List<TagWeek.Day> week = new ArrayList<>();
    for (int i = 0; i < TagWeek.DAYS; i++) {
      Day day = days.get(startDay + i);
      week.add(day == null ? new TagWeek.Day(0, 0) : count(day, hiddenAuthors));
    }
    return week;
  }

  private static TagWeek.Day count(Day day, Set<Integer> hiddenAuthors) {
    int posts = day.authorByPost.size();
    int authors = day.postsByAuthor.size();
    for (int author : hiddenAuthors) {
      int hidden = day.postsByAuthor.get(author);
      posts -= hidden;
      authors -= Integer.signum(hidden);
    }
    return new TagWeek.Day(posts, authors);
  }
}
