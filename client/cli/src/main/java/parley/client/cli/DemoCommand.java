package parley.client.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.v1.Accounts.Account;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.Settings;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Reaction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Fills a new cluster with three users and their conversation, so that there is something to see.
 */
@Command(
    name = "demo",
    description = {
      "Creates three users who follow each other and talk, if the cluster has no users yet.",
      "Creates none unless everybody may read and join.",
      "Then tells you how to sign in as one of them."
    },
    footer = {"", "Example: parley demo --server 127.0.0.1"},
    mixinStandardHelpOptions = true)
final class DemoCommand implements Callable<Integer> {

  /**
   * One post a line, after its author. A post with {@code >} answers the last post above it that
   * has one {@code >} less. After the bar stand the users who like the post.
   */
  private static final String TALK =
      """
      carol The bakery at the corner opens at six now. Warm croissants, and nobody in the queue.
      > bob Six in the morning? There is a six in the morning? | alice carol
      >> carol There is. It is quiet, and everybody says hello.
      alice The bookshelf is finished. It stands, it is straight, and only two screws are left over. | bob carol
      > bob Two is the right number. None would mean that you have forgotten something. | alice
      >> alice I will frame them. | bob carol
      carol Does anybody have a ladder that reaches a gutter? There is a tennis ball in mine.
      > alice I have one. Saturday morning? | carol
      >> carol Perfect! I'll bring croissants. | alice bob
      > bob Did somebody say croissants? I'm good at holding ladders. | carol
      alice First book from the new shelf: The Left Hand of Darkness. @bob, please don't tell me how it ends. #books
      > bob Take a blanket. That's all I'll say. #books | alice
      carol What a #sunset over the harbour! Go and look out of the window, I'll wait. | alice bob
      > bob That was worth getting up for. Thank you! | carol
      alice See you on Saturday, @bob and @carol. Rain or shine, that ball comes down. | carol
      """;

  private static final Pattern POST = Pattern.compile("(>*) ?(\\w+) ([^|]+?)(?: \\| (.+))?");

  private static final List<Account> USERS =
      List.of(
          new Account(
              "alice",
              "Alice Moreau",
              "Makes shelves, and then reads what is on them.",
              false,
              Optional.empty(),
              false),
          new Account("bob", "Bob", "Not before nine, please.", false, Optional.empty(), false),
          new Account(
              "carol",
              "Carol Lindqvist",
              "Up early. Tennis, harbour, croissants.",
              false,
              Optional.empty(),
              false));

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Option(
      names = "--with-group",
      description = "Also create a closed group of three further users, and print their passwords.")
  private boolean withGroup;

  @Override
  public Integer call() throws InterruptedException, ParleyException {
    try (ParleyClient client = cluster.connect()) {
      Settings settings = Callers.overview(client).settings();
      if (settings.isClosed()) {
        spec.commandLine()
            .getOut()
            .println("Only members can read there. To let somebody in: parley invite");
        return ExitCode.OK;
      }
      boolean isNew =
          settings.joiners() == Joiners.EVERYBODY
              && ParleyClient.await(client.users(PageRequest.first(1))).items().isEmpty();
      if (isNew) {
        talk(client);
      }
      List<String> anybodys = new ArrayList<>();
      for (Account user : USERS) {
        ParleyClient.await(client.accounts().find(user.name()))
            .filter(found -> !found.hasPassword())
            .ifPresent(found -> anybodys.add(found.name()));
      }
      if (!anybodys.isEmpty()) {
        spec.commandLine()
            .getOut()
            .println("Sign in there as " + String.join(" or ", anybodys) + ", without a password.");
      }
      if (withGroup) {
        if (isNew) {
          DemoGroup.create(cluster, client.accounts());
        }
        DemoGroup.printPasswords(client.accounts(), spec.commandLine().getOut());
      }
      return ExitCode.OK;
    }
  }

  /** From another machine, the sample users get no profiles. */
  private static void describe(ParleyClient client, Account user)
      throws InterruptedException, ParleyException {
    try {
      ParleyClient.await(client.accounts().describe(user.name(), user.displayName(), user.about()));
    } catch (ParleyException e) {
      if (!Callers.needsProof(e)) {
        throw e;
      }
    }
  }

  private static void talk(ParleyClient client) throws InterruptedException, ParleyException {
    Map<String, Outbox> outboxes = new HashMap<>();
    for (Account user : USERS) {
      ParleyClient.await(client.createUser(user.name()));
      describe(client, user);
      outboxes.put(user.name(), client.outbox(user.name()));
    }
    for (Account follower : USERS) {
      for (Account followee : USERS) {
        if (!follower.equals(followee)) {
          ParleyClient.await(client.follow(follower.name(), followee.name()));
        }
      }
    }
    Map<Integer, Long> answered = new HashMap<>(Map.of(0, 0L));
    for (String line : TALK.lines().toList()) {
      Matcher post = POST.matcher(line);
      if (!post.matches()) {
        throw new IllegalStateException("no post: " + line);
      }
      int depth = post.group(1).length();
      NewPost content = NewPost.of(post.group(3)).inReplyTo(answered.get(depth));
      // Wait for each post, because posts of several outboxes have no common order.
      long index = ParleyClient.await(outboxes.get(post.group(2)).post(content).committed());
      answered.put(depth + 1, index);
      if (post.group(4) != null) {
        for (String user : post.group(4).split(" ")) {
          ParleyClient.await(client.conversations(user).add(Reaction.LIKE, index));
        }
      }
    }
  }
}
