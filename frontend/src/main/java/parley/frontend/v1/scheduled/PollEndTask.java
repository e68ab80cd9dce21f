package parley.frontend.v1.scheduled;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import parley.frontend.background.HostSteps;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Poll;
import parley.log.PostingKind;

/** Notifies the next batch of users that the poll of a post has ended. The log has the progress. */
record PollEndTask(long post) implements TimedTask {
  /** An older end is no news, for example after an upgrade or a restore. */
  private static final long LATE_MS_MAX = TimeUnit.DAYS.toMillis(1);

  /** Finds the open and the recently ended polls up to an index, one page at a time. */
  record Scan(long list, Duration longest, long upToIndex, ClockTrust clock) implements TimedTask {
    private static final int PAGE = 100;

    @Override
    public Map<TimedTask, Long> run(HostSteps host) {
      Lookup.Found found =
          host.ask(
              Reader.HOST.withGroups(),
              new Lookup().list(PostingKind.POLLS.key(list)).part(0, upToIndex, false, PAGE));
      long oldestEndMs = host.nowMs() - LATE_MS_MAX;
      Map<TimedTask, Long> next = new HashMap<>();
      found
          .commands()
          .forEach((index, command) ->
              Poll.in(command)
                  .filter(poll -> poll.endsMs() > oldestEndMs)
                  .ifPresent(
                      poll -> next.put(new PollEndTask(index), poll.endsMs() + Poll.GRACE_MS)));
      if (list == PostingKind.SHEETS) {
        // A sheet without answers may not be in the replicas' memory yet.
        found
            .commands()
            .forEach((index, command) ->
                Poll.in(command)
                    .filter(poll -> host.nowMs() < poll.closesMs())
                    .ifPresent(poll -> next.put(new SheetTask(index, clock), host.nowMs())));
      }
      List<Long> page = found.lists().get(0);
      long oldestStartMs = oldestEndMs - longest.toMillis();
      if (page.size() == PAGE
          && found.commands().values().stream().allMatch(it -> it.timeMs() > oldestStartMs)) {
        next.put(new Scan(list, longest, page.get(PAGE - 1) - 1, clock), host.nowMs());
      }
      return next;
    }
  }

  @Override
  public Map<TimedTask, Long> run(HostSteps host) {
    Lookup.Found found =
        host.ask(
            Reader.HOST.withGroups(), new Lookup().command(post).list(PostingKind.POLLS.key(post)));
    PostPlace place = found.post(post);
    Optional<Poll> poll = found.logged(post).flatMap(it -> Poll.in(it.post()));
    if (poll.isEmpty() || poll.get().isCancelled()) {
      return Map.of();
    } else if (!poll.get().hasEnded(host.nowMs())) {
      return Map.of(this, poll.get().endsMs() + Poll.GRACE_MS);
    }
    Optional<Command.EndPoll> batch =
        found.commands().lastEntry().getValue() instanceof Command.EndPoll last
            ? nextVoters(host, last, place.group())
            : Optional.of(
                new Command.EndPoll(place.author(), post, 0, post, List.of(place.author()), 0));
    if (batch.isEmpty()) {
      return Map.of();
    }
    return host.submit(Write.of(batch.get()).by(Principal.OPERATOR).in(place.group())).succeeded()
        ? Map.of(this, host.nowMs())
        : Map.of();
  }

  private Optional<Command.EndPoll> nextVoters(
      HostSteps host, Command.EndPoll last, GroupRef group) {
    Lookup lookup =
        new Lookup()
            .votersOf(post)
            .part(last.throughIndex(), Long.MAX_VALUE, true, Command.EndPoll.TOLD_MAX);
    Map<Long, String> found = host.ask(Reader.HOST.withGroups(), lookup).reply().getVotersMap();
    // Long names can exceed batch.bytes.max.
    for (var voters = new TreeMap<>(found); !voters.isEmpty(); voters.pollLastEntry()) {
      List<String> told =
          voters.values().stream()
              .filter(name -> !name.isEmpty() && !name.equals(last.author()))
              .toList();
      var batch =
          new Command.EndPoll(last.author(), post, last.throughIndex(), voters.lastKey(), told, 0);
      if (host.fits(group, batch)) {
        return Optional.of(batch);
      }
    }
    return Optional.empty();
  }
}
