package parley.acceptance.evaluation.reading;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.proto.store.Entry;
import parley.proto.store.More;
import parley.proto.store.Post;
import parley.proto.store.Reaction;

/**
 * Seeded users, follows, posts and likes, as commands for Parley and as rows for PostgreSQL.
 *
 * <p>Users and posts are numbered from 0. Users post in turns, and every tenth post of each is a
 * reply, so the length of every page is known. There is one like for two posts. Likes and replies
 * go to recent posts. For one thread.
 */
final class Dataset {
  static final int FOLLOWEES = 100;

  private static final long SEED = 1;
  private static final int REPLY_EVERY = 10;
  private static final int RECENT_POSTS = 500;
  private static final int TEXT_CHARS = 97;
  // Small batches are usual in service, but slow to load. The posts on home pages get them.
  private static final int NEWEST_POSTS = 10_000;
  private static final int NEWEST_BATCH_POSTS = 10;
  private static final int OLDER_BATCH_POSTS = 200;
  private static final int BATCH_USERS = 25;
  // Has the form of a bcrypt hash. Readers sign in with tokens.
  private static final String PASSWORD = "$2a$10$" + ".".repeat(53);
  private static final long TOKEN_EXPIRES_MS = 4_102_444_800_000L; // the year 2100
  private static final List<String> WORDS =
      List.of(
          "the", "garden", "is", "quiet", "today", "and", "we", "had", "coffee", "after", "a",
          "long", "walk", "through", "town", "with", "friends");

  /** Receives the commands. */
  @FunctionalInterface
  interface Log {
    /** Commits a batch, and returns the index of its first command. */
    long append(List<Entry.Builder> batch) throws IOException, InterruptedException;
  }

  private final Random random = new Random(SEED);
  private final int people;
  // By post. The parent is -1 unless the post is a reply.
  private final long[] indexes;
  private final int[] parents;
  private final int[] likes;
  private final int[] replies;
  private int posts;

  Dataset(int people, int postsMax) {
    this.people = people;
    indexes = new long[postsMax];
    parents = new int[postsMax];
    likes = new int[postsMax];
    replies = new int[postsMax];
  }

  int people() {
    return people;
  }

  int posts() {
    return posts;
  }

  /** Returns how many posts each user has at least, without replies. */
  int profilePostsMin() {
    return posts / people * (REPLY_EVERY - 1) / REPLY_EVERY;
  }

  /** Returns the first post before which every reader has a full home page. */
  int olderPagePostMin() {
    return Math.min(posts - 1, 2 * people);
  }

  long olderPageIndexMin() {
    return indexes[olderPagePostMin()];
  }

  long lastIndex() {
    return indexes[posts - 1];
  }

  /** Sends further posts as fast as the log takes them. They do not become part of the data set. */
  void burst(int count, Log log) throws IOException, InterruptedException {
    for (int first = 0; first < count; first += OLDER_BATCH_POSTS) {
      log.append(
          IntStream.range(first, Math.min(count, first + OLDER_BATCH_POSTS))
              .mapToObj(number -> plainPost(posts + number))
              .toList());
    }
  }

  /** Returns a username. pages.lua derives the same names and tokens. */
  static String name(int user) {
    return "reader" + user;
  }

  static String token(int user) {
    return name(user) + ".secret";
  }

