package parley.frontend.v1.timelines;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.RecordKind;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Marks the posts of one stream with its user's filters. While they are being read, the stream must
 * send nothing, so no post after a change passes with the old filters. Owned by the loop.
 */
final class LiveFilters {
  private static final byte[] CHANGED =
      WatchHomeTimelineResponse.newBuilder().setFiltersChanged(true).build().toByteArray();

  private final PersonalRulesCache personal;
  private final HomeTimelineWatch watch;
  private Optional<String> user = Optional.empty();
  private PersonalRules rules = PersonalRules.NONE;
  private boolean isLoading;
  private boolean hasChanged;

  LiveFilters(PersonalRulesCache personal, HomeTimelineWatch watch) {
    this.personal = personal;
    this.watch = watch;
  }

  /** Fills the cache for {@link #start}, in the same replica call as the stream's other reads. */
  void prefetch(String name) {
    personal.read(name, watch, _ -> {});
  }

  /** Until this call, all posts pass unmarked. */
  void start(String name) {
    user = Optional.of(name);
    load();
  }

  void onRecordChanged(RecordKind kind, long key) {
    if (user.isPresent() && (kind == RecordKind.FILTER || kind == RecordKind.MUTED_THREAD)) {
      // Subscriptions learn of a change before the cache does.
      personal.onRecordChanged(user.get(), kind, key);
      hasChanged |= kind == RecordKind.FILTER;
      load();
    }
  }

  boolean isLoading() {
    return isLoading;
  }

  /** Sends one report for all changes since the last one. */
  void reportChange(Consumer<byte[]> client) {
    if (hasChanged) {
      hasChanged = false;
      client.accept(CHANGED);
    }
  }

  /** Adds {@code filtered} to an encoded response with a post or a direct message. */
  byte[] mark(byte[] encoded) {
    if (!rules.hasFilters() && !rules.hasMutedThreads()) {
      return encoded;
    }
    try {
      var response = WatchHomeTimelineResponse.newBuilder().mergeFrom(encoded);
      return (response.hasPost()
              ? response.setPost(rules.mark(response.getPost(), 0))
              : response.setMessage(rules.mark(response.getMessage())))
          .build()
          .toByteArray();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("this frontend has encoded a malformed response", e);
    }
  }

  /** Marks a post whose thread begins at {@code root}. */
  Post mark(Post post, long root) {
    return rules.mark(post, root);
  }

  private void load() {
    if (!isLoading) {
      isLoading = true;
      personal.read(user.orElseThrow(), watch, this::onLoaded);
    }
  }

  private void onLoaded(PersonalRules loaded) {
    watch.hold(loaded.bytes() - rules.bytes());
    rules = loaded;
    isLoading = false;
    watch.onReady();
  }
}
