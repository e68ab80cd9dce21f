package parley.timelineservice.simulation;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Picture;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.ToFrontend;

/**
 * A frontend's process: registers through the log, submits commands in sequence until they are
 * answered, reads through any replica once its primary has confirmed, and tails the timeline from
 * one replica after another.
 */
final class SimulatedFrontend {

  static final List<String> NAMES = List.of("ann", "bob", "cy", "dee");
  private static final int CHUNKS_MAX = 4;
  private static final int CHUNK_COMMANDS = 3;
  private static final int READS_MAX = 3;
  private static final int REACTION_KEYS = 30;
  private static final int POLLS = 4;
  private static final long POLL_END_MS = 6;
  private static final int DELIVERED_AT_ONCE = 5;

  /** Commands that are sent together, and together again if they were not answered. */
  private static final class Submission {
    final long firstSequence;
    final List<Command> commands;
    boolean outstanding;

    Submission(long firstSequence, List<Command> commands) {
      this.firstSequence = firstSequence;
      this.commands = commands;
    }

    long lastSequence() {
      return firstSequence + commands.size() - 1;
    }
  }

  private record Read(long floor, long confirmedIndex) {}

  private final int host;
  private final long incarnation;
  private final RandomGenerator random;
  private final List<SimulatedWriter> writers;
  private final History history;
  private final BooleanSupplier abandons;

  private SimulatedStream stream;
  private boolean registered;
  private boolean everRegistered;
  private boolean fenced;
  private long replaces;

  private final ArrayDeque<Submission> chunks = new ArrayDeque<>();
  private long answered;
  private long lastSequence;
  private boolean draining;

  /** Asked on the present stream: by id, what had been seen when they were asked. */
  private final Map<Long, Long> asked = new LinkedHashMap<>();

  private final List<Read> confirmed = new ArrayList<>();
  private long readIds;
  private long readsDone;

  private long deliveredIndex;

  /**
   * @param writers clients that may come to any frontend at any time
   * @param abandons decides whether the caller of an unanswered command has left
   */
  SimulatedFrontend(
      int host,
      long incarnation,
      long deliveredIndex,
      RandomGenerator random,
      List<SimulatedWriter> writers,
      History history,
      BooleanSupplier abandons) {
    this.abandons = abandons;
    this.host = host;
    this.incarnation = incarnation;
    this.deliveredIndex = deliveredIndex;
    this.random = random;
    this.writers = writers;
    this.history = history;
  }

  int host() {
    return host;
  }

  SimulatedStream stream() {
    return stream;
  }

  /** Everything that it took from its users is answered. */
  boolean idle() {
    return chunks.isEmpty() && asked.isEmpty() && confirmed.isEmpty();
  }

  /** Another process speaks for its host: it can only end. */
  boolean fenced() {
    return fenced;
  }

  long readsDone() {
    return readsDone;
  }

  boolean connected() {
    return stream != null && stream.isOpen();
  }

  void connect(SimulatedNode node) {
    stream = node.open();
    registered = false;
    draining = false;
    asked.clear();
    chunks.forEach(submission -> submission.outstanding = false);
    chunks.forEach(this::abandonSome);
    sayHello();
  }

  private void abandonSome(Submission submission) {
    for (int i = 0; i < submission.commands.size(); i++) {
      if (abandons.getAsBoolean()) {
        Entry placeholder = Entry.placeholder(incarnation, submission.firstSequence + i);
        submission.commands.set(i, placeholder.command());
        history.onAbandoned(placeholder);
      }
    }
  }

  void disconnect() {
    if (stream != null) {
      stream.hangUp();
      stream = null;
      registered = false;
    }
  }

  private void sayHello() {
    stream.say(new FromFrontend.Hello(host, incarnation, List.of(), true, true, replaces, 0));
  }

  /** One thing that it may do now. */
  void act(List<SimulatedNode> nodes) {
    if (random.nextInt(3) > 0 && (random.nextBoolean() ? speak() : listen())) {
      return;
    }
    switch (random.nextInt(4)) {
      case 0 -> take();
      case 1 -> askRead();
      case 2 -> read(nodes.get(random.nextInt(nodes.size())));
      default -> follow(nodes.get(random.nextInt(nodes.size())));
    }
  }

