package parley.frontend.v1.community;

import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;

import com.google.common.collect.Iterables;
import java.util.List;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.User;

/** The people of a community in a test, each with a client at some host. */
record Members(FakeCluster cluster) {
  /** Signs a new member up and in. */
  ParleyClient member(String name, int host) {
    return cluster.parleyClient(host, "Bearer " + cluster.store().signUp(name));
  }

  /** Does the same for an administrator. */
  ParleyClient administrator(String name, int host) {
    ParleyClient client = member(name, host);
    cluster.store().setStanding(name, Standing.ADMINISTRATOR);
    return client;
  }

  /** Closes the community, with the rules "Be kind" and "No insults". */
  void close(Joiners joiners) {
    cluster
        .store()
        .setCommunity(
            new CommunitySettings(
                true,
                joiners,
                "Class 3b",
                "",
                List.of("Be kind", "No insults"),
                "Ann, ann@example.org"));
  }

  static List<String> names(List<User> users) {
    return users.stream().map(User::getName).toList();
  }

  static ListNotificationsResponse notifications(ParleyClient client, String user) {
    return client.call(getListNotificationsMethod(), "user: '%s'".formatted(user));
  }

  /** Waits until a watch was last told of so many unread notifications. */
  static void awaitUnread(WatchStream watch, int unread) {
    runUntil(() ->
        !watch.inboxes().isEmpty() && Iterables.getLast(watch.inboxes()).getUnread() == unread);
  }
}
