package parley.frontend.loop;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits how many handlers have a thread. One client gets at most half of the threads, and waiting
 * clients take turns. Not thread-safe.
 */
public final class HandlerPool {
  private final int threads;
  private final int clientWeightMax;
  private final int weightMax;
  private final Multiset<String> running = HashMultiset.create();
  private final Multiset<String> waitingWeight = HashMultiset.create();

  /** No set is empty. The first client has the next turn. */
  private final Map<String, Set<Task>> waiting = new LinkedHashMap<>();

  /**
   * A handler that needs a thread.
   *
   * @param weight its share of the queue
   * @param start must not call the pool
   */
  public record Task(String client, int weight, Runnable start) {}

  /** Creates a pool with limits for the weight that waits: for one client, and for all. */
  public HandlerPool(int threads, int clientWeightMax, int weightMax) {
    this.threads = threads;
    this.clientWeightMax = clientWeightMax;
    this.weightMax = weightMax;
  }

  /** Starts or queues a task. Returns false if the queue is full. */
  public boolean offer(Task task) {
    if (hasThreadFor(task.client)) {
      start(task);
    } else if (waitingWeight.count(task.client) >= clientWeightMax
        || waitingWeight.size() >= weightMax) {
      return false;
    } else {
      waiting.computeIfAbsent(task.client, client -> new LinkedHashSet<>()).add(task);
      waitingWeight.add(task.client, task.weight);
    }
    return true;
  }

  /** Frees the thread of an accepted task, or its place in the queue. Call it once. */
  public void release(Task task) {
    if (!dequeue(task)) {
      running.remove(task.client);
      waiting.keySet().stream().filter(this::hasThreadFor).findFirst().ifPresent(this::startNext);
    }
  }

  private void startNext(String client) {
    Set<Task> tasks = waiting.remove(client);
    waiting.put(client, tasks);
    Task next = tasks.iterator().next();
    dequeue(next);
    start(next);
  }

  private boolean dequeue(Task task) {
    Set<Task> tasks = waiting.get(task.client);
    if (tasks == null || !tasks.remove(task)) {
      return false;
    }
    waitingWeight.remove(task.client, task.weight);
    if (tasks.isEmpty()) {
      waiting.remove(task.client);
    }
    return true;
  }

  private boolean hasThreadFor(String client) {
    return running.size() < threads && running.count(client) < threads / 2;
  }

  private void start(Task task) {
    running.add(task.client);
    task.start.run();
  }
}
