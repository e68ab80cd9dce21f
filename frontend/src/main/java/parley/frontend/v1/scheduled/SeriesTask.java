package parley.frontend.v1.scheduled;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ResentPosts;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.proto.store.RecordsReply;

/**
 * Posts the due dates of one author's series. Each appears once, whichever step a failover
 * interrupts, and even if two primaries overlap ({@code SeriesTest}):
 *
 * <ol>
 *   <li>A write of the record claims the date. An organizer's concurrent change either comes first,
 *       and this write fails, or it finds the claim, and must wait for the post.
 *   <li>The post has a key that depends only on the series and the date, so the log takes it once.
 *   <li>Another write stores its index. Until then, each run repeats the second step.
 * </ol>
 *
 * <p>A scheduled post cannot serve here, because it consumes its record. A date that has begun is
 * never posted, and the author's rights are checked when a date is due.
 */
record SeriesTask(String author, ClockTrust clock) implements TimedTask {
  /** Finds all authors who have a series. */
  record Scan(ClockTrust clock) implements TimedTask {
    @Override
    public Map<TimedTask, Long> run(HostSteps host) {
      return host.ask(Queries.recordOwners(RecordKind.SERIES)).stream()
          .collect(
              Collectors.toMap(author -> new SeriesTask(author, clock), author -> host.nowMs()));
    }
  }

  /** Each write of a record starts the task again. */
  @Override
  public Map<TimedTask, Long> run(HostSteps host) {
    Map<TimedTask, Long> next = new HashMap<>();
    for (RecordsReply.Record stored : host.records(author, RecordKind.SERIES)) {
      SeriesRecords.decode(stored.getValue())
          .flatMap(
              value ->
                  step(
                      host,
                      new PlannedSeries(author, stored.getKey(), stored.getIndex(), value, true)))
          .ifPresent(dueMs -> next.merge(this, dueMs, Math::min));
    }
    return next;
  }

  /** Returns when to look again; empty after a write. */
  private Optional<Long> step(HostSteps host, PlannedSeries series) {
    long nowMs = host.nowMs();
    Optional<Integer> claimed =
        Maps.filterValues(series.value().getPostsMap(), index -> index == 0).keySet().stream()
            .findFirst();
    // A date that an outage has passed over needs no write, so a wrong clock loses none.
    List<PlannedSeries.Date> coming = series.datesAfter(nowMs);
    Optional<PlannedSeries.Date> next =
        coming.stream()
            .filter(
                it -> !series.isStopped() && !it.skipped() && series.postOf(it.number()).isEmpty())
            .min(Comparator.comparingLong(PlannedSeries.Date::publishMs));
    if (claimed.isPresent()) {
      write(host, publish(host, series, claimed.get()).put());
    } else if (next.isPresent() && next.get().publishMs() <= nowMs) {
      write(host, series.with(it -> it.putPosts(next.get().number(), 0)).put());
    } else if (!coming.isEmpty()) {
      return Optional.of(
          next.map(PlannedSeries.Date::publishMs).orElse(coming.get(0).event().getStartMs()));
    } else if (clock.remainingMs() > 0) {
      return Optional.of(nowMs + clock.remainingMs());
    } else {
      write(host, series.drop());
    }
    return Optional.empty();
  }

  private PlannedSeries publish(HostSteps host, PlannedSeries series, int number) {
    Command.Post post = series.post(series.date(number), host.nowMs());
    PrivateAccount account = host.accountOrBlank(author);
    Principal asAuthor =
        new Principal.SignedIn(author, ByteString.EMPTY, account.standing()).withGroups();
    CommandResult result =
        host.submit(Write.of(post).in(series.group()).by(asAuthor).via(series.value().getHost()));
    Optional<Long> index =
        Optional.of(result.index()).filter(it -> it > 0).or(() -> findEarlier(host, account, post));
    if (index.isPresent() || result.succeeded()) {
      // No index is left of a post that was deleted before its confirmation.
      return series.with(it -> it.putPosts(number, index.orElse(series.index())));
    }
    List<String> managers =
        host.ask(Reader.HOST.withGroups(), Queries.group(series.group().id()))
            .<List<String>>map(it -> it.reply().getManagersList())
            .orElse(List.of());
    return series.with(
        it -> it.removePosts(number).setStoppedMs(host.nowMs()).addAllTold(managers));
  }

  private static Optional<Long> findEarlier(
      HostSteps host, PrivateAccount author, Command.Post post) {
    host.sync();
    return host.ask(ResentPosts.notPublic(author.id(), post.key())).map(LoggedPost::index);
  }

  /** A conflict means that the record has changed or gone, which starts the task again too. */
  private static void write(HostSteps host, Command write) {
    host.submit(write).checkOrConflict(Outcome.INVALID_USER);
  }
}
