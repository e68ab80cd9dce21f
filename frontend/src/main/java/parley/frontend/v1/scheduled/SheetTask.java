package parley.frontend.v1.scheduled;

import java.util.HashMap;
import java.util.Map;
import parley.frontend.background.HostSteps;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.replicas.Lookup;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;

/**
 * Sends the next step of a sign-up sheet: a batch of notifications, its closing or its release. The
 * replica's planner decides the step, and the log has the progress.
 */
record SheetTask(long post, ClockTrust clock) implements TimedTask {
  /** Keeps a step that the log refuses from being sent in a tight loop. */
  private static final long RETRY_MS = 1_000;

  /**
   * No event names the sheets on which somebody loses her place, for example by leaving a group.
   */
  private static final long VACANCY_POLL_MS = 60_000;

  /** Finds the sheets in the replicas' memory, one page at a time. */
  record Scan(SheetRequest.Part part, long fromIndex, ClockTrust clock) implements TimedTask {
    private static final int PAGE = 100;

    @Override
    public Map<TimedTask, Long> run(HostSteps host) {
      SheetReply page = host.ask(Lookup.sheet(0, part, fromIndex, PAGE));
      Map<TimedTask, Long> next = new HashMap<>();
      page.getIndexesList().forEach(post -> next.put(new SheetTask(post, clock), host.nowMs()));
      if (page.getNext() != 0) {
        next.put(new Scan(part, page.getNext(), clock), host.nowMs());
      } else if (part == SheetRequest.Part.VACANCIES) {
        next.put(new Scan(part, 0, clock), host.nowMs() + VACANCY_POLL_MS);
      }
      return next;
    }
  }

  @Override
  public Map<TimedTask, Long> run(HostSteps host) {
    Map<TimedTask, Long> next = new HashMap<>(send(host, Command.Step.TOLD_MAX));
    next.put(new Scan(SheetRequest.Part.VACANCIES, 0, clock), host.nowMs() + VACANCY_POLL_MS);
    return next;
  }

  private Map<TimedTask, Long> send(HostSteps host, int usersMax) {
    var which = SheetRequest.newBuilder().setPart(SheetRequest.Part.STEP).setIndex(post);
    SheetReply next =
        host.ask(Lookup.sheets(which.setLimit(usersMax).setClockWaitMs(clock.remainingMs())));
    if (!next.hasStep()) {
      return next.getDueMs() == 0 ? Map.of() : Map.of(this, next.getDueMs());
    }
    Entry step = EntryCodec.entry(next.getStep());
    // Long names can exceed batch.bytes.max.
    if (usersMax > 1 && !host.fits(step.group(), step.command())) {
      return send(host, usersMax / 2);
    }
    boolean isDone =
        host.submit(Write.of(step.command()).by(Principal.OPERATOR).in(step.group())).isDone();
    return Map.of(this, host.nowMs() + (isDone ? 0 : RETRY_MS));
  }
}
