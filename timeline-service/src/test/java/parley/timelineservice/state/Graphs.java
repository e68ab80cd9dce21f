package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.Entry;
import parley.log.LinkDigest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.members.UserSets;

/** The social graph by names, as a whole. */
public final class Graphs {

  private Graphs() {}

  /** All users in order of creation. */
  public static List<String> users(Community community) {
    return community
        .sets()
        .with(UserSets.Kind.PRESENT)
        .from(0)
        .mapToObj(community.users()::name)
        .toList();
  }

  /** All that is known of each user, removed ones included, but for whom it follows. */
  public static List<List<Record>> accounts(Community community) {
    return IntStream.range(0, community.users().created())
        .mapToObj(id -> List.of(community.member(id), community.accounts().of(id)))
        .toList();
  }

  /** Returns all that readers can learn of the community. */
  public static List<Object> community(Community community) {
    List<Object> facts = new ArrayList<>();
    facts.add(community.settings().current());
    facts.add(community.reports().openFor("", Integer.MAX_VALUE));
    for (Invitations.Invitation invitation : community.invitations().working(0)) {
      facts.add(invitation);
      for (LinkDigest link : invitation.command().links()) {
        facts.add(community.invitations().ofLink(link, 0).isPresent());
      }
    }
    for (int id = 0; id < community.users().created(); id++) {
      String user = community.users().name(id);
      facts.add(
          List.of(
              user,
              community.standings().status(user),
              community.blocks().blockedBy(user),
              community.blocks().blockersOf(user)));
      facts.add(community.follows().followers(id).from(0).boxed().toList());
    }
    for (UserSets.Kind kind : UserSets.Kind.values()) {
      facts.add(community.sets().with(kind).from(0).boxed().toList());
    }
    return facts;
  }

  /** Whom the user follows, in the order of following. */
  public static List<String> followees(Community community, String user) {
    int[] ids =
        community.follows().followees(community.users().id(user), 0, Integer.MAX_VALUE).ids();
    return Arrays.stream(ids).mapToObj(community.users()::name).toList();
  }

  /** The index since which one user follows another; 0 if it does not. */
  public static long since(Community community, String follower, String followee) {
    return community
        .follows()
        .since(community.users().id(follower), community.users().id(followee));
  }

  /** Who follows whom since which index, by a plain reading of the whole timeline. */
  public static Map<String, Map<String, Long>> read(List<Entry> timeline) {
    Map<String, Map<String, Long>> lists = new LinkedHashMap<>();
    for (int i = 0; i < timeline.size(); i++) {
      Command command = timeline.get(i).command();
      if (command instanceof Command.CreateUser create) {
        lists.put(create.name(), new LinkedHashMap<>());
      } else if (command instanceof Command.Follow follow) {
        lists.get(follow.follower()).put(follow.followee(), i + 1L);
      } else if (command instanceof Command.Unfollow unfollow) {
        lists.get(unfollow.follower()).remove(unfollow.followee());
      } else if (command instanceof Command.Block block && !block.off()) {
        lists.get(block.name()).remove(block.blocked());
        lists.get(block.blocked()).remove(block.name());
      } else if (command instanceof Command.RemoveUser remove) {
        lists.remove(remove.name());
        lists.values().forEach(followees -> followees.remove(remove.name()));
      }
    }
    return lists;
  }

  /** Leaves out accounts and follows, which a start keeps in another form. */
  public static long bytesInOneForm(Community community) {
    return community.bytes() - community.accounts().bytes() - community.follows().bytes();
  }
}
