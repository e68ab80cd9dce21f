package parley.frontend.replicas;

import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.PostingKind;
import parley.proto.store.LookupReply;

/**
 * Finds the earlier copies of posts and messages that a client sends again. The log recognizes a
 * retry by its key, but does not remember its index. The queries see what this frontend has
 * applied. Their callers check who may learn the answer.
 */
public final class ResentPosts {
  /** A search covers this many of the newest posts. */
  public static final int NEWEST = 1_024;

  /** A client mostly repeats one of its last posts. */
  private static final int LIKELY = 16;

  private ResentPosts() {}

  /**
   * Finds the public posts of a stream's writer before an index, by sequence. The answer is empty
   * if the author is gone.
   */
  public static Query<Optional<Map<Long, LoggedPost>>> ofWriter(
      String author, long writer, long beforeIndex) {
    return search(author, GroupRef.NONE, writer, beforeIndex, NEWEST);
  }

  /**
   * Does the same for the writer of one post in its audience, and stops early if that post is
   * recent.
   */
  public static Query<Optional<Map<Long, LoggedPost>>> of(Command.Post post, GroupRef group) {
    Command.PostKey key = post.key();
    return search(post.author(), group, key.writer(), Long.MAX_VALUE, LIKELY)
        .flatMap(found ->
            found.isEmpty() || found.get().containsKey(key.sequence())
                ? Query.answered(found)
                : search(post.author(), group, key.writer(), Long.MAX_VALUE, NEWEST));
  }

  /** Finds a post among its author's posts to all groups and followers. */
  public static Query<Optional<LoggedPost>> notPublic(int author, Command.PostKey key) {
    return newest(PostingKind.groupPosts(author))
        .as(any -> Reader.HOST.withGroups())
        .map(found ->
            found.commands().keySet().stream()
                .flatMap(index -> found.logged(index).stream())
                .filter(it -> it.post().key().equals(key))
                .findAny());
  }

  /** Finds a message with its index, for a reader of its author's messages. */
  public static Query<Map<Long, Command>> message(int author, Command.PostKey key) {
    return newest(PostingKind.SENT.key(author))
        .map(found ->
            Map.copyOf(
                Maps.filterValues(
                    found.commands(),
                    it -> it instanceof Command.TalkMessage message && message.key().equals(key))));
  }

  /** Finds the last post or message of a writer, and waits until this frontend has applied it. */
  public static Query<LookupReply.LastWrite> lastWrite(String author, long writer) {
    return new Lookup()
        .writer(author, writer)
        .as(any -> Reader.HOST)
        .flatMap(
            found -> Queries.whenApplied(found.reply().getLastWrite().getIndex(), found.reply()))
        .map(LookupReply::getLastWrite);
  }

  /** Reads posts of any audience by their indexes. */
  public static Query<Lookup.Found> at(List<Long> indexes) {
    return Lookup.of(indexes).as(any -> Reader.HOST.withGroups());
  }

  private static Query<Lookup.Found> newest(long list) {
    return appliedIndex().flatMap(asOf -> new Lookup().list(list).part(0, asOf, false, NEWEST));
  }

  private static Query<Optional<Map<Long, LoggedPost>>> search(
      String author, GroupRef group, long writer, long beforeIndex, int limit) {
    return appliedIndex()
        .flatMap(asOf -> Queries.newestPosts(author, group, Math.min(asOf, beforeIndex - 1), limit))
        .as(any -> Reader.HOST.withGroups())
        .map(newest -> {
          Map<Long, LoggedPost> found = new HashMap<>();
          LoggedPost.all(newest).stream()
              .filter(it -> it.post().key().writer() == writer && it.post().author().equals(author))
              .forEach(it -> found.put(it.post().key().sequence(), it));
          return newest.getUnknownUser() ? Optional.empty() : Optional.of(found);
        });
  }

  private static Query<Long> appliedIndex() {
    return Query.of((asker, then) -> then.accept(asker.asOf()));
  }
}
