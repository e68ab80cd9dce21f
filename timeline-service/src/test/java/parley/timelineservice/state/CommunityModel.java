package parley.timelineservice.state;

import static parley.log.Outcome.ALREADY_FOLLOWING;
import static parley.log.Outcome.ALREADY_POSTED;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.INVALID_USER;
import static parley.log.Outcome.NOT_FOLLOWING;
import static parley.log.Outcome.NOT_INVITED;
import static parley.log.Outcome.NOT_PROVEN;
import static parley.log.Outcome.NO_SUCH_POST;
import static parley.log.Outcome.OUT_OF_SEQUENCE;
import static parley.log.Outcome.USER_EXISTS;
import static parley.log.Outcome.USER_REMOVED;
import static parley.log.Standing.ADMINISTRATOR;
import static parley.log.Standing.MEMBER;
import static parley.log.Standing.SUSPENDED;
import static parley.log.Standing.WAITING;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.log.Entry;
import parley.log.Outcome;
import parley.log.Standing;

/**
 * A dumb second reading of the community's design, for the commands of {@link RandomCommunity}. It
 * keeps plain facts, and knows nothing of changes or of entries in force.
 */
final class CommunityModel {

  static final class User {
    Standing standing = MEMBER;
    int rule;
    boolean hasPassword;
    boolean isSignedIn;
  }

  /** The links of one command, and the link that each person has used. */
  record Invitation(String by, Command.AddLinks add, List<ByteString> used) {
    boolean hasRoom(ByteString link) {
      return add.digests().contains(link)
          && (add.people() == 0 || used.stream().filter(link::equals).count() < add.people());
    }

    boolean isOver(long nowMs) {
      return add.untilMs() != 0 && add.untilMs() <= nowMs;
    }
  }

  final Map<String, User> users = new LinkedHashMap<>();
  final Set<List<String>> follows = new HashSet<>();
  final Set<List<String>> blocks = new HashSet<>();
  final TreeMap<Long, Invitation> invitations = new TreeMap<>();
  final TreeMap<Long, Command.Report> reports = new TreeMap<>();
  CommunitySettings settings = CommunitySettings.OPEN;
  private final Set<String> deleted = new HashSet<>();
  private final Set<String> freed = new HashSet<>();
  final Map<String, String> joinReasons = new LinkedHashMap<>();
  int format;
  private long settingsIndex;

  /** The index of the next command that takes effect. */
  private long index = 1;

  Outcome apply(Entry entry) {
    boolean isAllowed = entry.deed().isNone() ? maySend(entry) : mayDo(entry);
    Outcome outcome = isAllowed ? execute(entry) : NOT_PROVEN;
    joinReasons.keySet().removeIf(name -> !is(name, WAITING));
    if (outcome == DONE) {
      index++;
    }
    return outcome;
  }

  boolean is(String name, Standing standing) {
    return users.containsKey(name) && users.get(name).standing == standing;
  }

  boolean isBlockBetween(String one, String other) {
    return blocks.contains(List.of(one, other)) || blocks.contains(List.of(other, one));
  }

  private static boolean isOneOf(Command command, String kinds) {
    return List.of(kinds.split(" ")).contains(command.getClass().getSimpleName());
  }

  private static boolean isAdministration(Command command) {
    return isOneOf(command, "SetCommunity SetStanding AddLinks RemoveLinks CloseReport");
  }

  private boolean mayDo(Entry entry) {
    String by = entry.deed().by();
    Command command = entry.command();
    boolean isInList =
        isAdministration(command)
            || isOneOf(command, "RemoveUser SetProfile")
            || command instanceof Command.Post post && post.author().equals(by);
    return entry.authenticated() && isInList && (isHost(entry) || is(by, ADMINISTRATOR));
  }

  private static boolean isHost(Entry entry) {
    return entry.deed().by().equals("(host 1)");
  }