  /** Takes a message of the primary from the stream. */
  boolean listen() {
    ToFrontend message = stream == null ? null : stream.poll();
    if (message != null) {
      onMessage(message);
    }
    return message != null;
  }

  /** Lets one of its own messages through. */
  boolean speak() {
    if (stream == null || !stream.hasWords()) {
      return false;
    }
    stream.hear();
    return true;
  }

  private void onMessage(ToFrontend message) {
    if (message instanceof ToFrontend.Registered answer) {
      onRegistered(answer.current());
    } else if (message instanceof ToFrontend.Submitted done) {
      history.onAnswered(incarnation, done.firstSequence(), done.outcomes());
      tellWriters(done);
      answered = Math.max(answered, done.firstSequence() + done.outcomes().size() - 1);
      while (!chunks.isEmpty() && chunks.peek().lastSequence() <= answered) {
        chunks.poll();
      }
      submit();
    } else if (message instanceof ToFrontend.Resend resend) {
      for (Submission submission : chunks) {
        if (submission.firstSequence == resend.firstSequence()) {
          submission.outstanding = false;
        }
      }
      draining = true;
      submit();
    } else if (message instanceof ToFrontend.ProducerFenced) {
      registered = false;
      chunks.forEach(submission -> submission.outstanding = false);
      if (stream.isOpen()) {
        sayHello();
      }
    } else if (message instanceof ToFrontend.ReadConfirmed answer) {
      confirmed.add(new Read(asked.remove(answer.id()), answer.index()));
    }
  }

  private void tellWriters(ToFrontend.Submitted done) {
    Submission submission = chunks.peek();
    if (submission == null || submission.firstSequence != done.firstSequence()) {
      return; // Told before.
    }
    for (int i = 0; i < done.outcomes().size(); i++) {
      if (submission.commands.get(i) instanceof Command.Post post) {
        for (SimulatedWriter writer : writers) {
          if (writer.wrote(post)) {
            writer.onOutcome(this, post, done.outcomes().get(i));
          }
        }
      }
    }
  }

  private void onRegistered(long current) {
    if (current == incarnation) {
      registered = true;
      everRegistered = true;
      submit();
    } else if (everRegistered || replaces == current) {
      fenced = true;
    } else {
      replaces = current;
      if (stream.isOpen()) {
        sayHello();
      }
    }
  }

  /** Users want something. */
  void take() {
    if (chunks.size() < CHUNKS_MAX) {
      List<Command> commands = new ArrayList<>();
      for (int i = 1 + random.nextInt(CHUNK_COMMANDS); i > 0; i--) {
        Command command = someCommand();
        history.onInvoked(incarnation, command);
        commands.add(command);
      }
      chunks.add(new Submission(lastSequence + 1, commands));
      lastSequence += commands.size();
      submit();
    }
  }

  private Command someCommand() {
    String one = NAMES.get(random.nextInt(NAMES.size()));
    String other = NAMES.get(random.nextInt(NAMES.size()));
    if (random.nextInt(400) == 0) {
      return new Command.RemoveUser(NAMES.get(0));
    }
    return switch (random.nextInt(12)) {
      case 0 ->
          new Command.CreateUser(one, Command.Profile.EMPTY, hasPassword(one) ? "hash" : "", 0);
      case 1, 2 -> new Command.Follow(one, other);
      case 3 -> new Command.Unfollow(one, other);
      case 4, 5, 6 -> writers.get(random.nextInt(writers.size())).next(this);
      case 7 -> removal(one, seenIndex());
      case 8 -> reaction(one, other);
      case 9 ->
          new Command.Post(one, "answer", 0, 0, false)
              .with(
                  new More(seenIndex(), other, List.of(), "").withPictures(List.of(picture(one))));
      case 10 -> editOrTalk(one, other, random.nextInt(1_000));
      default -> {
        int number = random.nextInt(1_000);
        yield number < 500 ? vote(one, other, number) : postOrPicture(one, number);
      }
    };
  }

  /** All users but one have a password. */
  static boolean hasPassword(String name) {
    return !name.equals(NAMES.get(0));
  }

  private static Command removal(String name, int index) {
    return index % 4 == 0
        ? new Command.RemovePicture(name, index)
        : new Command.RemovePost(name, index, index % 3 == 0);
  }

