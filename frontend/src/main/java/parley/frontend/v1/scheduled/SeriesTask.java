package parley.frontend.v1.scheduled;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ResentPosts;
import parley.frontend.v1.steps.Occurrence;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.SheetCommands.SheetWork;
import parley.proto.records.StoredSeries;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.SheetAction;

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
 *
 * <p>It also tells the members of changed dates, and drops a series that is deleted or long over.
 */
record SeriesTask(String author, ClockTrust clock) implements TimedTask {
  /** How long organizers can still read a season's table, or extend it. */
  private static final long KEPT_MS = TimeUnit.DAYS.toMillis(90);

  /** The most members whom one transaction tells. */
  private static final int TOLD_MAX = 10 * Command.Step.TOLD_MAX;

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
    for (PlannedSeries series : PlannedSeries.of(author, host.records(author, RecordKind.SERIES))) {
      step(host, series).ifPresent(dueMs -> next.merge(this, dueMs, Math::min));
    }
    return next;
  }

  /** Returns when to look again; empty after a write. */
  private Optional<Long> step(HostSteps host, PlannedSeries series) {
    long nowMs = host.nowMs();
    Optional<Occurrence> claimed =
        series.planned().filter(it -> series.postOf(it.number()).isPresent()).findFirst();
    // A date that an outage has passed over needs no write, so a wrong clock loses none.
    Optional<Occurrence> next =
        series
            .planned()
            .filter(it -> it.isOn() && !series.isStopped() && series.startMs(it) > nowMs)
            .min(Comparator.comparing(Occurrence::start));
    if (claimed.isPresent() && !series.value().getDeleted()) {
      write(host, publish(host, series, claimed.get()).put());
    } else if (series.value().hasTelling()) {
      tell(host, series, TOLD_MAX);
    } else if (series.value().getDeleted()) {
      drop(host, series);
    } else if (next.isPresent() && series.publishMs(next.get()) <= nowMs) {
      write(host, series.with(it -> it.putPosts(next.get().number(), 0)).put());
    } else if (nowMs < series.overMs() + KEPT_MS) {
      return Optional.of(next.map(series::publishMs).orElse(series.overMs() + KEPT_MS));
    } else if (clock.remainingMs() > 0) {
      return Optional.of(nowMs + clock.remainingMs());
    } else {
      drop(host, series);
    }
    return Optional.empty();
  }

  private PlannedSeries publish(HostSteps host, PlannedSeries series, Occurrence date) {
    Command.Post post = series.post(date, host.nowMs());
    PrivateAccount account = host.accountOrBlank(author);
    Principal asAuthor =
        new Principal.SignedIn(author, ByteString.EMPTY, account.standing()).withGroups();
    CommandResult result =
        host.submit(Write.of(post).in(series.group()).by(asAuthor).via(series.value().getHost()));
    Optional<Long> index =
        Optional.of(result.index()).filter(it -> it > 0).or(() -> findEarlier(host, account, post));
    if (index.isPresent() || result.succeeded()) {
      // No index is left of a post that was deleted before its confirmation.
      return series.withPost(date.number(), index.orElse(series.stored().getIndex()));
    }
    PlannedSeries stopped =
        series.with(it -> it.removePosts(date.number()).setStoppedMs(host.nowMs()));
    return alerting(
        host,
        isUpgraded(host)
            ? stopped.revising(series, author, host.nowMs())
            : stopped.with(it -> it.setRevision(it.getRevision() + 1)));
  }

  private static boolean isUpgraded(HostSteps host) {
    return host.onLoop(() -> host.services().writer().hasFormat(EntryCodec.TRANSACTION_FORMAT));
  }

  /** The managers' notification ends with its version, so only the last one of a stop has it. */
  private static PlannedSeries alerting(HostSteps host, PlannedSeries series) {
    if (!series.isStopped() || series.value().hasTelling() || series.value().getDeleted()) {
      return series;
    }
    List<String> managers =
        host.ask(Reader.HOST.withGroups(), Queries.group(series.group().id()))
            .<List<String>>map(it -> it.reply().getManagersList())
            .orElse(List.of());
    return series.with(it -> it.addAllTold(managers));
  }

  /** Notifies the next members, and stores that progress in the same transaction. */
  private void tell(HostSteps host, PlannedSeries series, int usersMax) {
    StoredSeries.Telling telling = series.value().getTelling();
    GroupMembersReply page =
        host.ask(
            Reader.HOST.withGroups(),
            Queries.members(series.group(), telling.getNextUser(), usersMax));
    List<String> members =
        page.getMembersList().stream()
            .map(it -> it.getProfile().getName())
            .filter(it -> !it.equals(telling.getBy()))
            .toList();
    var action = SheetAction.newBuilder().setSeriesChanged(telling.getNotice());
    SheetWork step =
        new SheetWork(author, series.stored().getIndex(), action, 0).causedBy(telling.getBy());
    PlannedSeries next =
        series.with(it ->
            page.getMore()
                ? it.setTelling(telling.toBuilder().setNextUser(page.getNext()))
                : it.clearTelling());
    Command[] commands =
        Stream.concat(
                Lists.partition(members, Command.Step.TOLD_MAX).stream().map(step::telling),
                Stream.of(alerting(host, next).put()))
            .toArray(Command[]::new);
    if (usersMax > 1 && !host.fits(series.group(), commands)) {
      tell(host, series, usersMax / 2);
    } else {
      host.submit(Write.of(commands).in(series.group()).together())
          .checkOrConflict(Outcome.INVALID_USER);
    }
  }

  private static void drop(HostSteps host, PlannedSeries series) {
    long key = series.stored().getKey();
    if (isUpgraded(host)) {
      for (String owner : host.ask(Queries.recordOwners(RecordKind.ABSENCES, List.of(key)))) {
        write(host, RecordKind.ABSENCES.drop(owner, key, Command.RecordWrite.ANY));
      }
    }
    write(host, series.drop());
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
