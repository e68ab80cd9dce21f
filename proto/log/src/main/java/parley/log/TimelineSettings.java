package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import parley.proto.records.StoredList;
import parley.proto.records.StoredTags;

/**
 * The records that shape one user's timelines. A replica decodes them for a page. A frontend keeps
 * them up to date while the user has a stream. For one thread.
 */
public final class TimelineSettings {
  /** The kinds of these records. */
  public static final List<RecordKind> KINDS =
      List.of(
          RecordKind.LIST,
          RecordKind.FOLLOWED_TAGS,
          RecordKind.HIDDEN_GROUP,
          RecordKind.HIDDEN_BOOSTS,
          RecordKind.KEPT_NOTIFICATIONS);

  private static final long ENTRY_BYTES = 112;

  private final int owner;
  private final Map<Long, ListRule> lists = new TreeMap<>();
  private final Set<Flag> flags = new HashSet<>();

  /** For each followed tag, the index after which the follow counts. */
  private Map<String, Long> tags = Map.of();

  /** A record whose presence is its whole meaning. */
  private record Flag(int kind, long key) {}

  /**
   * The new value of a record.
   *
   * @param kind the number of one of {@link #KINDS}
   * @param value empty if the record is dropped
   */
  public record Update(int kind, long key, ByteString value) {
    /**
     * Returns the effect of a command. An erased value has none, because a later command replaces
     * it.
     */
    public static Optional<Update> of(Command.RecordWrite write) {
      if (RecordKind.of(write.kind()).filter(KINDS::contains).isEmpty()) {
        return Optional.empty();
      }
      ByteString value = write instanceof Command.Put put ? put.content() : ByteString.EMPTY;
      return value.isEmpty() && write instanceof Command.Put erased && erased.bytes() > 0
          ? Optional.empty()
          : Optional.of(new Update(write.kind(), write.key(), value));
    }

    public int bytes() {
      return value.size();
    }
  }

  /** Creates empty settings for the user with this id. */
  public TimelineSettings(int owner) {
    this.owner = owner;
  }

  /** Applies an update. A value that a crash left half erased counts as dropped. */
  public void apply(Update update, ListRule.Follows follows) {
    try {
      if (update.kind == RecordKind.FOLLOWED_TAGS.number()) {
        tags =
            StoredTags.parseFrom(update.value).getTagsList().stream()
                .collect(
                    Collectors.toUnmodifiableMap(
                        StoredTags.FollowedTag::getName,
                        StoredTags.FollowedTag::getSinceIndex,
                        Math::min));
      } else if (update.kind != RecordKind.LIST.number()) {
        if (update.value.isEmpty()) {
          flags.remove(new Flag(update.kind, update.key));
        } else {
          flags.add(new Flag(update.kind, update.key));
        }
      } else if (update.value.isEmpty()) {
        lists.remove(update.key);
      } else {
        lists.put(update.key, ListRule.of(owner, StoredList.parseFrom(update.value), follows));
      }
    } catch (InvalidProtocolBufferException halfErased) {
      apply(new Update(update.kind, update.key, ByteString.EMPTY), follows);
    }
  }

  /** Removes a user from all lists. */
  public void onUnfollowed(int user) {
    lists.replaceAll((key, list) -> list.without(user));
  }

  /** Returns whether there is a list with this key, and it passes a test. */
  public boolean listMatches(long key, Predicate<ListRule> test) {
    ListRule list = lists.get(key);
    return list != null && test.test(list);
  }

  /** Returns the keys of the lists that pass a test. */
  public List<Long> listsMatching(Predicate<ListRule> test) {
    return lists.isEmpty()
        ? List.of()
        : lists.keySet().stream().filter(key -> listMatches(key, test)).toList();
  }

  /** Returns whether an exclusive list keeps a user's posts and boosts out of the home timeline. */
  public boolean hidesFromHome(int user) {
    return !lists.isEmpty() && lists.values().stream().anyMatch(list -> list.hidesFromHome(user));
  }

  /** Returns whether the owner keeps a group out of the home timeline. */
  public boolean hidesGroup(int group) {
    return has(RecordKind.HIDDEN_GROUP, group);
  }

  /** Returns whether the owner keeps a user's boosts out of the home timeline and lists. */
  public boolean hidesBoosts(int user) {
    return has(RecordKind.HIDDEN_BOOSTS, user);
  }

  /** Returns whether a mute of this user lets notifications and messages pass. */
  public boolean keepsNotifications(int user) {
    return has(RecordKind.KEPT_NOTIFICATIONS, user);
  }

  private boolean has(RecordKind kind, int key) {
    return !flags.isEmpty() && flags.contains(new Flag(kind.number(), key));
  }

  /** Returns the followed tags. */
  public Set<String> tags() {
    return tags.keySet();
  }

  public boolean hasTags() {
    return !tags.isEmpty();
  }

  /** Returns whether the owner began to follow one of these tags before an index. */
  public boolean followsAny(List<String> some, long index) {
    return hasTags() && some.stream().anyMatch(tag -> tags.getOrDefault(tag, index) < index);
  }

  /** Returns the tags whose followers get a post. An unlisted post has none. */
  public static List<String> tagsOf(Command.Post post) {
    List<String> written = TextLinks.tags(post.text());
    return written.isEmpty() || More.decode(post.more()).unlisted() ? List.of() : written;
  }

  /** Estimates the memory of these settings. */
  public long bytes() {
    return lists.values().stream()
            .mapToLong(list -> ENTRY_BYTES + Integer.BYTES * list.members().count())
            .sum()
        + ENTRY_BYTES * (2L * tags.size() + flags.size());
  }
}
