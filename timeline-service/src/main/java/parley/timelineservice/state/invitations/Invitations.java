package parley.timelineservice.state.invitations;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.LinkDigest;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The links that let people in, and how often each was used. It needs no clock, because each
 * command and each question brings the time that decides. The replica's loop changes it, and any
 * thread may read it meanwhile.
 */
public final class Invitations {
  // Approximate sizes in a JVM with compressed pointers.
  private static final int LINK_BYTES = 150;
  private static final int LABEL_BYTES = 50;

  /** For so long after its end, an invitation still shows who has not joined. */
  private static final long EXPIRED_KEPT_MS = 30L * 24 * 60 * 60 * 1_000;

  private static final int FINISHED_LINKS_MAX = 10_000;
  private static final int USED_BY_MAX = 20;

  /**
   * The links of one {@link Command.AddLinks}.
   *
   * @param used how many people they have let in
   * @param linksLeft how many are neither used up nor withdrawn
   */
  public record Invitation(
      long index, Deed deed, Command.AddLinks command, int used, int linksLeft) {
    /** Returns whether at least one link works at this time. */
    public boolean works(long nowMs) {
      return linksLeft > 0 && !hasEnded(nowMs);
    }

    private Invitation after(int uses, int spentLinks) {
      return new Invitation(index, deed, command, used + uses, linksLeft - spentLinks);
    }

    boolean hasEnded(long nowMs) {
      return command.untilMs() != 0 && nowMs >= command.untilMs();
    }

    /** Returns whether one more person would use up the last link. */
    boolean hasOnePlaceLeft() {
      return used + 1L == (long) command.people() * command.digests().size();
    }

    private Stream<String> names() {
      return Stream.concat(Stream.of(deed.by(), command.forUser()), command.groups().stream())
          .filter(name -> !name.isEmpty())
          .distinct();
    }

    public boolean isBy(String user) {
      return deed.by().equals(user);
    }

    public boolean admitsTo(GroupRef group) {
      return command.groups().contains(group.name());
    }

    public boolean isFor(String user) {
      return command.forUser().equals(user);
    }
  }

  /**
   * One link of the invitation at an index, and how many people it has admitted.
   *
   * @param usedBy the first 20 of them, including deleted users
   */
  public record Link(
      long invitation, int used, List<String> usedBy, boolean usedUp, boolean withdrawn) {
    boolean isSpent() {
      return usedUp || withdrawn;
    }
  }

  private final NavigableMap<Long, Invitation> invitations = new TreeMap<>();
  private final Map<LinkDigest, Link> links = new LinkedHashMap<>();

  /** The indexes of the commands that have used or withdrawn links of each invitation. */
  private final Map<Long, List<Long>> uses = new LinkedHashMap<>();

  /** The indexes of the invitations that are by a user, for a user, or to a group, by that name. */
  private final Map<String, Set<Long>> byName = new LinkedHashMap<>();

  public Invitations(InForce inForce) {
    inForce
        .on(
            Command.AddLinks.class,
            (add, at) -> {
              long index = at.index();
              add(index, at.entry().deed(), add);
              return new Effect(bytes(add), () -> remove(index));
            })
        .on(
            Command.RemoveLinks.class,
            (remove, at) -> {
              withdraw(remove, at.index());
              return Effect.LASTING;
            });
  }

  /** Returns the invitation of a link; empty unless the link works at this time. */
  public synchronized Optional<Invitation> ofLink(LinkDigest digest, long nowMs) {
    Link link = links.get(digest);
    return link == null || link.isSpent()
        ? Optional.empty()
        : Optional.of(invitations.get(link.invitation())).filter(one -> !one.hasEnded(nowMs));
  }

  /** Returns whether a link has admitted as many people as it may. */
  public synchronized boolean isUsedUp(LinkDigest digest) {
    return hasLink(digest) && links.get(digest).usedUp();
  }

  /** Returns the links of the invitation at an index, in order; none if there is no invitation. */
  public synchronized List<Link> linksOf(long index) {
    return has(index)
        ? invitations.get(index).command().links().stream().map(links::get).toList()
        : List.of();
  }

  /** Returns how many links of the invitation at an index are neither used nor withdrawn. */
  public int unusedLinks(long index) {
    return (int)
        linksOf(index).stream().filter(link -> link.used() == 0 && !link.withdrawn()).count();
  }

  /** Returns the invitation that lets a new or waiting user in. */
  public Optional<Invitation> of(Command.Joining joining) {
    return ofLink(new LinkDigest(joining.link()), joining.timeMs()).filter(one -> one.isFor(""));
  }

