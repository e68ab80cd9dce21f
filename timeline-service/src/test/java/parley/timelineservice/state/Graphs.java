package parley.timelineservice.state;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.Entry;

/** The social graph by names, as a whole. */
public final class Graphs {

  private Graphs() {}

  /** All users in order of creation. */
  public static List<String> users(SocialGraph graph) {
    SocialGraph.Page all =
        graph.page(SocialGraph.UNKNOWN, id -> true, name -> true, 0, Integer.MAX_VALUE);
    return all.ids().stream().map(graph::name).toList();
  }

  /** All that is known of each user, removed ones included, but for whom it follows. */
  public static List<List<Record>> accounts(SocialGraph graph) {
    return IntStream.range(0, graph.users())
        .mapToObj(id -> List.of(graph.user(id), graph.account(id)))
        .toList();
  }

  /** Whom the user follows, in the order of following. */
  public static List<String> followees(SocialGraph graph, String user) {
    int[] ids = graph.followees(graph.id(user), 0, Integer.MAX_VALUE).ids();
    return Arrays.stream(ids).mapToObj(graph::name).toList();
  }

  /** The index since which one user follows another; 0 if it does not. */
  public static long since(SocialGraph graph, String follower, String followee) {
    return graph.followsSince(graph.id(follower), graph.id(followee));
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
      } else if (command instanceof Command.RemoveUser remove) {
        lists.remove(remove.name());
        lists.values().forEach(followees -> followees.remove(remove.name()));
      }
    }
    return lists;
  }
}
