package parley.frontend.v1.timelines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.InputRules;
import parley.frontend.replicas.Lookup;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.store.TagWeekCounts;
import parley.proto.v1.GetTagHistoryRequest;
import parley.proto.v1.GetTagHistoryResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.TagHistory;

/** Counts the recent posts of hashtags. A tag's posting list has only public, listed posts. */
public record TagHistoryMethod() {
  public static final List<Rpc<TagHistoryMethod>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetTagHistoryMethod(), "GET /v1/tags:history", TagHistoryMethod::get)
              .needs(TokenScope.READ_STATUSES));

  private static final int DAYS = 7;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final int TAGS_MAX = 100;

  /** A replica reads about one page of uncounted posts in each round. */
  private static final int ROUNDS_MAX = 1_000;

  private GetTagHistoryResponse get(Call call, GetTagHistoryRequest request) {
    InputRules.checkCount("tags", request.getTagsCount(), TAGS_MAX, "tags", "per call");
    List<String> tags =
        request.getTagsList().stream().map(tag -> InputRules.tag("tags", tag)).toList();
    call.sync();
    int firstDay = (int) (call.services().time().nowMs() / DAY_MS) - DAYS + 1;
    Map<String, TagWeekCounts> counts = count(call, tags, firstDay);
    return GetTagHistoryResponse.newBuilder()
        .addAllHistories(tags.stream().map(tag -> history(tag, counts.get(tag), firstDay)).toList())
        .build();
  }

  private static Map<String, TagWeekCounts> count(Call call, List<String> tags, int firstDay) {
    Map<String, TagWeekCounts> counts = new HashMap<>();
    List<String> open = new ArrayList<>(tags);
    for (int round = 0; round < ROUNDS_MAX && !open.isEmpty(); round++) {
      List<TagWeekCounts> found =
          call.ask(call.reader().withoutGroups(), new Lookup().tagWeeks(open, firstDay))
              .reply()
              .getTagWeeksList();
      for (int i = 0; i < open.size(); i++) {
        counts.put(open.get(i), found.get(i));
      }
      open.removeIf(tag -> !counts.get(tag).getCounting());
    }
    return counts;
  }

  private static TagHistory history(String tag, TagWeekCounts counts, long firstDay) {
    TagHistory.Builder history =
        TagHistory.newBuilder().setName(tag).setIncomplete(counts.getIncomplete());
    for (int i = DAYS - 1; i >= 0; i--) {
      history
          .addDaysBuilder()
          .setStartTime(PostMapping.time((firstDay + i) * DAY_MS))
          .setPostCount(counts.getPostsList().get(i))
          .setAuthorCount(counts.getAuthorsList().get(i));
    }
    return history.build();
  }
}
