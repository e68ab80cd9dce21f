package parley.frontend.v1.timelines;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.Lookup;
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
    long today = call.services().time().nowMs() / DAY_MS;
    GetTagHistoryResponse.Builder response = GetTagHistoryResponse.newBuilder();
    for (String tag : tags) {
      int budget = Math.min(POSTS_PER_TAG_MAX, POSTS_PER_CALL_MAX / tags.size());
      List<Use> uses =
          call.services().hasConversations()
              ? read(call, tag, today - DAYS + 1, budget)
              : List.of();
      response.addHistories(count(tag, uses, today));
    }
    return response.build();
  }

  /** Reads at most {@code budget} posts, newest first, until one is older than {@code firstDay}. */
  private static List<Use> read(Call call, String tag, long firstDay, int budget) {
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
        break;
      }
      upTo = indexes.get(limit - 1) - 1;
      left -= limit;
    }
    return uses;
  }

  private static TagHistory count(String tag, List<Use> uses, long today) {
    TagHistory.Builder history = TagHistory.newBuilder().setName(tag);
    for (int age = 0; age < DAYS; age++) {
      long day = today - age;
      List<Use> ofDay = uses.stream().filter(use -> use.epochDay() == day).toList();
      history
          .addDaysBuilder()
          .setStartTime(PostMapping.time(day * DAY_MS))
          .setPostCount(ofDay.size())
          .setAuthorCount((int) ofDay.stream().map(Use::author).distinct().count());
    }
    return history.build();
  }
}
