package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import parley.frontend.delivery.AppliedTimeline;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TextLinks;

/**
 * Looks up the references of posts and edits before they enter the log. These are the users whom a
 * text mentions, and the author of the post that a reply answers. It knows everything that was
 * committed before. Owned by the loop.
 */
public final class PostReferences {
  /** The mentions of this many posts fit into one question. */
  static final int POSTS_MAX = ReplicaReader.PROFILES_MAX / TextLinks.NAMES_MAX;

  /** Looks for a repeated post among this many of its author's newest posts. */
  private static final int NEWEST = 1_024;

  private final AppliedTimeline timeline;
  private final ReadIndex reads;
  private final ReplicaReader replicas;
  private final IntSupplier logFormat;
  private final int submissionBytesMax;

  /**
   * @param logFormat see {@link Replicas#logFormat}
   * @param submissionBytesMax see {@link CommandProducer}
   */
  public PostReferences(
      AppliedTimeline timeline,
      ReadIndex reads,
      ReplicaReader replicas,
      IntSupplier logFormat,
      int submissionBytesMax) {
    this.timeline = timeline;
    this.reads = reads;
    this.replicas = replicas;
    this.logFormat = logFormat;
    this.submissionBytesMax = submissionBytesMax;
  }

  /** Returns whether a command has references. Few posts do. */
  static boolean areIn(Command command) {
    return command instanceof Command.Post post && More.decode(post.more()).isReply()
        || !names(command).isEmpty();
  }

  /** Returns the names that may be mentions. In a message they are only text. */
  private static List<String> names(Command command) {
    if (command instanceof Command.Post post) {
      return TextLinks.names(post.text());
    }
    return command instanceof Command.EditPost edit ? TextLinks.names(edit.text()) : List.of();
  }

  /**
   * Returns the references for one lane.
   *
   * @param host the host by which its client reaches this one. A name in a text may have it behind
   *     it
   */
  public CommandLane.References of(String host) {
    return (commands, isWanted, then) -> find(commands, host, isWanted, then);
  }

  private void find(
      List<Command> commands,
      String host,
      BooleanSupplier isWanted,
      Consumer<CommandLane.Found> then) {
    reads.read(
        new ReadIndex.Read() {
          @Override
          public void onCurrent() {
            if (!isWanted.getAsBoolean()) {
              return;
            }
            // Read the format only now. A frontend that has just started does not know it earlier.
            if (logFormat.getAsInt() < EntryCodec.CONVERSATION_FORMAT) {
              then.accept(new CommandLane.Found(commands, Optional.empty()));
            } else {
              new Search(commands, host, isWanted, then).findUsers();
            }
          }

          @Override
          public boolean isWanted() {
            return isWanted.getAsBoolean();
          }
        });
  }

  /** Looks up the references of some commands: first users, then answered posts. */
  private final class Search {
    private final List<Command> commands;
    private final String host;
    private final BooleanSupplier isWanted;
    private final Consumer<CommandLane.Found> then;
    private final long asOf = timeline.appliedIndex();

    /**
     * Names of users by the names in the texts. Case does not matter: a sentence may begin with
     * "@Alice".
     */
    private final Map<String, String> users = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    Search(
        List<Command> commands,
        String host,
        BooleanSupplier isWanted,
        Consumer<CommandLane.Found> then) {
      this.commands = commands;
      this.host = host;
      this.isWanted = isWanted;
      this.then = then;
    }

    void findUsers() {
      List<String> names =
          commands.stream()
              .flatMap(command -> names(command).stream())
              .flatMap(name -> TextLinks.local(name, host).stream())
              .distinct()
              .toList();
      if (names.isEmpty()) {
        findAnswered();
        return;
      }
      author()
          .named(
              names,
              asOf,
              callback(
                  found -> {
                    // Administrators know users who wait, whose names may pass to somebody else.
                    found.stream()
                        .filter(user -> user.standing() != Standing.WAITING)
                        .forEach(user -> users.put(user.name(), user.name()));
                    findAnswered();
                  }));
    }