  /** Names the people that a talk has now. They may be others when the command is applied. */
  private Command editOrTalk(String name, String other, int number) {
    List<Long> own = List.copyOf(history.seats().seatsOf(name).keySet());
    if (number % 3 == 0 || own.isEmpty() && name.equals(other)) {
      return new Command.EditPost(name, number % (1 + history.seenIndex()), "" + number, More.NONE);
    }
    long talk = own.isEmpty() ? 0 : own.get(number % own.size());
    List<String> others = talk == 0 ? List.of(other) : history.seats().others(name, talk);
    return talk != 0 && number % 4 == 0
        ? new Command.LeaveTalk(name, talk, others, 0)
        : new Command.TalkMessage(name, talk, others, "" + number, More.NONE, Command.PostKey.NONE);
  }

  /**
   * Chooses among few polls, so that frontends often send votes of the same user. Some are late.
   */
  private Command vote(String name, String author, int number) {
    long poll = NAMES.size() + number % POLLS;
    return new Command.Vote(
        name,
        author,
        poll,
        List.of(number % 3),
        POLL_END_MS,
        history.seenIndex(),
        number % (POLL_END_MS + 1));
  }

  private Command postOrPicture(String name, int number) {
    return number % 5 == 0
        ? new Command.AddPicture(
            name, picture(name), number % 10 == 0 ? 0 : number % (1 + history.seenIndex()))
        : new Command.Post(name, "" + number, 0, 0, false);
  }

  private static Picture picture(String name) {
    ByteString file = ByteString.copyFromUtf8(name.repeat(32).substring(0, 32));
    return new Picture(0, file, 640, 480, "", 9);
  }

  /** Begins or ends one, through whichever frontends others do the same. */
  private Command reaction(String name, String author) {
    boolean isEnd = random.nextInt(3) == 0;
    return new Command.React(
        name,
        author,
        seenIndex(),
        Command.React.Kind.LIKE,
        isEnd ? seenIndex() : 0,
        isEnd ? 0 : 1 + random.nextInt(REACTION_KEYS),
        0);
  }

  private int seenIndex() {
    return random.nextInt(1 + (int) history.seenIndex());
  }

  /** After a refusal nothing is sent until the fate of all that is outstanding is known. */
  private void submit() {
    if (draining && chunks.stream().noneMatch(submission -> submission.outstanding)) {
      draining = false;
    }
    if (!registered || draining || !connected()) {
      return;
    }
    for (Submission submission : chunks) {
      if (!submission.outstanding) {
        submission.outstanding = true;
        stream.say(encoded(submission));
      }
    }
  }

  private FromFrontend.Submit encoded(Submission submission) {
    List<Entry> entries = new ArrayList<>(submission.commands.size());
    for (Command command : submission.commands) {
      entries.add(new Entry(incarnation, submission.firstSequence + entries.size(), true, command));
    }
    return new FromFrontend.Submit(
        incarnation, submission.firstSequence, entries.size(), EntryCodec.encode(entries), 0);
  }

  void askRead() {
    if (connected() && asked.size() + confirmed.size() < READS_MAX) {
      asked.put(++readIds, history.seenIndex());
      stream.say(new FromFrontend.ConfirmRead(readIds));
    }
  }

  /** Any replica that has applied what was confirmed may answer (R14). */
  void read(SimulatedNode node) {
    if (!node.running()) {
      return;
    }
    for (Iterator<Read> waiting = confirmed.iterator(); waiting.hasNext(); ) {
      Read read = waiting.next();
      if (read.confirmedIndex() <= node.timeline().appliedIndex()) {
        history.onRead(node, read.floor());
        readsDone++;
        waiting.remove();
      }
    }
  }

  /** Delivers what comes next, from any replica that has it. */
  void follow(SimulatedNode node) {
    if (node.running()) {
      long last = Math.min(node.timeline().appliedIndex(), deliveredIndex + DELIVERED_AT_ONCE);
      while (deliveredIndex < last) {
        Entry next = node.effective().get(Math.toIntExact(deliveredIndex));
        history.onDelivered(node, ++deliveredIndex, next);
      }
    }
  }
}
