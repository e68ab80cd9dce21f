package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.frontend.error.Requester;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TextLinks;
import parley.proto.store.GroupMembersReply;
import parley.proto.store.PostRules;
import parley.proto.store.Profile;

/**
 * Looks up the references of posts and edits before they enter the log. These are the users whom a
 * text mentions, and the authors and rules of the posts that a post answers and quotes. It knows
 * everything that was committed before. Owned by the loop.
 */
public record PostReferences(ReadIndex reads, ReplicaReader replicas, CommandProducer producer) {
  /** The mentions of this many posts fit into one question. */
  static final int POSTS_MAX = Queries.PROFILES_MAX / TextLinks.NAMES_MAX;

  /** Returns whether a command has references. Few posts do. */
  static boolean areIn(Command command) {
    return command instanceof Command.Post post && !postsIn(post).isEmpty()
        || !names(command).isEmpty();
  }

  /** Returns the indexes of the answered and the quoted post, as far as there are any. */
  private static List<Long> postsIn(Command.Post post) {
    More more = More.decode(post.more());
    return more.isReply() || more.isQuote()
        ? Stream.of(more.replyTo(), more.quoteOf()).filter(index -> index != 0).toList()
        : List.of();
  }

  private static List<String> names(Command command) {
    return TextLinks.names(text(command));
  }

  /**
   * Returns the text and the warning, which may name users and groups. In a message, names are only
   * text. An amendment leaves the post's mentions as they are.
   */
  private static String text(Command command) {
    return command instanceof Command.Written written
            && !command.isAmendment()
            && !command.revealsTalk()
        ? withWarning(written.text(), written.more())
        : "";
  }

  private static String withWarning(String text, ByteString more) {
    String warning = More.decode(more).warning();
    return warning.isEmpty() ? text : text + "\n" + warning;
  }

  /**
   * Where the commands of a lane come from, and where they go.
   *
   * @param host the host by which the client reaches this one. A name in a text may end with it
   * @param readsGroupsOf whether the client has proved to be this user, and has asked for groups
   * @param findsNames false if names are only text, because a webhook relays what strangers wrote
   */
  public record Origin(
      String host, GroupRef group, Predicate<String> readsGroupsOf, boolean findsNames) {}

  /** Returns the references for one lane. */
  public CommandLane.References of(Origin origin) {
    return (commands, requester, then) -> find(commands, origin, requester, then);
  }

  private void find(
      List<Command> commands,
      Origin origin,
      Requester requester,
      Consumer<CommandLane.Found> then) {
    reads.whenCurrent(requester, () -> new Search(commands, origin, requester, then).start());
  }

  /** Looks up the references of some commands: first users, then groups, then answered posts. */
  private final class Search {
    private final List<Command> commands;
    private final Origin origin;
    private final Requester requester;
    private final Consumer<CommandLane.Found> then;

    /**
     * Names of users by the names in the texts. Case does not matter: a sentence may begin with
     * "@Alice".
     */
    private final Map<String, String> users = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** The same for groups. All count, because replicas do not know former members. */
    private final Map<String, String> groups = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** Those of the users who cannot be mentioned, because they are not in the lane's group. */
    private final Set<String> outsiders = new HashSet<>();

    Search(
        List<Command> commands,
        Origin origin,
        Requester requester,
        Consumer<CommandLane.Found> then) {
      this.commands = commands;
      this.origin = origin;
      this.requester = requester;
      this.then = then;
    }

    void start() {
      List<String> names =
          commands.stream()
              .filter(command -> origin.findsNames())
              .flatMap(command -> names(command).stream())
              .flatMap(name -> TextLinks.local(name, origin.host()).stream())
              .distinct()
              .toList();
      List<Long> answered = posts().flatMap(post -> postsIn(post).stream()).toList();
      Query<Lookup.Found> references =
          Queries.named(names)
              .flatMap(found -> addUsers(names, found))
              .flatMap(this::addGroups)
              .flatMap(found -> {
                found.stream()
                    .filter(user -> GroupRole.of(user.getRoleValue()).isMember())
                    .forEach(user -> outsiders.remove(user.getProfile().getName()));
                return Lookup.rules(answered);
              });
      // The author can only mention and answer what the author sees.
      Runnable refuse = () -> answer(List.of(), new Verdict.Decided(Outcome.NOT_PROVEN));
      Reader author = Reader.of(commands.get(0).user(), refuse);
      replicas.ask(
          readsGroups() && !origin.group().isNone() ? author.withGroups() : author,
          references,
          requester,
          this::onAnswered);
    }

    /** Takes the users, and asks which of the other names are groups. */
    private Query<List<GroupView>> addUsers(List<String> names, List<Profile> found) {
      // Administrators know users who wait, whose names may pass to somebody else.
      found.stream()
          .filter(user -> Standing.of(user.getStandingValue()) != Standing.WAITING)
          .forEach(user -> users.put(user.getName(), user.getName()));
      return Queries.groupsEver(
          names.stream().filter(name -> readsGroups() && !users.containsKey(name)).toList());
    }

    /** Takes the groups, and asks which of the users are in the lane's group. */
    private Query<List<GroupMembersReply.Member>> addGroups(List<GroupView> found) {
      found.forEach(group -> groups.put(group.ref().name(), group.ref().name()));
      // Followers-only posts may name anybody. Only readers get the notification.
      if (!origin.group().isNone() && !origin.group().isFollowers()) {
        outsiders.addAll(users.values());
      }
      return Queries.members(origin.group(), List.copyOf(outsiders));
    }

