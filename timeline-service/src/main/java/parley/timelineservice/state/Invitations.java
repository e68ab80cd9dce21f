package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.Deed;
import parley.log.LinkDigest;

/**
 * The links that let people in, and how often each was used. It needs no clock, because each
 * command and each question brings the time that decides. The replica's loop changes it, and any
 * thread may read it meanwhile.
 */
public final class Invitations {

  /**
   * The links of one {@link Command.AddLinks}.
   *
   * @param used how many people they have let in
   */
  public record Invitation(long index, Deed deed, Command.AddLinks command, int used) {
    boolean hasEnded(long nowMs) {
      return command.untilMs() != 0 && nowMs >= command.untilMs();
    }

    /** Returns whether one more person would use up the last link. */
    boolean hasOnePlaceLeft() {
      return used + 1L == (long) command.people() * command.digests().size();
    }

    boolean isFor(String user) {
      return command.forUser().equals(user);
    }
  }

  /** One link. */
  private static final class Link {
    final long invitation;
    int used;

    Link(long invitation) {
      this.invitation = invitation;
    }
  }

  private final NavigableMap<Long, Invitation> invitations = new TreeMap<>();
  private final Map<LinkDigest, Link> links = new LinkedHashMap<>();

  /** The indexes of the commands that have used the links of each invitation. */
  private final Map<Long, List<Long>> uses = new LinkedHashMap<>();

  Invitations() {}

  /** Returns the invitation of a link; empty unless the link works at this time. */
  public synchronized Optional<Invitation> ofLink(LinkDigest digest, long nowMs) {
    Link link = links.get(digest);
    if (link == null) {
      return Optional.empty();
    }
    Invitation invitation = invitations.get(link.invitation);
    int people = invitation.command().people();
    boolean isUsedUp = people != 0 && link.used >= people;
    return isUsedUp || invitation.hasEnded(nowMs) ? Optional.empty() : Optional.of(invitation);
  }

  /** Returns the invitation that lets a new or waiting user in. */
  Optional<Invitation> of(Command.Joining joining) {
    return ofLink(new LinkDigest(joining.link()), joining.timeMs()).filter(one -> one.isFor(""));
  }

  /** Returns the invitation that lets a user choose a new password. */
  Optional<Invitation> of(Command.SetPassword set) {
    return ofLink(new LinkDigest(set.link()), set.timeMs()).filter(one -> one.isFor(set.name()));
  }

  /** Returns the invitations that have not ended by this time, newest first. */
  public synchronized List<Invitation> working(long nowMs) {
    return invitations.descendingMap().values().stream()
        .filter(one -> !one.hasEnded(nowMs))
        .toList();
  }

  /** Returns how many links work at this time. */
  synchronized long workingLinks(long nowMs) {
    return links.keySet().stream().filter(digest -> ofLink(digest, nowMs).isPresent()).count();
  }

  /** Returns whether the invitation at an index admits to a group. */
  synchronized boolean names(long index, String group) {
    return has(index) && invitations.get(index).command().groups().contains(group);
  }

  synchronized boolean hasLink(LinkDigest digest) {
    return links.containsKey(digest);
  }

  synchronized boolean has(long index) {
    return invitations.containsKey(index);
  }

  /**
   * Returns the indexes of some invitations, each after those of the commands that have used it.
   */
  synchronized List<Long> sources(Predicate<Invitation> which) {
    List<Long> sources = new ArrayList<>();
    for (Invitation invitation : invitations.values()) {
      if (which.test(invitation)) {
        sources.addAll(uses.get(invitation.index()));
        sources.add(invitation.index());
      }
    }
    return sources;
  }

  synchronized void add(long index, Deed deed, Command.AddLinks add) {
    invitations.put(index, new Invitation(index, deed, add, 0));
    uses.put(index, new ArrayList<>());
    add.links().forEach(digest -> links.put(digest, new Link(index)));
  }

  /** Counts that the command at this index has used a link. */
  synchronized void use(Command.Joining joining, long index) {
    Link link = links.get(new LinkDigest(joining.link()));
    link.used++;
    uses.get(link.invitation).add(index);
    invitations.compute(
        link.invitation,
        (same, was) -> new Invitation(same, was.deed(), was.command(), was.used() + 1));
  }

  synchronized void remove(long index) {
    invitations.remove(index).command().links().forEach(links::remove);
    uses.remove(index);
  }
}