  private boolean maySend(Entry entry) {
    Command command = entry.command();
    if (command instanceof Command.CreateUser
        || command instanceof Command.SetPassword set && set.hasLink()) {
      return true;
    }
    User user = users.getOrDefault(command.user(), new User());
    if (isAdministration(command)
        || !entry.authenticated() && (settings.closed() || user.hasPassword)) {
      return false;
    }
    return user.standing == WAITING
        ? isOneOf(command, "AddToken RemoveUser SetPassword SetJoinReason UseLink")
        : user.standing != SUSPENDED || isOneOf(command, "SetPassword");
  }

  private Outcome execute(Entry entry) {
    Command command = entry.command();
    if (command instanceof Command.CreateUser create) {
      return create(create, entry.authenticated());
    } else if (command instanceof Command.RemoveUser remove) {
      return delete(remove.name(), entry.deed().isNone());
    } else if (command instanceof Command.SetPassword set) {
      return setPassword(set);
    } else if (command instanceof Command.SetCommunity set) {
      return setCommunity(set, isHost(entry));
    } else if (command instanceof Command.SetStanding set) {
      return setStanding(set, entry);
    } else if (command instanceof Command.AddLinks add) {
      return invite(add, entry);
    } else if (command instanceof Command.RemoveLinks remove) {
      return invitations.remove(remove.index()) == null ? NO_SUCH_POST : DONE;
    } else if (command instanceof Command.CloseReport close) {
      Command.Report report = reports.get(close.index());
      if (report == null || report.about().equals(entry.deed().by())) {
        return NO_SUCH_POST;
      }
      reports.remove(close.index());
      return DONE;
    } else if (!users.keySet().containsAll(command.users())) {
      return INVALID_USER;
    } else if (isOneOf(command, "SetJoinReason UseLink") && !is(command.user(), WAITING)) {
      return ALREADY_FOLLOWING;
    } else if (command instanceof Command.SetJoinReason set) {
      joinReasons.put(set.name(), set.text());
    } else if (command instanceof Command.UseLink use) {
      Invitation invitation = invitation(use.link(), "", use.timeMs());
      if (invitation == null) {
        return NOT_INVITED;
      }
      use(invitation, use.link());
      users.get(use.name()).standing = MEMBER;
    } else if (command.users().size() == 2) {
      return betweenTwo(command, command.users().get(0), command.users().get(1));
    }
    users.get(command.user()).isSignedIn |= command instanceof Command.AddToken;
    return DONE;
  }

  private Outcome betweenTwo(Command command, String one, String other) {
    if (one.equals(other) || is(other, WAITING)) {
      return INVALID_USER;
    }
    List<String> pair = List.of(one, other);
    if (command instanceof Command.Report report) {
      reports.put(index, report);
      return DONE;
    } else if (command instanceof Command.Block block) {
      if (block.off()) {
        return blocks.remove(pair) ? DONE : NOT_FOLLOWING;
      }
      follows.removeIf(follow -> follow.containsAll(pair));
      return blocks.add(pair) ? DONE : ALREADY_FOLLOWING;
    } else if (isBlockBetween(one, other)) {
      return INVALID_USER;
    }
    return follows.add(pair) ? DONE : ALREADY_FOLLOWING;
  }

  /** Returns null unless the link works, and is for this user, or for new ones. */
  private Invitation invitation(ByteString link, String forUser, long nowMs) {
    return invitations.values().stream()
        .filter(one -> one.hasRoom(link) && !one.isOver(nowMs))
        .filter(one -> one.add().forUser().equals(forUser))
        .findAny()
        .orElse(null);
  }

  private Outcome create(Command.CreateUser create, boolean isByOperator) {
    String name = create.name();
    Invitation invitation = invitation(create.link(), "", create.timeMs());
    boolean hasPassword = !create.password().isEmpty();
    boolean comesIn = isByOperator || invitation != null || settings.joiners() == Joiners.ANYBODY;
    boolean isRefused = !comesIn && (settings.joiners() == Joiners.INVITED || !hasPassword);
    if (settings.closed() && !isByOperator && !hasPassword) {
      return NOT_PROVEN;
    } else if (settings.closed() && isRefused) {
      return NOT_INVITED;
    } else if (users.containsKey(name) || deleted.contains(name)) {
      return deleted.contains(name) ? USER_REMOVED : USER_EXISTS;
    } else if (isRefused) {
      return NOT_INVITED;
    }
    User user = new User();
    user.hasPassword = hasPassword;
    user.standing = comesIn ? MEMBER : WAITING;
    users.put(name, user);
    if (invitation != null) {
      use(invitation, create.link());
    }
    return DONE;
  }

