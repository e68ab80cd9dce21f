package parley.frontend.background;

import com.google.common.collect.Lists;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import parley.frontend.delivery.AppliedRun;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.delivery.Backlog;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.loop.FrontendLoop;
import parley.log.GroupRef;

/**
 * Reads the end of the log to find whom the previous primary may not have notified. It does not
 * find post alerts, because a post does not name their owners. Owned by the loop.
 */
public final class LogReplay {
  /** The most entries that a replay reads. */
  public static final int ENTRIES_MAX = 50_000;

  private static final int TIMEOUT_MS = 5_000;

  /**
   * What the entries name.
   *
   * @param users the most recently named first
   * @param announcedTo contains {@link GroupRef#NONE} for an announcement to everybody
   * @param isComplete false if there were too many entries, or no replica has sent them in time
   */
  public record Result(List<String> users, List<GroupRef> announcedTo, boolean isComplete) {}

  private final Set<String> users = new LinkedHashSet<>();
  private final Set<GroupRef> announcedTo = new LinkedHashSet<>();
  private final Predicate<String> isSubscriber;
  private final Consumer<Result> then;
  private final long lastIndex;
  private final boolean isCut;
  private final Backlog.Reader reader;
  private int runs;
  private boolean isDone;

  private LogReplay(
      AppliedTimeline timeline,
      long afterIndex,
      Predicate<String> isSubscriber,
      Consumer<Result> then) {
    this.isSubscriber = isSubscriber;
    this.then = then;
    lastIndex = timeline.appliedIndex();
    isCut = lastIndex - afterIndex > ENTRIES_MAX;
    reader =
        timeline
            .backlog()
            .open(
                Math.max(afterIndex, lastIndex - ENTRIES_MAX) + 1,
                this::onRun,
                () -> finish(false));
  }

  /** Reads from after an index up to the applied index, and calls back once. */
  public static void read(
      FrontendLoop loop,
      AppliedTimeline timeline,
      long afterIndex,
      Predicate<String> isSubscriber,
      Consumer<Result> then) {
    if (afterIndex >= timeline.appliedIndex()) {
      then.accept(new Result(List.of(), List.of(), true));
      return;
    }
    LogReplay replay = new LogReplay(timeline, afterIndex, isSubscriber, then);
    replay.watch(loop);
    replay.reader.next();
  }

  /** Ends only a replay that makes no progress, because its last entries matter most. */
  private void watch(FrontendLoop loop) {
    int before = runs;
    loop.after(
        TIMEOUT_MS,
        () -> {
          if (runs == before) {
            finish(false);
          } else {
            watch(loop);
          }
        });
  }

  private void onRun(AppliedRun run) {
    runs++;
    run.news().tell(new Collector());
    if (run.firstIndex() + run.events().size() > lastIndex) {
      finish(!isCut);
    } else {
      reader.next();
    }
  }

  private void finish(boolean isComplete) {
    if (!isDone) {
      isDone = true;
      reader.close();
      then.accept(
          new Result(Lists.reverse(List.copyOf(users)), List.copyOf(announcedTo), isComplete));
    }
  }

  private final class Collector implements NoticeListener {
    @Override
    public void onNoticed(String user) {
      if (isSubscriber.test(user)) {
        users.remove(user);
        users.add(user);
      }
    }

    @Override
    public void onTalkChanged(String user) {
      onNoticed(user);
    }

    @Override
    public void onPushChanged(String user) {
      onNoticed(user);
    }

    @Override
    public void onAnnounced(long index, GroupRef group) {
      announcedTo.add(group);
    }
  }
}
