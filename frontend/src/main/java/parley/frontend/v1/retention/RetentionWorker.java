package parley.frontend.v1.retention;

import io.grpc.StatusRuntimeException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Write;
import parley.frontend.error.Bugs;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.RetentionPolicy;
import parley.log.RetentionPolicy.Clock;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.RetentionReply;
import parley.proto.store.RetentionRequest;

/**
 * Keeps the retention clock and deletes what has expired, on the primary's frontend. After each
 * tick the rules and the pending deletions take turns, with one page a second. The log has the
 * rules' progress, and the state machine checks each deletion, so terms may overlap. Owned by the
 * loop.
 *
 * <p>With more than 600 rules, each gets its turn less often than every ten minutes.
 */
public final class RetentionWorker implements PrimaryRole.Work {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionWorker.class);
  private static final long POLL_MS = 30_000;
  private static final long PAGE_MS = 1_000;

  /** The turn of the pending deletions. No rule has this index. */
  private static final long DELETIONS = -1;

  private final HostSteps host;
  private final Executor thread;
  private Term term = new Term();
  private boolean isBusy;

  private RetentionWorker(HostSteps host) {
    this.host = host;
    thread = host.services().platform().newBlockingPool("retention", 1, 1);
  }

  /** Starts a worker. Call it before the loop starts, or on the loop. */
  public static void start(HostSteps host, PrimaryRole role) {
    role.run(new RetentionWorker(host));
  }

  @Override
  public void beginTerm() {
    term = new Term();
  }

  @Override
  public void tick() {
    if (!isBusy && term.isDue()) {
      isBusy = true;
      Term running = term;
      thread.execute(() -> {
        running.step();
        host.loop().execute(() -> isBusy = false);
      });
    }
  }

  private long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(host.loop().nanoTime());
  }

  /** The loop and the blocking thread use it in turns. */
  private final class Term {
    private ClockKeeper keeper = new ClockKeeper();

    /** The rules that may have more to delete, as in {@link Command.MarkExpired}. */
    private final Set<Long> turns = new LinkedHashSet<>();

    private PollCursor polls = new PollCursor();
    private long pollDueMs = Long.MIN_VALUE;
    private long pageDueMs = Long.MIN_VALUE;
    private long plannedAtIndex;

    /** The present round has handled the pending deletions up to this index. */
    private long deletionsIndex;

    boolean isDue() {
      return monotonicMs() >= (turns.isEmpty() ? pollDueMs : Math.min(pollDueMs, pageDueMs));
    }

    void step() {
      try {
        if (monotonicMs() >= pollDueMs) {
          pollDueMs = monotonicMs() + POLL_MS;
          poll();
        } else {
          pageDueMs = monotonicMs() + PAGE_MS;
          takeTurn();
        }
      } catch (StatusRuntimeException e) {
        LOG.warn("Retention can't use the log, and will retry: {}", e.getMessage());
      } catch (RuntimeException | StackOverflowError e) {
        Bugs.report("A step of retention", e);
      }
    }

    private void poll() {
      RetentionPolicy policy =
          host.ask(Queries.retention(RetentionRequest.newBuilder().setAllGroups(true)));
      Clock clock = policy.clock();
      if (policy.rules().isEmpty() && !policy.hasDeletions()) {
        // The drift of the months until the clock's next start is no jump.
        keeper = new ClockKeeper();
        return;
      }
      Optional<Command.SetRetentionClock> next =
          keeper.next(clock, host.cluster(), host.nowMs(), monotonicMs());
      if (next.isPresent()) {
        set(clock, next.get());
        host.sync();
        pollDueMs = monotonicMs();
        return;
      }
      pollDueMs = Math.min(pollDueMs, keeper.tickDueMs());
      if (clock.last().isSuspended()) {
        turns.clear();
        // The clock may have been set back, which reopens polls.
        polls = new PollCursor();
      } else if (clock.index() != plannedAtIndex) {
        plannedAtIndex = clock.index();
        policy.rules().stream()
            .filter(rule -> rule.daysAt(clock) != 0)
            .forEach(rule -> turns.add(rule.index()));
        if (!policy.rules().isEmpty()) {
          turns.add(Command.MarkExpired.UNPINNED);
        }
        if (policy.hasDeletions()) {
          turns.add(DELETIONS);
        }
      }
    }

    private void set(Clock clock, Command.SetRetentionClock next) {
      if (next.isSuspended() && !clock.last().isSuspended()) {
        if (host.submit(Write.of(next).byHost(Deed.host(host.services().thisHost().id())))
            .isDone()) {
          new Clock(0, next).problem().ifPresent(LOG::warn);
        }
      } else {
        submit(next);
      }
    }

    private void takeTurn() {
      long turn = turns.iterator().next();
      turns.remove(turn);
      host.sync();
      if (turn == DELETIONS) {
        eraseNext();
      } else {
        deletePage(turn);
      }
    }

    /** A deletion that fails waits for the next round, so that it holds back no other. */
    private void eraseNext() {
      RetentionReply due =
          host.ask(
              Queries.deletions(
                  RetentionRequest.Deletions.newBuilder()
                      .setAfterIndex(deletionsIndex)
                      .setOnlyDue(true)
                      .setLimit(1)));
      if (due.getDeletionsCount() == 0) {
        deletionsIndex = 0;
        return;
      }
      turns.add(DELETIONS);
      deletionsIndex = due.getDeletions(0).getIndex();
      if (!Erasure.ofDue(host, EntryCodec.entry(due.getDeletions(0).getEntry()))) {
        deletionsIndex--;
      }
    }

    /** A rule whose page fails gets its next turn after the next tick. */
    private void deletePage(long rule) {
      ExpiredReply page =
          host.ask(
              Queries.expired(
                  ExpiredRequest.newBuilder().setRule(rule).setPollsAfterIndex(polls.afterIndex)));
      if (delete(page.getDeletionsList().stream().map(EntryCodec::entry).toList()).stream()
          .anyMatch(CommandResult::isConflict)) {
        return;
      }
      if (rule == Command.MarkExpired.UNPINNED && polls.advance(page.getPolls())) {
        turns.add(rule);
      }
      // Reading a short page without deletions again is cheaper than an entry at each tick.
      boolean needsMark =
          rule == Command.MarkExpired.UNPINNED
              ? page.getThroughIndex() != 0
              : page.getMore() || page.getDeletionsCount() > 0;
      if (needsMark
          && submit(new Command.MarkExpired(rule, page.getThroughIndex())).isDone()
          && page.getMore()) {
        turns.add(rule);
      }
    }
  }

  /**
   * The position in the list of all polls, among which rules have passed over the open ones. A
   * term's first round reads the whole list, and each later one begins at the oldest open poll.
   */
  private static final class PollCursor {
    /** All polls up to this index have ended, and were examined since. */
    private long endedIndex;

    private long afterIndex;

    /** Moves past a page whose deletions are done. Returns whether the round continues. */
    boolean advance(ExpiredReply.Polls page) {
      if (afterIndex == endedIndex) {
        long firstOpen = page.getFirstOpenIndex();
        long ended =
            firstOpen == 0
                ? page.getThroughIndex()
                : Math.min(firstOpen - 1, page.getThroughIndex());
        endedIndex = Math.max(endedIndex, ended);
      }
      afterIndex = page.getMore() ? page.getThroughIndex() : endedIndex;
      return page.getMore();
    }
  }

  private CommandResult submit(Command command) {
    return host.submit(Write.of(command).byFrontend());
  }

  /** The deletions belong to different groups, so each needs its own write. They share one wait. */
  private List<CommandResult> delete(List<Entry> entries) {
    return host.step((job, then) -> {
      Consumer<CommandResult> all = CommandResult.collect(entries.size(), then);
      for (Entry entry : entries) {
        host.services()
            .writer()
            .send(Write.of(entry.command()).byFrontend().in(entry.group()), job, all);
      }
    });
  }
}
