package parley.frontend.v1.personal;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.i18n.Language;
import parley.log.RecordKind;
import parley.proto.store.RecordsReply;
import parley.proto.v1.FilterMatch;
import parley.proto.v1.Post;
import parley.proto.v1.Preferences;
import parley.proto.v1.TalkMessage;

/**
 * The records of one user that affect pages, notifications and new posts. A group has only pins.
 * Immutable.
 */
public final class PersonalRules {
  /** The rules of a user who has no such records. */
  public static final PersonalRules NONE = new PersonalRules(List.of(), () -> 0);

  static final List<RecordKind> KINDS =
      List.of(
          RecordKind.FILTER,
          RecordKind.MUTED_THREAD,
          RecordKind.POST_ALERT,
          RecordKind.PREFERENCES,
          RecordKind.PIN);

  private final LongSupplier nowMs;
  private final FilterSet filters;
  private final Preferences preferences;
  private final long preferencesIndex;
  private final Map<Integer, Long> postAlerts;
  private final List<Long> pins;

  /** The index of each mute, by the first post of its thread or by its talk. */
  private final Map<Long, Long> mutedThreads;

  PersonalRules(List<RecordsReply.Record> records, LongSupplier nowMs) {
    this.nowMs = nowMs;
    Function<RecordKind, Stream<RecordsReply.Record>> ofKind =
        kind -> records.stream().filter(one -> RecordKind.of(one.getKind()).orElseThrow() == kind);
    filters =
        new FilterSet(
            FilterMethods.oldestFirst(
                ofKind
                    .apply(RecordKind.FILTER)
                    .map(one -> FilterMethods.FILTERS.decode(one.getValue()))));
    preferences =
        ofKind
            .apply(RecordKind.PREFERENCES)
            .map(one -> PreferenceMethods.PREFERENCES.decode(one.getValue()))
            .findFirst()
            .orElse(Preferences.getDefaultInstance());
    preferencesIndex =
        ofKind
            .apply(RecordKind.PREFERENCES)
            .mapToLong(RecordsReply.Record::getIndex)
            .findFirst()
            .orElse(0);
    postAlerts =
        ofKind
            .apply(RecordKind.POST_ALERT)
            .collect(
                Collectors.toUnmodifiableMap(
                    one -> (int) one.getKey(), RecordsReply.Record::getIndex));
    mutedThreads =
        ofKind
            .apply(RecordKind.MUTED_THREAD)
            .collect(
                Collectors.toUnmodifiableMap(
                    RecordsReply.Record::getKey, RecordsReply.Record::getIndex));
    pins =
        ofKind
            .apply(RecordKind.PIN)
            .sorted(Comparator.comparingLong(RecordsReply.Record::getIndex).reversed())
            .map(RecordsReply.Record::getKey)
            .toList();
  }

  /** Returns the index of the record with the {@link #defaults}; 0 if there is none. */
  public long defaultsIndex() {
    return preferencesIndex;
  }

  /** Returns the indexes of the pinned posts, including deleted ones, the newest pin first. */
  public List<Long> pins() {
    return pins;
  }

  public boolean hasFilters() {
    return !filters.isEmpty();
  }

  public boolean hasMutedThreads() {
    return !mutedThreads.isEmpty();
  }

  /** Returns whether a thread or talk was muted before this index. */
  public boolean isMutedAt(long thread, long index) {
    return mutedThreads.getOrDefault(thread, Long.MAX_VALUE) < index;
  }

  /**
   * Returns the index of each post alert by its author's id, including alerts whose follow has
   * ended.
   */
  public Map<Integer, Long> postAlerts() {
    return postAlerts;
  }

  /** Returns the filters that match a post now. */
  public List<FilterMatch> match(Post post) {
    return filters.match(post, nowMs.getAsLong());
  }

  /**
   * Adds {@code filtered} and {@code thread_muted} to a post whose thread begins at {@code root}.
   */
  public Post mark(Post post, long root) {
    List<FilterMatch> matches = match(post);
    boolean isMuted = mutedThreads.containsKey(root);
    // An unchanged post keeps its identity, which makes the shared caches of JSON fast.
    return matches.isEmpty() && !isMuted
        ? post
        : post.toBuilder().addAllFiltered(matches).setThreadMuted(isMuted).build();
  }

  /** Does the same for a direct message. */
  public TalkMessage mark(TalkMessage message) {
    Post content =
        Post.newBuilder()
            .setIndex(message.getIndex())
            .setText(message.getText())
            .setWarning(message.getWarning())
            .addAllPictures(message.getPicturesList())
            .addAllDocuments(message.getDocumentsList())
            .build();
    return message.toBuilder()
        .addAllFiltered(match(content))
        .setThreadMuted(mutedThreads.containsKey(message.getTalk()))
        .build();
  }

  /** Returns the language of the user's push notifications. */
  public Language language() {
    return language(preferences);
  }

  /** Returns the language in which a user with these preferences is notified. */
  public static Language language(Preferences preferences) {
    return Language.find(preferences.getLocale())
        .or(() -> Language.find(preferences.getDeviceLocale()))
        .orElse(Language.ENGLISH);
  }

  public Preferences defaults() {
    return preferences;
  }

  /** Estimates the memory of this object. */
  public int bytes() {
    return filters.bytes() + 64 * (mutedThreads.size() + postAlerts.size() + pins.size());
  }
}
