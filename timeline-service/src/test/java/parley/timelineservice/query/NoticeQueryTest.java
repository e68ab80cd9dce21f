package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.More;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.proto.store.LookupRequest;
import parley.proto.store.NoticeSummary;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.postings.PostingIndex;

/** Finding a notification among a crowd's likes and follows does not read these. */
class NoticeQueryTest {
  private static final int FANS = 3_000;
  private static final int WORK_MAX = FANS / 2;

  @TempDir Path folder;
  private TestReplica replica;
  private long viral;
  private long quiet;

  @BeforeEach
  void start() {
    replica = new TestReplica(folder, new PostingIndex.Sizes(5_000, 0, 60_000));
    commit(new Command.CreateUser("ann"));
    fans(0, FANS, fan -> new Command.CreateUser("fan" + fan));
    viral = commit(new Command.Post("ann", "viral", 0, 0, false));
    quiet = commit(new Command.Post("ann", "quiet", 0, 0, false));
  }

  @AfterEach
  void stop() {
    replica.close();
  }

  private long commit(Command command) {
    return replica.commit(command).lastIndex();
  }

  private long fans(int from, int to, IntFunction<Command> command) {
    Lists.partition(IntStream.range(from, to).mapToObj(command).toList(), 500)
        .forEach(some -> replica.commit(some.toArray(Command[]::new)));
    return replica.reads.appliedIndex();
  }

  private static React like(String user, long post) {
    return new React(user, "ann", post, React.Kind.LIKE, 0, post, 1);
  }

  private LookupRequest.Builder request() {
    long applied = replica.reads.appliedIndex();
    return LookupRequest.newBuilder()
        .setAppliedIndex(applied)
        .setUpToIndex(applied)
        .setViewer("ann")
        .setLimit(10);
  }

  private List<Long> list(LookupRequest.Builder request) {
    CountedReads counted = new CountedReads(replica.reads);
    List<Long> list =
        new TimelineQueries(1, counted.reads)
            .lookup(request.addKeys(PostingKind.NOTICES.key(0)).build())
            .getLists(0)
            .getIndexesList();
    assertThat(counted.work).isLessThan(WORK_MAX);
    return list;
  }

  private List<Long> grouped(PostingKind kind, boolean oldest) {
    LookupRequest.Builder request = request().setOldest(oldest);
    request.getNoticeFilterBuilder().addKinds(kind.ordinal()).addGroupedKinds(kind.ordinal());
    return list(request);
  }

  private NoticeSummary summary(String viewer, String key) {
    LookupRequest.Builder request = request().setViewer(viewer);
    request.getNoticeGroupsBuilder().addKeys(key);
    CountedReads counted = new CountedReads(replica.reads);
    NoticeSummary summary =
        new TimelineQueries(1, counted.reads)
            .lookup(request.build())
            .getNoticeSummariesOrThrow(key);
    assertThat(counted.work).isLessThan(WORK_MAX);
    return summary;
  }

  @Test
  void oneLikeIsFoundAmidThoseOfAnotherPost() {
    fans(0, 1_000, fan -> like("fan" + fan, viral));
    commit(like("ann", viral));
    long undone = fans(1_000, 1_500, fan -> like("fan" + fan, viral));
    long single = commit(like("fan0", quiet));
    long last = fans(1_500, FANS, fan -> like("fan" + fan, viral));
    commit(new React("fan1499", "ann", viral, React.Kind.LIKE, undone, 0, 1));

    assertThat(grouped(PostingKind.LIKE_NOTICES, false)).containsExactly(last, single);
    assertThat(grouped(PostingKind.LIKE_NOTICES, true)).containsExactly(quiet + 1, single);
    assertThat(summary("ann", "favourite-" + viral).getCount())
        .as("without the own and the undone like")
        .isEqualTo(FANS - 1);
    assertThat(summary("fan0", "favourite-" + viral)).isEqualTo(NoticeSummary.getDefaultInstance());

    commit(new Command.RemovePost("ann", viral));
    assertThat(list(request()))
        .as("the likes of a deleted post are skipped")
        .containsExactly(last, single);
  }

  @Test
  void followsAreGroupedByDayAndBuryNoMention() {
    long mention =
        commit(
            new Command.Post("fan0", "@ann", 0, 0, false)
                .with(More.NONE.withMentions(List.of("ann"))));
    fans(
        0,
        FANS,
        fan -> new Command.Follow("fan" + fan, "ann", TimeUnit.DAYS.toMillis(1 + fan / 1_000)));
    commit(new Command.Unfollow("fan1999", "ann"));

    assertThat(grouped(PostingKind.NOTICES, false)).containsExactly(mention);
    assertThat(grouped(PostingKind.FOLLOW_NOTICES, true))
        .containsExactly(mention + 1, mention + 1_001, mention + 2_001);
    assertThat(grouped(PostingKind.FOLLOW_NOTICES, false))
        .as("an ended follow does not stand for its day")
        .containsExactly(mention + 3_000, mention + 2_000, mention + 1_999, mention + 1_000);
    assertThat(Stream.of(0, 1, 2, 3, 4).map(day -> summary("ann", "follow-" + day).getCount()))
        .containsExactly(0, 1_000, 999, 1_000, 0);
  }
}
