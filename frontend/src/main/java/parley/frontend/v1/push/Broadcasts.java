package parley.frontend.v1.push;

import static parley.frontend.v1.push.Phone.NEVER;

import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import parley.frontend.call.FrontendServices;
import parley.frontend.error.Requester;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.personal.AlertIndex;
import parley.frontend.v1.push.PushQueue.Priority;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.proto.store.GroupMembersReply;

/**
 * Wakes the subscribers whom an entry concerns without naming them. It takes one audience at a
 * time, and yields the loop after each slice. Owned by the loop.
 */
final class Broadcasts {
  private static final int SLICE = 1_000;

  sealed interface Audience {}

  record Everybody() implements Audience {}

  record Members(GroupRef group) implements Audience {}

  /** Those with a post alert for the user or group with this id. */
  record AlertedBy(int source) implements Audience {}

  /** Those with any post alert. */
  record AlertOwners() implements Audience {}

  private final Executor loop;
  private final FrontendServices services;
  private final PushQueue queue;
  private final AlertIndex<String> alerts;
  private final BooleanSupplier isOn;

  /** The index after which each audience has news. */
  private final Map<Audience, Long> waiting = new LinkedHashMap<>();

  /** The same for the audience that is being woken; {@code NEVER} if there is none. */
  private long afterIndex = NEVER;

  Broadcasts(
      Executor loop,
      FrontendServices services,
      PushQueue queue,
      AlertIndex<String> alerts,
      BooleanSupplier isOn) {
    this.loop = loop;
    this.services = services;
    this.queue = queue;
    this.alerts = alerts;
    this.isOn = isOn;
  }

  static Audience ofAnnouncement(GroupRef group) {
    return group.isNone() ? new Everybody() : new Members(group);
  }

  /** Notes that an audience has news after an index. */
  void add(Audience audience, long index) {
    if (queue.size() > 0) {
      waiting.merge(audience, index, Math::min);
    }
  }

  /** Returns the index that the mark must not pass, or {@code NEVER}. */
  long markLimit() {
    return waiting.isEmpty() ? afterIndex : Math.min(afterIndex, Collections.min(waiting.values()));
  }

  /** Wakes the waiting audiences, unless that is under way. */
  void advance() {
    while (afterIndex == NEVER && !waiting.isEmpty()) {
      Audience audience = waiting.keySet().iterator().next();
      afterIndex = waiting.remove(audience);
      if (audience instanceof Members members) {
        readMembers(members.group(), 0);
      } else if (audience instanceof AlertedBy alerted) {
        wake(alerts.of(alerted.source()).iterator(), Priority.AUDIENCE);
      } else if (audience instanceof AlertOwners) {
        readAlertOwners();
      } else {
        wake(queue.names(), Priority.BULK);
      }
    }
  }

  private void wake(Iterator<String> users, Priority priority) {
    for (int i = 0; i < SLICE && users.hasNext(); i++) {
      queue.wake(users.next(), afterIndex, priority);
    }
    if (users.hasNext()) {
      loop.execute(() -> resume(users, priority));
    } else {
      afterIndex = NEVER;
    }
  }

  private void resume(Iterator<String> users, Priority priority) {
    wake(users, priority);
    advance();
  }

  private void readAlertOwners() {
    services.ask(
        Reader.HOST,
        Queries.recordOwners(RecordKind.POST_ALERT),
        Requester.essential(isOn),
        owners -> resume(owners.iterator(), Priority.AUDIENCE));
  }

  private void readMembers(GroupRef group, int from) {
    services.ask(
        Reader.HOST,
        Queries.members(group, from, SLICE),
        Requester.essential(isOn),
        page -> onMembers(group, page));
  }

  private void onMembers(GroupRef group, GroupMembersReply page) {
    page.getMembersList()
        .forEach(one -> queue.wake(one.getProfile().getName(), afterIndex, Priority.AUDIENCE));
    if (page.getMore()) {
      readMembers(group, page.getNext());
    } else {
      afterIndex = NEVER;
      advance();
    }
  }
}
