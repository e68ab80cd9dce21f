package parley.frontend.hw2;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.StatusWords;
import parley.frontend.call.CommandResult;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.Requester;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.PostJournal;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;

/**
 * Takes the posts of all Chats through the {@link PostJournal} to the log, because these clients
 * never resend. It also commits the posts that the last frontend of this host has left, before any
 * new ones. Owned by the loop.
 */
final class JournaledPosts {
  private static final Logger LOG = LoggerFactory.getLogger(JournaledPosts.class);

  /** If the defaults cannot be read, the posts that were taken must not become more public. */
  private static final More UNLISTED =
      new More(More.NONE.message().toBuilder().setUnlisted(true).build());

  private final FrontendServices services;
  private final PostJournal journal;
  private final Function<String, Query<More>> postDefaults;

  /** Posts that arrived while the journal was full. Only those that were requested earlier do. */
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  private int inheritedRefused;

  /** Numbers the streams. The journal never has inherited and new posts at the same time. */
  private long lastStream;

  private record Waiting(Lane lane, Command.Post post) {}

  JournaledPosts(
      FrontendServices services, PostJournal journal, Function<String, Query<More>> postDefaults) {
    this.services = services;
    this.journal = journal;
    this.postDefaults = postDefaults;
    journal.onTakenOver(this::onTakenOver);
  }

  /**
   * Creates the lane of one stream. Its posts are committed even after the owner has ended.
   *
   * @param listener takes the result of each post
   */
  Lane open(Principal caller, Requester owner, Consumer<CommandResult> listener) {
    return new Lane(++lastStream, caller, owner, listener);
  }

  private void onTakenOver(List<PostJournal.Kept> posts) {
    if (!posts.isEmpty()) {
      // Until this frontend knows the settings, it takes the community for closed.
      services.reads().whenCurrent(Requester.essential(), () -> inherit(posts));
    }
    admitWaiting();
  }

  /** The log judges these posts by today's rights, like posts that have waited in memory. */
  private void inherit(List<PostJournal.Kept> posts) {
    Requester nobody =
        Requester.of(
            journal::hasInherited,
            why -> LOG.warn("An hw2 post of the last frontend failed: {}.", StatusWords.of(why)));
    Map<Long, Lane> lanes = new LinkedHashMap<>();
    for (PostJournal.Kept kept : posts) {
      Entry entry = EntryCodec.decode(kept.post()).get(0);
      Lane lane = lanes.get(entry.producerId());
      if (lane == null) {
        lane = new Lane(entry.producerId(), Principal.behind(entry), nobody, this::onInherited);
        lanes.put(entry.producerId(), lane);
        lane.readDefaults(entry.sender());
      }
      lane.underWay++;
      lane.send(kept.position(), (Command.Post) entry.command());
    }
    admitWaiting();
  }

  private void onInherited(CommandResult result) {
    inheritedRefused += result.succeeded() ? 0 : 1;
    if (!journal.hasInherited()) {
      LOG.info(
          "The hw2 posts that the last frontend had left are committed, except {} that their"
              + " authors may no longer post.",
          inheritedRefused);
    }
  }

  private void admitWaiting() {
    while (!journal.hasInherited() && !waiting.isEmpty()) {
      Waiting first = waiting.peek();
      long position = journal.append(first.lane.encode(first.post));
      if (position == PostJournal.NO_ROOM) {
        return;
      }
      waiting.remove();
      first.lane.unjournaled--;
      first.lane.send(position, first.post);
    }
  }

  /** The posts of one stream, in their order. */
  final class Lane {
    private final long stream;
    private final Principal caller;
    private final Requester owner;
    private final Consumer<CommandResult> listener;
    private final CommandLane commands;

    /** The positions of the posts in the journal: first those with a sequence, then the others. */
    private final ArrayDeque<Long> sent = new ArrayDeque<>();

    private final ArrayDeque<Long> unsent = new ArrayDeque<>();

    /** What the author's defaults add to each post, as of the opening. */
    private More defaults = More.NONE;

    private int underWay;
    private int unjournaled;
    private boolean isSending;

    private Lane(long stream, Principal caller, Requester owner, Consumer<CommandResult> listener) {
      this.stream = stream;
      this.caller = caller;
      this.owner = owner;
      this.listener = listener;
      commands = services.writer().send(Write.of().by(caller), owner, this::onResult);
      commands.onSequence(this::onSequence);
      commands.pause();
    }

    /** Posts wait for this read, so it may outlast the stream. */
    void readDefaults(String author) {
      Requester posts =
          Requester.of(
              () -> owner.isPending() || underWay > 0,
              why -> {
                owner.abort(why);
                onDefaults(UNLISTED);
              },
              owner.timer());
      Reader reader = caller.reader(() -> posts.abort(caller.refusal(author)));
      Runnable read =
          () -> services.ask(reader, postDefaults.apply(author), posts, this::onDefaults);
      services.reads().whenCurrent(posts, read);
    }

    private void onDefaults(More found) {
      defaults = found;
      commands.resume(post -> withDefaults((Command.Post) post));
    }

    /** An inherited post keeps what it had, so that it never becomes more public. */
    private Command.Post withDefaults(Command.Post post) {
      return post.more().isEmpty() ? post.with(defaults) : post;
    }

    /** Takes a post. The caller must limit how many are {@link #underWay}. */
    void add(Command.Post post) {
      underWay++;
      unjournaled++;
      waiting.add(new Waiting(this, post));
      admitWaiting();
    }

    /** Returns how many posts were taken and have no result. */
    int underWay() {
      return underWay;
    }

    /** Returns whether a post waits for room in the journal. A result follows once it has some. */
    boolean isBlocked() {
      return unjournaled > 0;
    }

    /** The journal has log entries, with the stream's number in the producer's place. */
    private byte[] encode(Command.Post post) {
      return EntryCodec.encode(List.of(commands.entry(stream, 1, withDefaults(post))));
    }

    private void send(long position, Command.Post post) {
      unsent.add(position);
      isSending = true;
      commands.add(withDefaults(post));
      isSending = false;
    }

    private void onSequence(long sequence) {
      long position = unsent.remove();
      sent.add(position);
      journal.onSequence(position, sequence);
    }

    private void onResult(CommandResult result) {
      // Only a post that is refused on the spot overtakes the earlier ones.
      journal.erase(isSending ? unsent.removeLast() : (sent.isEmpty() ? unsent : sent).remove());
      underWay--;
      try {
        listener.accept(result);
      } finally {
        if (!isSending) {
          admitWaiting();
        }
      }
    }
  }
}