  /** Returns the invitation that lets a user choose a new password. */
  public Optional<Invitation> of(Command.SetPassword set) {
    return ofLink(new LinkDigest(set.link()), set.timeMs()).filter(one -> one.isFor(set.name()));
  }

  /** Returns all invitations, newest first. */
  public synchronized List<Invitation> all() {
    return List.copyOf(invitations.descendingMap().values());
  }

  /** Returns the invitation at an index; none if there is none. */
  public synchronized List<Invitation> at(long index) {
    return has(index) ? List.of(invitations.get(index)) : List.of();
  }

  /** Returns the invitations by or for a user, or to a group, newest first. */
  public synchronized List<Invitation> naming(String name) {
    return byName.getOrDefault(name, Set.of()).stream().map(invitations::get).toList();
  }

  /** Returns the invitations with a link that works at this time, newest first. */
  public List<Invitation> working(long nowMs) {
    return all().stream().filter(one -> one.works(nowMs)).toList();
  }

  /** Selects the finished invitations that are too old or too many to keep. */
  Predicate<Invitation> stale(long nowMs) {
    Set<Long> stale = new TreeSet<>();
    long finishedLinks = 0;
    for (Invitation one : all()) {
      if (!one.works(nowMs)) {
        finishedLinks += one.command().digests().size();
        if (!one.isFor("")
            || one.hasEnded(nowMs - EXPIRED_KEPT_MS)
            || finishedLinks > FINISHED_LINKS_MAX) {
          stale.add(one.index());
        }
      }
    }
    return one -> stale.contains(one.index());
  }

  /** Returns how many links work at this time. */
  synchronized long workingLinks(long nowMs) {
    return links.keySet().stream().filter(digest -> ofLink(digest, nowMs).isPresent()).count();
  }

  /** Returns whether the invitation at an index admits to a group. */
  public synchronized boolean names(long index, String group) {
    return has(index) && invitations.get(index).command().groups().contains(group);
  }

  synchronized boolean hasLink(LinkDigest digest) {
    return links.containsKey(digest);
  }

  private synchronized boolean has(long index) {
    return invitations.containsKey(index);
  }

  /**
   * Returns the indexes of some invitations, oldest first, each after those of the commands that
   * have used it.
   */
  synchronized List<Long> sources(List<Invitation> newestFirst) {
    List<Long> sources = new ArrayList<>();
    for (int i = newestFirst.size() - 1; i >= 0; i--) {
      long index = newestFirst.get(i).index();
      sources.addAll(uses.get(index));
      sources.add(index);
    }
    return sources;
  }

  synchronized void add(long index, Deed deed, Command.AddLinks add) {
    invitations.put(index, new Invitation(index, deed, add, 0, add.digests().size()));
    uses.put(index, new ArrayList<>());
    for (String name : invitations.get(index).names().toList()) {
      byName.computeIfAbsent(name, first -> new TreeSet<>(Comparator.reverseOrder())).add(index);
    }
    add.links().forEach(digest -> links.put(digest, new Link(index, 0, List.of(), false, false)));
  }

  /** Counts that the command at this index has used a link. */
  public synchronized void use(Command.Joining joining, long index) {
    LinkDigest digest = new LinkDigest(joining.link());
    Link link = links.get(digest);
    Invitation invitation = invitations.get(link.invitation());
    boolean usedUp = link.used() + 1 == invitation.command().people();
    List<String> usedBy =
        Stream.concat(link.usedBy().stream(), Stream.of(joining.user()))
            .distinct()
            .limit(USED_BY_MAX)
            .toList();
    links.put(digest, new Link(link.invitation(), link.used() + 1, usedBy, usedUp, false));
    uses.get(link.invitation()).add(index);
    invitations.put(link.invitation(), invitation.after(1, usedUp ? 1 : 0));
  }

  /** Withdraws the single link that the command at this index names. */
  synchronized void withdraw(Command.RemoveLinks remove, long index) {
    Invitation invitation = invitations.get(remove.index());
    LinkDigest digest = new LinkDigest(invitation.command().digests().get(remove.link() - 1));
    Link link = links.get(digest);
    links.put(digest, new Link(remove.index(), link.used(), link.usedBy(), false, true));
    uses.get(remove.index()).add(index);
    invitations.put(remove.index(), invitation.after(0, 1));
  }

  synchronized void remove(long index) {
    for (String name : invitations.get(index).names().toList()) {
      byName.get(name).remove(index);
      byName.remove(name, Set.of());
    }
    invitations.remove(index).command().links().forEach(links::remove);
    uses.remove(index);
  }

  private static int bytes(Command.AddLinks add) {
    return add.digests().size() * LINK_BYTES
        + add.labels().stream()
            .mapToInt(label -> LABEL_BYTES + Character.BYTES * label.length())
            .sum();
  }
}
