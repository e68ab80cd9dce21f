package parley.acceptance.evaluation.million.generator;

import static parley.acceptance.evaluation.million.generator.Population.ADMINISTRATOR;
import static parley.acceptance.evaluation.million.generator.Population.FIRST_POPULAR;
import static parley.acceptance.evaluation.million.generator.Population.STAR;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import parley.acceptance.cluster.Progress;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.MailProgress;
import parley.proto.records.StoredEmail;
import parley.proto.store.PushSubscription;

/** Writes a month of seeded commands that build a {@link Population}. For one thread. */
final class CommunityLog {
  private static final long SEED = 1;
  // Has the form of a bcrypt hash. Members sign in with tokens.
  private static final String PASSWORD = "$2a$10$" + ".".repeat(53);
  private static final long TOKEN_EXPIRES_MS = 4_102_444_800_000L; // the year 2100
  private static final long HISTORY_MS = Duration.ofDays(30).toMillis();
  static final long COMMANDS_PER_MEMBER_MAX = 26;
  private static final int COMMANDS_PER_VISIT = 4;
  private static final int TEXT_CHARS = 97;
  private static final int POINT_BYTES = 65;

  private final Population population;
  private final LogWriter log;
  private final long nowMs;
  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<String> words = IntStream.range(0, 20_000).mapToObj(Population::word).toList();
  private final String[] names;
  private final long[] tokens;
  private final long commands;
  private final GroupRef group;

  /** Makes a post a reply to the newest ordinary one. */
  private More replyToLast = More.NONE;

  /**
   * @param commands the greatest length of the log
   */
  CommunityLog(Population population, LogWriter log, long commands, long nowMs) {
    this.population = population;
    this.log = log;
    this.commands = commands;
    this.nowMs = nowMs;
    tokens = new long[population.people()];
    names =
        IntStream.range(0, population.people()).mapToObj(Population::name).toArray(String[]::new);
    group = new GroupRef(names.length, Population.GROUP);
  }

  /**
   * @param cluster the identity that the restored hosts will have
   */
  Manifest write(long cluster, Progress progress) throws GeneralSecurityException {
    progress.say("writing %,d accounts", names.length);
    accounts();
    group();
    progress.say("writing follows");
    follows();
    progress.say("writing %,d posts", population.posts());
    int newerPosts = population.posts() / 100;
    posts(population.posts() - newerPosts - population.viralReplies() - 1);
    long viralPost = viralPost();
    posts(newerPosts);
    subscriptions();
    addresses(cluster);
    log.add(new Command.MarkPushed(log.lastIndex()));
    log.flush();
    return new Manifest(viralPost, log.lastIndex());
  }

  /**
   * Writes the community without push and mail, and fills the rest of the log with visits. The
   * state in force has the same size after any number of them, once each member has visited.
   */
  Manifest writeAged(Progress progress) {
    accounts();
    group();
    follows();
    posts(population.posts());
    long viralPost = viralPost();
    long visits = (commands - log.lastIndex() - 1) / COMMANDS_PER_VISIT;
    progress.say("writing %,d visits", visits);
    long[] lastPosts = new long[names.length];
    for (long left = visits; left > 0; left--) {
      int member = FIRST_POPULAR + (int) (left % (names.length - FIRST_POPULAR));
      lastPosts[member] = visit(member, lastPosts[member], TOKEN_EXPIRES_MS + HISTORY_MS - left);
    }
    log.add(new Command.MarkPushed(log.lastIndex()));
    log.flush();
    return new Manifest(viralPost, log.lastIndex());
  }

  /** Renews a token, deletes the previous visit's post, and returns a new, edited one. */
  private long visit(int member, long previousPost, long expiresMs) {
    String name = names[member];
    log.add(new Command.RenewToken(name, tokens[member], expiresMs, timeMs()));
    if (previousPost != 0) {
      log.add(new Command.RemovePost(name, previousPost));
    }
    long post = log.add(post(name, word(), More.NONE));
    log.add(
        new Command.EditPost(name, post, text(word()), ByteString.EMPTY, false, timeMs(), post));
    return post;
  }

  private long timeMs() {
    return nowMs - HISTORY_MS + HISTORY_MS * log.lastIndex() / commands;
  }

  private void accounts() {
    for (int member = 0; member < names.length; member++) {
      Command.Profile profile = new Command.Profile(Population.displayName(member), "");
      log.add(new Command.CreateUser(names[member], profile, PASSWORD, timeMs()));
    }
    // People do not sign in in the order in which they joined, and startup reads each token.
    for (int i = 0; i < names.length; i++) {
      int member = Population.shuffled(i, names.length);
      Command.Token token = new Command.Token(digest(member), "Phone", timeMs(), TOKEN_EXPIRES_MS);
      tokens[member] = log.add(new Command.AddToken(names[member], token));
    }
    log.add(
        new Deed(Deed.host(1), 0, timeMs()),
        GroupRef.NONE,
        new Command.SetStanding(names[ADMINISTRATOR], Standing.ADMINISTRATOR));
  }

  private static ByteString digest(int member) {
    return ByteString.copyFrom(
        Hashing.sha256().hashString(Population.token(member), StandardCharsets.UTF_8).asBytes());
  }

