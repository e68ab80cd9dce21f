package parley.frontend.v1.timelines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.TagDays;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.PostingKind;
import parley.log.TextLinks;
import parley.proto.v1.GetTagHistoryRequest;
import parley.proto.v1.GetTagHistoryResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.TagHistory;

/** Counts the recent posts of hashtags. A tag's posting list has only public, listed posts. */
public record TagHistoryMethod() {
  public static final List<Rpc<TagHistoryMethod>> CALLS =
      List.of(
          Rpc.of(
              ParleyGrpc.getGetTagHistoryMethod(), "GET /v1/tags:history", TagHistoryMethod::get));

  private static final int DAYS = 7;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final int TAGS_MAX = 100;

  /** A replica reads about one page of uncounted posts in each round. */
  private static final int ROUNDS_MAX = 1_000;

  // The limits with a replica that cannot count.
  private static final int POSTS_PER_TAG_MAX = 1_000;
  private static final int POSTS_PER_CALL_MAX = 10_000;

  /** Most tags have few recent posts, so the first read is small. */
  private static final int FIRST_READ = 10;

  /** This many posts of any length fit into one answer of a replica. */
  private static final int AT_ONCE = 100;

  private record Use(long epochDay, String author) {}

  private GetTagHistoryResponse get(Call call, GetTagHistoryRequest request) {
    InputRules.checkCount("tags", request.getTagsCount(), TAGS_MAX, "tags", "per call");
    List<String> tags =
        request.getTagsList().stream().map(tag -> InputRules.tag("tags", tag)).toList();
    call.sync();
    int firstDay = (int) (call.services().time().nowMs() / DAY_MS) - DAYS + 1;
    Map<String, TagDays> counts = count(call, tags, firstDay);
    return GetTagHistoryResponse.newBuilder()
        .addAllHistories(tags.stream().map(tag -> history(tag, counts.get(tag), firstDay)).toList())
        .build();
  }

  private static Map<String, TagDays> count(Call call, List<String> tags, int firstDay) {
    Map<String, TagDays> counts = new HashMap<>();
    if (!call.services().hasConversations()) {
      tags.forEach(tag -> counts.put(tag, sum(List.of(), firstDay, false)));
      return counts;
    }
    List<String> open = new ArrayList<>(tags);
    for (int round = 0; round < ROUNDS_MAX && !open.isEmpty(); round++) {
      List<TagDays> found =
          call.ask(
              call.reader().withoutGroups(),
              (replica, then) -> replica.tagDays(open, firstDay, call.asOf(), then));
      int budget = Math.min(POSTS_PER_TAG_MAX, POSTS_PER_CALL_MAX / open.size());
      for (int i = 0; i < open.size(); i++) {
        String tag = open.get(i);
        counts.put(tag, found.isEmpty() ? countHere(call, tag, firstDay, budget) : found.get(i));
      }
      open.removeIf(tag -> !counts.get(tag).counting());
    }
    return counts;
  }

  /** Counts the newest {@code budget} posts, for a replica of release 1.0 or older. */
  private static TagDays countHere(Call call, String tag, long firstDay, int budget) {
    List<Use> uses = new ArrayList<>();
    long upTo = call.asOf();
    int left = budget;
    for (int limit = FIRST_READ; limit > 0; limit = Math.min(left, AT_ONCE)) {
      Lookup part = new Lookup(call.asOf()).list(PostingKind.tag(tag)).part(0, upTo, false, limit);
      Lookup.Found found = call.lookUp(call.reader().withoutGroups(), part);
      for (Command command : found.commands().values()) {
        // Tags may share a list, because its key is a hash.
        if (command instanceof Command.Post post && TextLinks.tags(post.text()).contains(tag)) {
          uses.add(new Use(post.timeMs() / DAY_MS, post.author()));
        }
      }
      List<Long> indexes = found.lists().get(0);
      if (indexes.size() < limit || uses.stream().anyMatch(use -> use.epochDay() < firstDay)) {
        return sum(uses, firstDay, false);
      }
      upTo = indexes.get(limit - 1) - 1;
      left -= limit;
    }
    return sum(uses, firstDay, true);
  }

  private static TagDays sum(List<Use> uses, long firstDay, boolean incomplete) {
    List<Integer> posts = new ArrayList<>();
    List<Integer> authors = new ArrayList<>();
    for (int i = 0; i < DAYS; i++) {
      long day = firstDay + i;
      List<Use> ofDay = uses.stream().filter(use -> use.epochDay() == day).toList();
      posts.add(ofDay.size());
      authors.add((int) ofDay.stream().map(Use::author).distinct().count());
    }
    return new TagDays(posts, authors, incomplete, false);
  }

  private static TagHistory history(String tag, TagDays counts, long firstDay) {
    TagHistory.Builder history =
        TagHistory.newBuilder().setName(tag).setIncomplete(counts.incomplete());
    for (int i = DAYS - 1; i >= 0; i--) {
      history
          .addDaysBuilder()
          .setStartTime(PostMapping.time((firstDay + i) * DAY_MS))
          .setPostCount(counts.posts().get(i))
          .setAuthorCount(counts.authors().get(i));
    }
    return history.build();
  }
}