  /** Adds posts until there are so many. The first call also creates the users. */
  void grow(int size, Log log) throws IOException, InterruptedException {
    if (posts == 0) {
      forAllUsers(Dataset::signUp, log);
      forAllUsers(user -> followees(user).mapToObj(other -> follow(user, other)), log);
    }
    while (posts < size) {
      int count =
          Math.min(
              size - posts, size - posts > NEWEST_POSTS ? OLDER_BATCH_POSTS : NEWEST_BATCH_POSTS);
      List<Entry.Builder> batch = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        batch.add(post(posts + i));
      }
      for (int i = 0; posts > 0 && i < count / 2; i++) {
        batch.add(like(recentPost()));
      }
      long first = log.append(batch);
      for (int i = 0; i < count; i++) {
        indexes[posts++] = first + i;
      }
    }
  }

  private void forAllUsers(IntFunction<Stream<Entry.Builder>> commands, Log log)
      throws IOException, InterruptedException {
    for (int first = 0; first < people; first += BATCH_USERS) {
      IntStream users = IntStream.range(first, Math.min(people, first + BATCH_USERS));
      log.append(users.boxed().flatMap(commands::apply).toList());
    }
  }

  static Stream<Entry.Builder> signUp(int user) {
    Entry.Builder create = Entry.newBuilder();
    create
        .getCreateUserBuilder()
        .setName(name(user))
        .setDisplayName(displayName(user))
        .setPassword(PASSWORD)
        .setTimeMs(0);
    byte[] digest = Hashing.sha256().hashString(token(user), StandardCharsets.UTF_8).asBytes();
    Entry.Builder token = Entry.newBuilder();
    token
        .getAddTokenBuilder()
        .setName(name(user))
        .setDigest(ByteString.copyFrom(digest))
        .setExpiresMs(TOKEN_EXPIRES_MS)
        .setTimeMs(0);
    return Stream.of(create, token);
  }

  private static String displayName(int user) {
    return "Reader " + user;
  }

  private IntStream followees(int user) {
    return new SplittableRandom(SEED - 1 - user)
        .ints(0, people)
        .filter(other -> other != user)
        .distinct()
        .limit(FOLLOWEES);
  }

  static Entry.Builder follow(int user, int other) {
    Entry.Builder entry = Entry.newBuilder();
    entry.getFollowBuilder().setFollower(name(user)).setFollowee(name(other));
    return entry;
  }

  private int author(int post) {
    return post % people;
  }

  private int recentPost() {
    return posts - 1 - random.nextInt(Math.min(posts, RECENT_POSTS));
  }

  private Entry.Builder plainPost(int number) {
    Entry.Builder entry = Entry.newBuilder();
    entry.getPostBuilder().setAuthor(name(author(number))).setText(text(number)).setTimeMs(0);
    return entry;
  }

  private Entry.Builder post(int number) {
    Entry.Builder entry = plainPost(number);
    Post.Builder post = entry.getPostBuilder();
    String text = post.getText();
    More.Builder more = More.newBuilder();
    if (text.startsWith("@")) {
      more.addMentions(text.substring(1, text.indexOf(' ')));
    }
    boolean isReply = posts > 0 && (number / people + author(number)) % REPLY_EVERY == 0;
    int parent = isReply ? recentPost() : -1;
    parents[number] = parent;
    if (isReply) {
      replies[parent]++;
      post.setParent(indexes[parent]);
      more.setReplyTo(indexes[parent]).setReplyToAuthor(name(author(parent)));
    }
    if (isReply || more.getMentionsCount() > 0) {
      post.setMore(more.build().toByteString());
    }
    return entry;
  }

  /** Returns a text. A tenth each have a mention, a tag or a link. */
  private String text(int post) {
    SplittableRandom choices = new SplittableRandom(SEED + post);
    StringBuilder text =
        new StringBuilder(
            switch (choices.nextInt(10)) {
              case 0 -> "@" + name(choices.nextInt(people));
              case 1 -> "#topic" + choices.nextInt(1_000);
              case 2 -> "https://example.org/articles/" + post;
              default -> "Well,";
            });
    while (text.length() < TEXT_CHARS) {
      text.append(' ').append(WORDS.get(choices.nextInt(WORDS.size())));
    }
    return text.toString();
  }

  private Entry.Builder like(int post) {
    int user = (author(post) + ++likes[post]) % people;
    Entry.Builder entry = Entry.newBuilder();
    entry
        .getReactBuilder()
        .setName(name(user))
        .setAuthor(name(author(post)))
        .setIndex(indexes[post])
        .setKind(Reaction.LIKE)
        .setWriter(random.nextLong(1, Long.MAX_VALUE))
        .setTimeMs(0);
    return entry;
  }

  /** Writes the tables that load.sql reads. */
  void export(Path folder) throws IOException {
    try (Writer users = Files.newBufferedWriter(folder.resolve("users.tsv"));
        Writer follows = Files.newBufferedWriter(folder.resolve("follows.tsv"));
        Writer texts = Files.newBufferedWriter(folder.resolve("posts.tsv"))) {
      for (int user = 0; user < people; user++) {
        row(users, user, name(user), displayName(user));
        for (int other : followees(user).toArray()) {
          row(follows, user, other);
        }
      }
      for (int post = 0; post < posts; post++) {
        int parent = parents[post];
        row(
            texts,
            post,
            author(post),
            parent < 0 ? "" : parent,
            parent < 0 ? "" : author(parent),
            likes[post],
            replies[post],
            text(post));
      }
    }
  }

  private static void row(Writer table, Object... cells) throws IOException {
    table.write(Stream.of(cells).map(String::valueOf).collect(Collectors.joining("\t", "", "\n")));
  }
}
