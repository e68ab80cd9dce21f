package parley.frontend.delivery;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.LinkPreview;
import parley.log.More;
import parley.log.NoticeChanges;
import parley.log.Poll;
import parley.log.PostingKeys;

/**
 * Collects what one run means for {@link NoticeListener}s, so that they hear of each user once. One
 * thread fills it, and then hands it to the loop.
 */
public final class News {
  private final Set<String> noticed = new HashSet<>();
  private final Set<String> inTalks = new HashSet<>();
  private final Set<String> readers = new HashSet<>();
  private final Set<String> withPush = new HashSet<>();
  private final Set<String> withNewRoles = new HashSet<>();
  private final Set<GroupRef> hiddenOrShown = new HashSet<>();
  private final Map<Long, GroupRef> announcements = new LinkedHashMap<>();
  private final Map<Long, Long> pollEndsMs = new LinkedHashMap<>();
  private final Map<Long, Boolean> sheetsWithWork = new LinkedHashMap<>();
  private final Map<Long, Link> links = new LinkedHashMap<>();

  private record Link(String author, String url) {}

  /** Adds the entry at this index of the run. */
  public void add(long index, Entry entry) {
    noticed.addAll(PostingKeys.noticed(entry));
    noticed.addAll(NoticeChanges.users(entry.command()));
    Poll.in(entry.command()).ifPresent(poll -> addPoll(index, poll));
    if (entry.command() instanceof Command.Answer answer) {
      sheetsWithWork.merge(answer.index(), answer.replaces() != 0, Boolean::logicalOr);
    } else if (entry.command() instanceof Command.Step step && !step.onlyNotifies()) {
      sheetsWithWork.put(step.index(), true);
    } else if (entry.command() instanceof Command.EditPost edit) {
      More.decode(edit.more())
          .poll()
          .filter(poll -> poll.endedEarly() || !poll.hasEnded(edit.timeMs()))
          .ifPresent(poll -> addPoll(edit.index(), poll));
    }
    if (entry.group().isNone()) {
      long post = entry.command() instanceof Command.EditPost edit ? edit.index() : index;
      LinkPreview.missingIn(entry.command())
          .ifPresent(url -> links.put(post, new Link(entry.command().user(), url)));
    }
    if (marksRead(entry.command())) {
      readers.add(entry.command().user());
    }
    if (entry.command().revealsTalk()) {
      inTalks.addAll(entry.command().users());
    } else if (entry.command() instanceof Command.SetPush set) {
      withPush.add(set.name());
    } else if (entry.isAnnouncement() || entry.isCorrection()) {
      announcements.put(index, entry.group());
    } else if (entry.command() instanceof Command.SetMembership set) {
      withNewRoles.add(set.member());
    } else if (entry.command() instanceof Command.SetDeletion && !entry.group().isNone()) {
      hiddenOrShown.add(entry.group());
    }
  }

  private void addPoll(long post, Poll poll) {
    pollEndsMs.put(post, poll.endsMs());
    poll.sheet().ifPresent(sheet -> sheetsWithWork.put(post, true));
  }

  private static boolean marksRead(Command command) {
    return command instanceof Command.MarkRead read
        && (read.revealsTalk() || read.announcement() != 0);
  }

  /** Reports the run to a listener. */
  public void tell(NoticeListener listener) {
    readers.forEach(listener::onMarkedRead);
    noticed.forEach(listener::onNoticed);
    inTalks.forEach(listener::onTalkChanged);
    withPush.forEach(listener::onPushChanged);
    withNewRoles.forEach(listener::onRoleChanged);
    hiddenOrShown.forEach(listener::onGroupHidden);
    announcements.forEach(listener::onAnnounced);
    pollEndsMs.forEach(listener::onPollStarted);
    sheetsWithWork.forEach(listener::onSheetUsed);
    links.forEach((post, link) -> listener.onLinkPosted(post, link.author(), link.url()));
  }
}
