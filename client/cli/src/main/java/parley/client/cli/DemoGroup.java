package parley.client.cli;

import static parley.client.v1.ParleyClient.await;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import parley.client.cli.shared.ClusterOption;
import parley.client.v1.Accounts;
import parley.client.v1.Groups;
import parley.client.v1.NewPost;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Reaction;

/**
 * The demo's closed group. Members need passwords, so it has users of its own. The passwords are
 * fixed, so that every start can print them. Like the other demo users, these are open to anybody.
 */
final class DemoGroup {
  private static final String NAME = "harbour-choir";

  private record Singer(String name, String displayName, String about, String password) {}

  private static final Singer MANAGER =
      new Singer("ingrid", "Ingrid Holm", "Conducts the harbour choir.", "from-the-top");
  private static final Singer BASS =
      new Singer("jamal", "Jamal Haddad", "Bass, back row.", "one-octave-down");
  private static final Singer ALTO =
      new Singer("keiko", "Keiko Mori", "Alto. Has a spare pencil.", "second-verse");

  private DemoGroup() {}

  /** Creates the users, the group and its posts. */
  static void create(ClusterOption cluster, Accounts accounts)
      throws InterruptedException, ParleyException {
    try (ParleyClient manager = cluster.connectWith(signUp(accounts, MANAGER));
        ParleyClient bass = cluster.connectWith(signUp(accounts, BASS));
        ParleyClient alto = cluster.connectWith(signUp(accounts, ALTO))) {
      Groups groups = manager.groups(MANAGER.name);
      await(groups.create(NAME, true));
      await(groups.add(NAME, BASS.name));
      await(groups.add(NAME, ALTO.name));
      long plan =
          post(
              alto,
              ALTO,
              0,
              "Carol's birthday is on Sunday. Shall we sing under her window? She can't read"
                  + " this.");
      long doubt = post(bass, BASS, plan, "Count me in. But she gets up at five.");
      post(manager, MANAGER, doubt, "Then we warm up at half past four.");
      await(bass.conversations(BASS.name).add(Reaction.LIKE, plan));
      await(
          groups.announce(
              NAME,
              NewPost.of("Thursday's rehearsal moves to the boathouse. Bring a warm coat."),
              List.of()));
      finish(manager, MANAGER);
      finish(bass, BASS);
      finish(alto, ALTO);
    }
  }

  private static String signUp(Accounts accounts, Singer user)
      throws InterruptedException, ParleyException {
    await(accounts.create(user.name, user.password));
    return await(accounts.signIn(user.name, user.password, "parley demo"));
  }

  private static long post(ParleyClient client, Singer author, long replyTo, String text)
      throws InterruptedException, ParleyException {
    return await(
        client.groups(author.name).post(NAME, NewPost.of(text).inReplyTo(replyTo), List.of()));
  }

  private static void finish(ParleyClient client, Singer user)
      throws InterruptedException, ParleyException {
    await(client.accounts().describe(user.name, user.displayName, user.about));
    await(client.accounts().signOut(user.name, ""));
  }

  /**
   * Prints how to sign in. It recognizes the demo's users by their profiles, because others may
   * have these names.
   */
  static void printPasswords(Accounts accounts, PrintWriter out)
      throws InterruptedException, ParleyException {
    List<String> lines = new ArrayList<>();
    for (Singer user : List.of(MANAGER, BASS, ALTO)) {
      if (await(accounts.find(user.name))
          .filter(found -> found.about().equals(user.about))
          .isPresent()) {
        lines.add(
            "  %-6s  password: %s%s"
                .formatted(user.name, user.password, user.equals(MANAGER) ? "  (manager)" : ""));
      }
    }
    if (!lines.isEmpty()) {
      out.println("To see the closed group " + NAME + ", sign in as one of its members:");
      lines.forEach(out::println);
    }
  }
}