    private void findAnswered() {
      List<Long> answered =
          posts()
              .map(post -> More.decode(post.more()))
              .filter(More::isReply)
              .map(More::replyTo)
              .toList();
      if (answered.isEmpty()) {
        complete(index -> PostPlace.NONE);
        return;
      }
      Lookup lookup = new Lookup(asOf);
      answered.forEach(lookup::command);
      author()
          .lookup(
              lookup,
              callback(
                  found -> {
                    if (found.cutBehind() > 0 && commands.size() > 1) {
                      // The answered posts are too large for one answer. A single one always fits.
                      find(commands.subList(0, 1), host, isWanted, then);
                    } else {
                      complete(found::post);
                    }
                  }));
    }

    private void complete(LongFunction<PostPlace> answered) {
      List<Command> complete = new ArrayList<>();
      for (Command command : commands) {
        if (!(command instanceof Command.Post post)) {
          complete.add(command instanceof Command.EditPost edit ? withMentions(edit) : command);
          continue;
        }
        More more = More.decode(post.more());
        PostPlace place = answered.apply(more.replyTo());
        if (more.isReply() && place.isNone()) {
          refuse(
              post, outcome -> then.accept(new CommandLane.Found(complete, Optional.of(outcome))));
          return;
        }
        More placed = more.withReplyTo(place.index(), place.author());
        Command.Post linked =
            logFormat.getAsInt() < EntryCodec.SAFEGUARD_FORMAT
                ? post
                : post.withParent(place.index());
        complete.add(fitting(linked, placed.withMentions(mentions(post.text()))));
      }
      then.accept(new CommandLane.Found(complete, Optional.empty()));
    }

    private List<String> mentions(String text) {
      return TextLinks.mentions(
          text,
          name ->
              TextLinks.local(name, host).flatMap(local -> Optional.ofNullable(users.get(local))));
    }

    /** An edit names the answered post already, even if that was removed since. */
    private Command withMentions(Command.EditPost edit) {
      More more = More.decode(edit.more()).withMentions(mentions(edit.text()));
      Command complete =
          new Command.EditPost(edit.author(), edit.index(), edit.text(), more, edit.readIndex());
      return fits(complete) ? complete : edit;
    }

    /**
     * Refuses a reply to a removed post, unless the reply itself was posted before. Example:
     *
     * <ol>
     *   <li>Alice's client posts a reply with sequence 5. It is committed, but the answer is lost.
     *   <li>The answered post is removed. Then the client sends the reply again.
     *   <li>The outcome must be {@code ALREADY_POSTED}. If the reply were refused, the client would
     *       give sequence 5 to its next post. The cluster would take this one for a copy, and it
     *       would be lost.
     * </ol>
     */
    private void refuse(Command.Post reply, Consumer<Outcome> outcome) {
      replicas
          .as(Reader.HOST)
          .posts(
              PostQuery.newest(new PostQuery.Author(reply.author()), asOf),
              NEWEST,
              new ReplicaCallback<>(
                  isWanted,
                  newest ->
                      outcome.accept(
                          newest.posts().stream().anyMatch(p -> p.post().key().equals(reply.key()))
                              ? Outcome.ALREADY_POSTED
                              : Outcome.NO_SUCH_POST),
                  () -> outcome.accept(Outcome.INVALID_USER)));
    }

    /**
     * Returns the questions of the author, who can only mention and answer what the author sees.
     */
    private ReaderQuestions author() {
      Runnable refuse =
          () -> then.accept(new CommandLane.Found(List.of(), Optional.of(Outcome.NOT_PROVEN)));
      return replicas.as(Reader.of(commands.get(0).user(), refuse));
    }

    private Stream<Command.Post> posts() {
      return commands.stream().filter(Command.Post.class::isInstance).map(Command.Post.class::cast);
    }

    private <T> ReplicaCallback<T> callback(Consumer<T> onAnswer) {
      return new ReplicaCallback<>(isWanted, onAnswer);
    }
  }

  /**
   * Adds references to a post as far as a submission has room. Mentions without room stay plain
   * text. Very long names, which operators may allow, can even leave no room for the answered
   * author.
   */
  private Command.Post fitting(Command.Post post, More more) {
    return Stream.of(more, more.withMentions(List.of()))
        .map(post::with)
        .filter(this::fits)
        .findFirst()
        .orElseGet(() -> post.with(more.withReplyTo(more.replyTo(), "").withMentions(List.of())));
  }

  /** Leaves room for the deed of an announcement. */
  private boolean fits(Command command) {
    Entry largest = new Entry(-1, Long.MAX_VALUE, true, new Deed(command.user(), 0), command);
    return EntryCodec.encode(List.of(largest)).length <= submissionBytesMax;
  }
}
