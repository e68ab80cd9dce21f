package parley.timelineservice.store;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import parley.log.Command;
import parley.log.LinkPreview;
import parley.log.More;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.timelineservice.query.MemoryTimeline;

/**
 * Writes, edits and removes posts and messages as frontends do, which read a command before they
 * name its index. Each text and each warning has a mark that no other one has.
 */
final class RandomTexts {

  private static final int USERS = 6;
  private static final int TAGS = 3;
  private static final int REMOVABLE_USERS = 2;
  private static final Pattern MARK = Pattern.compile("<text \\d+>");

  private final Random random;
  private final MemoryTimeline timeline;
  private int marks;

  /** The caller commits {@link #users} first, and then each batch before it asks for the next. */
  RandomTexts(Random random, MemoryTimeline timeline) {
    this.random = random;
    this.timeline = timeline;
  }

  static Command[] users() {
    return IntStream.range(0, USERS)
        .mapToObj(user -> new Command.CreateUser("user" + user, Command.Profile.EMPTY, "hash", 1))
        .toArray(Command[]::new);
  }

  /** Returns the keys of all lists of tags and notifications. */
  static LongStream keys() {
    return LongStream.concat(
        IntStream.range(0, TAGS).mapToLong(tag -> PostingKind.tag("tag" + tag)),
        IntStream.range(0, USERS)
            .asLongStream()
            .flatMap(user ->
                LongStream.of(
                    PostingKind.MEDIA.key(user),
                    PostingKind.NOTICES.key(user),
                    PostingKind.REPLY_NOTICES.key(user))));
  }

  /** Returns the marks in a text. */
  static Set<String> marks(String text) {
    return MARK.matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  List<Command> batch() {
    List<Command> commands = new ArrayList<>();
    for (int left = 1 + random.nextInt(6); left > 0; left--) {
      commands.add(command());
    }
    return commands;
  }

  private Command command() {
    if (random.nextInt(150) == 0) {
      return new Command.RemoveUser("user" + random.nextInt(REMOVABLE_USERS));
    }
    int applied = (int) timeline.reads().appliedIndex();
    long index = applied - random.nextInt(random.nextBoolean() ? applied : Math.min(applied, 8));
    Command earlier = timeline.command(index);
    if (earlier instanceof Command.EditPost edit) {
      index = edit.index();
      earlier = timeline.command(index);
    }
    int choice = random.nextInt(10);
    if (earlier instanceof Command.Post post && choice < 7) {
      return about(index, post, choice);
    }
    if (earlier instanceof Command.TalkMessage message && choice < 5) {
      long talk = message.talkAt(index);
      return choice < 2
          ? new Command.RemoveMessage(message.author(), index, talk, message.others())
          : message(message.author(), talk, message.others());
    }
    return choice == 9 ? message(user(), 0, List.of(user())) : post(More.NONE);
  }

  private Command about(long index, Command.Post post, int choice) {
    More before = More.decode(post.more());
    return switch (choice) {
      case 0 -> new Command.RemovePost(post.author(), index);
      case 1 -> post(More.NONE.withReplyTo(index, post.author()));
      case 2 ->
          new Command.React(user(), post.author(), index, Command.React.Kind.BOOST, 0, index, 1);
      case 3 -> withPreview(index, (Command.Post) newest(index).orElse(post));
      default ->
          new Command.EditPost(
                  post.author(),
                  index,
                  text(),
                  more(post.author()).withReplyTo(before.replyTo(), before.replyToAuthor()))
              .at(marks);
    };
  }

  private Optional<Command> newest(long index) {
    return timeline.reads().commands(new TreeSet<>(Set.of(index))).stream()
        .map(found -> found.entry().command())
        .findFirst();
  }

  private Command withPreview(long index, Command.Post post) {
    More more =
        More.decode(post.more())
            .withLinkPreview(new LinkPreview(mark(), mark(), mark(), Optional.empty()));
    return Command.EditPost.amending(index, post, more, timeline.reads().appliedIndex());
  }

  private Command post(More answered) {
    String author = user();
    return new Command.Post(author, text(), marks, 2, true)
        .with(more(author).withReplyTo(answered.replyTo(), answered.replyToAuthor()))
        .at(marks);
  }

  private Command message(String author, long talk, List<String> others) {
    return new Command.TalkMessage(
        author, talk, others, text(), more(author), Command.PostKey.NONE);
  }

  private More more(String author) {
    if (random.nextBoolean()) {
      return More.NONE;
    }
    ByteString file = ByteString.copyFromUtf8("%-32s".formatted(random.nextInt(3) + author));
    return new More(0, "", List.of(user()), mark())
        .withPictures(List.of(new Picture(0, file, 640, 480, mark(), 9)));
  }

  private String text() {
    return mark() + (random.nextBoolean() ? " #tag" + random.nextInt(TAGS) : "");
  }

  private String mark() {
    return "<text " + ++marks + ">";
  }

  private String user() {
    return "user" + random.nextInt(USERS);
  }
}