  private void group() {
    log.add(
        new Command.CreateGroup(groupMember(0), group.name(), "Neighbors", "", false, timeMs()));
    for (int i = 1; i < population.groupMembers(); i++) {
      String name = groupMember(i);
      log.add(
          Deed.NONE, group, new Command.SetMembership(name, name, GroupRole.MEMBER).at(timeMs()));
    }
  }

  private String groupMember(int n) {
    return names[ADMINISTRATOR + n * (names.length / population.groupMembers())];
  }

  private void follows() {
    for (int member = 0; member < names.length; member++) {
      for (int followee : population.followees(member, random)) {
        log.add(new Command.Follow(names[member], names[followee], timeMs()));
      }
    }
  }

  /** Spreads the star's posts evenly, so that deleting her touches every part of each index. */
  private void posts(int count) {
    for (int i = 0; i < count; i++) {
      switch (i % 1_000) {
        case 0 -> log.add(post(names[STAR], Population.STAR_WORD, More.NONE));
        case 1 -> {
          String author = groupMember(random.nextInt(population.groupMembers()));
          log.add(Deed.NONE, group, post(author, "Neighbors,", More.NONE));
        }
        default -> ordinaryPost();
      }
    }
  }

  private void ordinaryPost() {
    String author = anybody();
    Command post =
        switch (random.nextInt(10)) {
          case 0 -> {
            String other = anybody();
            yield post(author, "@" + other, More.NONE.withMentions(List.of(other)));
          }
          case 1 -> post(author, "#topic" + Population.zipf(1_000, random), More.NONE);
          case 2 -> post(author, "Yes,", replyToLast);
          default -> post(author, word(), More.NONE);
        };
    replyToLast = More.NONE.withReplyTo(log.add(post), author);
  }

  private String anybody() {
    return names[
        random.nextBoolean()
            ? population.popular(random)
            : random.nextInt(FIRST_POPULAR, names.length)];
  }

  /** The likes come last, so that they bury the replies in the star's notifications. */
  private long viralPost() {
    String star = names[STAR];
    long index = log.add(post(star, Population.STAR_WORD, More.NONE));
    log.flush(); // A like needs its post in an earlier slot.
    More reply = new More(index, star, List.of(star), "");
    for (int i = 0; i < population.viralReplies(); i++) {
      log.add(post(fan(i), "@" + star, reply));
    }
    for (int i = 0; i < population.viralLikes(); i++) {
      long writer = random.nextLong(1, Long.MAX_VALUE);
      log.add(new Command.React(fan(i), star, index, Command.React.Kind.LIKE, 0, writer, timeMs()));
    }
    return index;
  }

  private String fan(int n) {
    return names[2 * Population.shuffled(n, population.starFollowers()) + 1];
  }

  private String text(String beginning) {
    StringBuilder text = new StringBuilder(beginning);
    while (text.length() < TEXT_CHARS) {
      text.append(' ').append(word());
    }
    return text.toString();
  }

  private Command post(String author, String beginning, More more) {
    return new Command.Post(author, text(beginning), 0, 0, false)
        .with(more)
        .withParent(more.replyTo())
        .at(timeMs());
  }

  private String word() {
    return words.get(Population.zipf(words.size(), random));
  }

  private void subscriptions() throws GeneralSecurityException {
    SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
    seeded.setSeed(SEED);
    KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
    keys.initialize(new ECGenParameterSpec("secp256r1"), seeded);
    KeyPair cluster = keys.generateKeyPair();
    log.add(
        new Command.SetPushKey(
            ByteString.copyFrom(cluster.getPrivate().getEncoded()), point(cluster)));
    PushSubscription.Builder phone =
        PushSubscription.newBuilder()
            .setP256Dh(point(keys.generateKeyPair()))
            .setStandard(true)
            .addAllAlerts(List.of("mention", "favourite", "reblog", "follow"))
            .setPolicy("all")
            .setOrigin("http://localhost");
    for (int i = 0; i < population.subscribers(); i++) {
      int member = population.subscriber(i);
      ByteString digest = digest(member);
      phone.setEndpoint(Population.PUSH_SERVICE + "/" + member).setAuth(digest.substring(0, 16));
      log.add(
          new Command.SetPush(
              names[member], digest, phone.build().toByteString(), "", 0, timeMs()));
    }
  }

  /** X.509 puts the uncompressed point at the end. */
  private static ByteString point(KeyPair keys) {
    byte[] encoded = keys.getPublic().getEncoded();
    return ByteString.copyFrom(encoded, encoded.length - POINT_BYTES, POINT_BYTES);
  }

  /** Also stores the mail sender's progress, as in a cluster that has run for a while. */
  private void addresses(long cluster) {
    ByteString progress = MailProgress.newBuilder().setCluster(cluster).build().toByteString();
    StoredEmail.Builder email =
        StoredEmail.newBuilder().setAnnouncements(true).setMessages(true).setMentions(true);
    for (int i = 0; i < population.subscribers(); i++) {
      String name = names[population.subscriber(i)];
      email
          .setAddress(name + "@parley.test")
          .setUnsubscribeSecret(Long.toHexString(random.nextLong()));
      log.add(RecordKind.EMAIL.put(name, 0, email.build().toByteString(), Command.RecordWrite.NEW));
      log.add(RecordKind.MAIL_STATE.put(name, 0, progress, Command.RecordWrite.NEW));
    }
  }
}
