package parley.frontend.mail;

import java.util.ArrayList;
import java.util.List;
import parley.frontend.background.HostSteps;
import parley.frontend.background.LogReplay;
import parley.frontend.mail.MailQueue.Task;
import parley.frontend.mail.MailQueue.TaskType;
import parley.frontend.mail.MailWorker.FollowUp;
import parley.frontend.replicas.Queries;
import parley.log.GroupRef;
import parley.proto.store.GroupMembersReply;

/**
 * Finds the subscribers to check after an announcement or a failover. Each task yields one page of
 * checks, and a task of lower priority for the next page. So a new notification waits for at most
 * one page. Methods block as {@link HostSteps} do.
 */
record RecipientPages(HostSteps host, AddressBook addresses) {
  /** With more subscribers, a term begins with those whom the log names, and paces the others. */
  private static final int UNPACED_MAX = 2_000;

  private static final int SUBSCRIBERS_AT_ONCE = 10;
  private static final long CATCH_UP_PAUSE_MS = 4_000;
  private static final int MEMBERS_AT_ONCE = 100;

  /** Returns the task for the first page of an announcement's audience. */
  static Task first(GroupRef group) {
    return group.isNone()
        ? new Task(TaskType.EVERYBODY, "")
        : new Task(TaskType.GROUP, group.name(), group.id(), 0);
  }

  /**
   * Progress is stored for each member, so only a check of each finds all that an earlier term
   * left.
   */
  List<FollowUp> resume() {
    int subscribers = addresses.read(host, AddressBook::subscriberCount);
    if (subscribers <= UNPACED_MAX) {
      return List.of(new FollowUp(first(GroupRef.NONE), 0));
    }
    LogReplay.Result named =
        host.await(found ->
            LogReplay.read(
                host.loop(),
                host.services().timeline(),
                0,
                addresses::isSubscriber,
                found::complete));
    List<FollowUp> next = checks(named.users());
    named.announcedTo().forEach(group -> next.add(new FollowUp(first(group), 0)));
    next.add(new FollowUp(new Task(TaskType.CATCH_UP, ""), 0));
    return next;
  }

  List<FollowUp> subscribers(Task task) {
    List<String> page =
        addresses.read(host, book -> book.subscribersAfter(task.owner(), SUBSCRIBERS_AT_ONCE));
    List<FollowUp> next = checks(page);
    if (page.size() == SUBSCRIBERS_AT_ONCE) {
      long pauseMs = task.type() == TaskType.CATCH_UP ? CATCH_UP_PAUSE_MS : 0;
      next.add(new FollowUp(new Task(task.type(), page.get(page.size() - 1)), pauseMs));
    }
    return next;
  }

  List<FollowUp> members(Task task) {
    GroupMembersReply page =
        host.ask(
            Queries.members(
                new GroupRef((int) task.key(), task.owner()), task.index(), MEMBERS_AT_ONCE));
    List<String> names =
        page.getMembersList().stream().map(one -> one.getProfile().getName()).toList();
    List<String> subscribers =
        addresses.read(host, book -> names.stream().filter(book::isSubscriber).toList());
    List<FollowUp> next = checks(subscribers);
    if (page.getMore()) {
      next.add(new FollowUp(new Task(TaskType.GROUP, task.owner(), task.key(), page.getNext()), 0));
    }
    return next;
  }

  private static List<FollowUp> checks(List<String> members) {
    List<FollowUp> checks = new ArrayList<>();
    members.forEach(member -> checks.add(new FollowUp(new Task(TaskType.NEWS, member), 0)));
    return checks;
  }
}
