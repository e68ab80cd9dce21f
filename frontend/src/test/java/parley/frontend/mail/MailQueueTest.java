package parley.frontend.mail;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.mail.MailQueue.Task;
import parley.frontend.mail.MailQueue.TaskType;

class MailQueueTest {
  private static final Task RESET = new Task(TaskType.ACCOUNT_MAIL, "ann", 1, 7);
  private static final Task NEWS = new Task(TaskType.NEWS, "bob");
  private static final Task INVITATION = new Task(TaskType.INVITATION, "ann", 2, 5);

  private final MailQueue queue = new MailQueue(2_400);

  @Test
  void resetsPrecedeNotificationsAndThosePrecedeInvitations() {
    queue.add(INVITATION, 0);
    queue.add(NEWS, 1);
    queue.add(RESET, 2);

    assertThat(queue.take(2)).contains(RESET);
    assertThat(queue.take(2)).contains(NEWS);
    assertThat(queue.take(2)).contains(INVITATION);
  }

  @Test
  void taskRunsOnceAtItsEarliestTime() {
    List.of(50, 20, 90).forEach(dueMs -> queue.add(NEWS, dueMs));

    assertNext(NEWS, 20);
    assertThat(queue.take(100)).isEmpty();
  }

  @Test
  void spacingDelaysOnlyTasksThatSend() {
    Task load = new Task(TaskType.LOAD, "ann");
    queue.onServerReplied(100);
    queue.add(RESET, 0);
    queue.add(load, 200);

    assertNext(load, 200);
    assertNext(RESET, 2_500);
  }

  @Test
  void outageBacksOffFromTenSecondsToTenMinutesUntilTheServerReplies() {
    long nowMs = 0;
    for (long seconds : List.of(10, 20, 40, 80, 160, 320, 600, 600)) {
      queue.onOutage(RESET, nowMs);
      nowMs += seconds * 1_000;
      assertNext(RESET, nowMs);
    }
    assertThat(queue.isLastAttempt(RESET)).isFalse();

    queue.onServerReplied(nowMs);
    queue.onOutage(NEWS, nowMs);
    assertNext(NEWS, nowMs + 10_000);
  }

  @Test
  void mailThatAlwaysBreaksTheConnectionLetsLessUrgentOnesPass() {
    queue.add(NEWS, 0);
    queue.add(INVITATION, 0);
    queue.onOutage(RESET, 0);
    assertNext(NEWS, 10_000);

    queue.onServerReplied(10_000);
    assertNext(RESET, 12_400);
    queue.onOutage(RESET, 12_400);
    assertNext(INVITATION, 22_400);
    queue.onServerReplied(22_400);
    assertNext(RESET, 32_400);
  }

  @Test
  void furtherNewsDoesNotShortenABackoff() {
    queue.add(NEWS, 0);
    queue.retry(NEWS, false, 0);
    queue.add(NEWS, 1);

    assertNext(NEWS, 10_000);
  }

  @Test
  void nextMailOfAMemberInheritsNoRejections() {
    queue.retry(NEWS, true, 0);
    queue.retry(NEWS, true, 0);
    assertThat(queue.isLastAttempt(NEWS)).isTrue();

    queue.onDone(NEWS);
    assertThat(queue.isLastAttempt(NEWS)).isFalse();
  }

  private void assertNext(Task task, long dueMs) {
    assertThat(queue.take(dueMs - 1)).isEmpty();
    assertThat(queue.take(dueMs)).contains(task);
  }
}