    private void onAnswered(Lookup.Found found) {
      if (found.reply().getCutBehind() > 0 && commands.size() > 1) {
        // The answered posts are too large for one answer. A single one always fits.
        find(commands.subList(0, 1), origin, requester, then);
      } else {
        complete(found);
      }
    }

    private void complete(Lookup.Found answered) {
      List<Command> complete = new ArrayList<>();
      for (Command command : commands) {
        Optional<String> named = otherGroupIn(text(command));
        if (named.isPresent()) {
          refuse(complete, command, new Denial.GroupNamed(named.get()));
          return;
        }

        if (!(command instanceof Command.Post post)) {
          complete.add(
              command instanceof Command.EditPost edit && !edit.isAmendment()
                  ? withMentions(edit)
                  : command);
          continue;
        }
        More more = More.decode(post.more());
        PostPlace place = answered.post(more.replyTo());
        PostPlace quoted = answered.post(more.quoteOf());
        // A thread never crosses a group's boundary, and only public posts are quoted. A post's
        // audience never changes, so neither check can race.
        if (more.isReply() && (place.isNone() || !place.group().equals(origin.group()))
            || more.isQuote() && (quoted.isNone() || !quoted.group().isNone())) {
          refuse(complete, post, new Verdict.Decided(Outcome.NO_SUCH_POST));
          return;
        }
        PostRules thread = answered.rules(more.replyTo());
        Optional<Denial> denial =
            Denial.inThread(thread).or(() -> Denial.ofQuote(answered.rules(more.quoteOf())));
        if (denial.isPresent()) {
          refuse(complete, post, denial.get());
          return;
        }
        More placed =
            more.withReplyTo(place.index(), place.author())
                .withRoot(thread.getRoot())
                .withQuoteOf(quoted.index(), quoted.author());
        Command.Post linked = post.withParent(place.index());
        complete.add(fitting(linked, placed.withMentions(mentions(post.text())), origin.group()));
      }
      then.accept(new CommandLane.Found(complete, Optional.empty()));
    }

    private List<String> mentions(String text) {
      return TextLinks.mentions(text, name -> lookUp(users, name)).stream()
          .filter(user -> !outsiders.contains(user))
          .toList();
    }

    private Optional<String> otherGroupIn(String text) {
      if (groups.isEmpty()) {
        return Optional.empty();
      }
      return TextLinks.in(text, name -> lookUp(users, name).or(() -> lookUp(groups, name))).stream()
          .map(TextLinks.Link::user)
          .filter(name -> groups.containsKey(name) && !name.equals(origin.group().name()))
          .findFirst();
    }

    private Optional<String> lookUp(Map<String, String> known, String name) {
      return TextLinks.local(name, origin.host()).map(known::get);
    }

    /** An edit names the answered post already, even if that was removed since. */
    private Command withMentions(Command.EditPost edit) {
      More more = More.decode(edit.more()).withMentions(mentions(edit.text()));
      Command complete =
          new Command.EditPost(edit.author(), edit.index(), edit.text(), more, edit.readIndex());
      return fits(complete, origin.group()) ? complete : edit;
    }

    /**
     * Refuses a command, unless it was posted before. Example:
     *
     * <ol>
     *   <li>Alice's client posts a reply with sequence 5. It is committed, but the answer is lost.
     *   <li>The answered post is removed. Then the client sends the reply again.
     *   <li>The outcome must be {@code ALREADY_POSTED}. If the reply were refused, the client would
     *       give sequence 5 to its next post. The cluster would take this one for a copy, and it
     *       would be lost.
     * </ol>
     */
    private void refuse(List<Command> complete, Command command, Verdict why) {
      if (!(command instanceof Command.Post post)) {
        answer(complete, why);
        return;
      }
      Outcome unknown = origin.group().isNone() ? Outcome.INVALID_USER : Outcome.NO_SUCH_GROUP;
      replicas.ask(
          Reader.HOST,
          ResentPosts.of(post, origin.group()),
          requester,
          found -> {
            if (found.isEmpty()) {
              answer(complete, new Verdict.Decided(unknown));
            } else {
              boolean isResent = found.get().containsKey(post.key().sequence());
              answer(complete, isResent ? new Verdict.Decided(Outcome.ALREADY_POSTED) : why);
            }
          });
    }

    private void answer(List<Command> complete, Verdict onNext) {
      then.accept(new CommandLane.Found(complete, Optional.of(onNext)));
    }

    private boolean readsGroups() {
      return origin.readsGroupsOf().test(commands.get(0).user());
    }

    private Stream<Command.Post> posts() {
      return commands.stream().filter(Command.Post.class::isInstance).map(Command.Post.class::cast);
    }
  }

  /**
   * Adds references to a post as far as a submission has room. Mentions without room stay plain
   * text. Very long names, which operators may allow, can even leave no room for the answered and
   * the quoted author.
   */
  private Command.Post fitting(Command.Post post, More more, GroupRef group) {
    return Stream.of(more, more.withMentions(List.of()))
        .map(post::with)
        .filter(complete -> fits(complete, group))
        .findFirst()
        .orElseGet(() ->
            post.with(
                more.withReplyTo(more.replyTo(), "")
                    .withQuoteOf(more.quoteOf(), "")
                    .withMentions(List.of())));
  }

  /** Leaves room for the deed of an announcement. */
  private boolean fits(Command command, GroupRef group) {
    return producer.excessBytes(new Deed(command.user(), 0), group, List.of(command)) == 0;
  }
}