  private void use(Invitation invitation, ByteString link) {
    invitation.used().add(link);
    invitations.values().removeIf(one -> one.add().digests().stream().noneMatch(one::hasRoom));
  }

  private Outcome delete(String name, boolean isOwnWish) {
    boolean waits = is(name, WAITING);
    if (users.remove(name) == null) {
      return deleted.contains(name) || freed.contains(name) ? USER_REMOVED : INVALID_USER;
    }
    (waits && format >= 7 ? freed : deleted).add(name);
    follows.removeIf(pair -> pair.contains(name));
    blocks.removeIf(pair -> pair.contains(name));
    reports
        .values()
        .removeIf(report ->
            format < 7 ? report.users().contains(name) : isOwnWish && report.name().equals(name));
    endLinksFor(name);
    endLinksBy(name);
    return DONE;
  }

  private Outcome setPassword(Command.SetPassword set) {
    User user = users.get(set.name());
    if (set.hasLink() && invitation(set.link(), set.name(), set.timeMs()) == null) {
      return NOT_INVITED;
    } else if (user == null) {
      return INVALID_USER;
    } else if (user.standing == ADMINISTRATOR && set.password().isEmpty()) {
      return NOT_PROVEN;
    }
    user.hasPassword = !set.password().isEmpty();
    user.isSignedIn = false;
    endLinksFor(set.name());
    return DONE;
  }

  private Outcome setCommunity(Command.SetCommunity set, boolean isByHost) {
    if (set.replaces() != settingsIndex) {
      return OUT_OF_SEQUENCE;
    } else if (settings.closed() && !set.settings().closed() && !isByHost) {
      return NOT_PROVEN;
    }
    settings = set.settings();
    settingsIndex = index;
    return DONE;
  }

  private Outcome setStanding(Command.SetStanding set, Entry entry) {
    User user = users.get(set.name());
    int rule = set.standing() == SUSPENDED ? entry.deed().rule() : 0;
    if (user == null
        || set.name().equals(entry.deed().by())
        || set.standing() == WAITING
        || set.standing() != MEMBER && !user.hasPassword) {
      return INVALID_USER;
    } else if (user.standing == set.standing() && user.rule == rule) {
      return ALREADY_FOLLOWING;
    }
    if (user.standing == ADMINISTRATOR) {
      endLinksBy(set.name());
    }
    if (set.standing() == ADMINISTRATOR) {
      endLinksFor(set.name());
    }
    user.standing = set.standing();
    user.rule = rule;
    user.isSignedIn &= set.standing() != SUSPENDED;
    return DONE;
  }

  private Outcome invite(Command.AddLinks add, Entry entry) {
    if (is(add.forUser(), ADMINISTRATOR) && !isHost(entry)) {
      return NOT_PROVEN;
    } else if (!add.forUser().isEmpty() && !users.containsKey(add.forUser())) {
      return INVALID_USER;
    } else if (invitations.values().stream()
        .flatMap(one -> one.add().digests().stream())
        .anyMatch(add.digests()::contains)) {
      return ALREADY_POSTED;
    }
    invitations.values().removeIf(one -> one.isOver(entry.deed().timeMs()));
    invitations.put(index, new Invitation(entry.deed().by(), add, new ArrayList<>()));
    return DONE;
  }

  private void endLinksFor(String user) {
    invitations.values().removeIf(one -> one.add().forUser().equals(user));
  }

  private void endLinksBy(String user) {
    invitations.values().removeIf(one -> one.by().equals(user));
  }
}
