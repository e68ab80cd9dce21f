package parley.timelineservice.state;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.More;
import parley.log.Picture;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;

/** Batches as they may come: mostly in turn, with duplicates, gaps, failures and registrations. */
public final class RandomEntries {

  private static final int HOSTS = 3;
  private static final int PRODUCERS = 1000;
  private static final int USERS = 12;

  /** Some must be left who can do something. */
  private static final int REMOVABLE_USERS = 3;

  private static final int WRITERS = 40;

  private final Random random;

  public RandomEntries(Random random) {
    this.random = random;
  }

  /** The next batch for a timeline in this state. */
  public List<Entry> batch(StateMachine timeline) {
    List<Entry> entries = new ArrayList<>();
    long[] next = new long[HOSTS + 1];
    RandomCommunity community = new RandomCommunity(random, timeline, this::postWithPicture);
    int size = random.nextInt(12);
    for (int i = 0; i < size; i++) {
      int host = 1 + random.nextInt(HOSTS);
      long current = current(timeline, host);
      if (current == 0 || random.nextInt(40) == 0) {
        long replaces = random.nextInt(3) == 0 ? random.nextInt(20) : current;
        entries.add(new Entry(producerId(timeline, host), 0, new Command.Register(host, replaces)));
        continue;
      }
      if (next[host] == 0) {
        next[host] = timeline.nextSequence(current);
      }
      long sequence = next[host];
      switch (random.nextInt(12)) {
        case 0 -> sequence += 1 + random.nextInt(3);
        case 1 -> sequence -= random.nextInt(5);
        default -> next[host]++;
      }
      entries.add(
          random.nextInt(4) == 0
              ? community.entry(current, sequence)
              : entry(current, sequence, command(timeline)));
    }
    return entries;
  }

  private Entry entry(long producerId, long sequence, Command command) {
    boolean authenticated = random.nextInt(4) > 0;
    boolean isDeed = authenticated && Deed.isPossibleFor(command) && random.nextInt(4) == 0;
    Deed deed = isDeed ? new Deed(Deed.host(1), 1, 2) : Deed.NONE;
    return new Entry(producerId, sequence, authenticated, deed, command);
  }

  /**
   * Each host has ids of its own, so that {@link #current} finds its producer. Now and then another
   * host's current one, which must have no effect.
   */
  private long producerId(StateMachine timeline, int host) {
    int drawn = random.nextInt(PRODUCERS);
    return drawn < PRODUCERS / 20
        ? current(timeline, 1 + drawn % HOSTS)
        : host + (long) HOSTS * (drawn / HOSTS);
  }

  private static long current(StateMachine timeline, int host) {
    return LongStream.iterate(host, id -> id <= HOSTS + PRODUCERS, id -> id + HOSTS)
        .filter(timeline::knows)
        .findFirst()
        .orElse(0);
  }

  private Command command(StateMachine timeline) {
    long appliedIndex = timeline.appliedIndex();
    if (random.nextInt(100) == 0) {
      return new Command.RemoveUser("user" + random.nextInt(REMOVABLE_USERS));
    }
    if (ownUsers(timeline.community()) < USERS / 2 && random.nextInt(3) == 0) {
      return new Command.CreateUser(user());
    }
    return switch (random.nextInt(23)) {
      case 0 -> new Command.CreateUser(name(), profile(), password(), 1 + random.nextInt(90_000));
      case 1, 2 -> new Command.Follow(user(), user());
      case 3 -> new Command.Unfollow(user(), user());
      case 4, 5 -> new Command.Post(user(), text(), 1, 2, true, key());
      case 6 -> new Command.RemovePost(user(), recent((int) appliedIndex), random.nextInt(3) == 0);
      case 7, 8, 9 -> accountCommand(appliedIndex);
      case 10, 11 -> reaction((int) appliedIndex);
      case 12 -> new Command.Mute(user(), user(), random.nextBoolean(), random.nextInt(3));
      case 13 -> new Command.Post(user(), text(), 1, 2, true).with(more((int) appliedIndex));
      case 14, 15, 16, 17, 18 -> pictureCommand((int) appliedIndex);
      case 19, 20 -> new Command.RemovePicture(pictureUser(), recent((int) appliedIndex));
      default -> new Command.Post(user(), text(), 1, 2, true);
    };
  }

  private static long ownUsers(Community community) {
    return IntStream.range(0, USERS)
        .filter(user -> community.users().idEver("user" + user) != Users.UNKNOWN)
        .count();
  }

  /** Mostly an index that nobody has removed yet. */
  private int recent(int appliedIndex) {
    int behind = random.nextInt(3) == 0 ? appliedIndex : Math.min(appliedIndex, 10);
    return appliedIndex + 2 - random.nextInt(behind + 3);
  }

  private Command reaction(int appliedIndex) {
    boolean isEnd = random.nextInt(3) == 0;
    return new Command.React(
        user(),
        user(),
        random.nextInt(appliedIndex + 3),
        Command.React.Kind.of(1 + random.nextInt(3)).orElseThrow(),
        isEnd ? random.nextInt(appliedIndex + 3) : 0,
        random.nextInt(WRITERS),
        3);
  }

  private More more(int appliedIndex) {
    return new More(random.nextInt(appliedIndex + 3), user(), List.of(user()), text());
  }

  /** By few users, so that each picture is shown, hidden and added again. */
  private Command pictureCommand(int appliedIndex) {
    String name = pictureUser();
    Picture picture = picture(name);
    return switch (random.nextInt(5)) {
      case 0 -> new Command.AddPicture(name, picture, random.nextInt(appliedIndex + 3));
      case 1 ->
          new Command.Post(name, text(), 1, 2, true)
              .with(more(appliedIndex).withPictures(List.of(picture, picture)));
      case 2 -> new Command.SetProfile(name, new Command.Profile("", "", picture));
      default -> new Command.AddPicture(name, picture, 0);
    };
  }

  /** Returns one of two pictures that no other user has. */
  private Picture picture(String user) {
    ByteString file = ByteString.copyFromUtf8("%-32s".formatted(random.nextInt(2) + user));
    return new Picture(0, file, 640, 480, text(), 9);
  }

  private Command.Post postWithPicture(String user) {
    return new Command.Post(user, text(), 1, 2, true)
        .with(More.NONE.withPictures(List.of(picture(user))));
  }

  private String pictureUser() {
    return "user" + (REMOVABLE_USERS - 1 + random.nextInt(3));
  }

  private Command accountCommand(long appliedIndex) {
    return switch (random.nextInt(8)) {
      case 0, 1 -> new Command.SetProfile(user(), profile());
      case 2 -> new Command.SetPassword(user(), password());
      case 3, 4, 5 -> {
        int now = random.nextInt(100);
        yield new Command.AddToken(
            user(), new Command.Token(digest(), text(), now, now + random.nextInt(200)));
      }
      case 6 -> new Command.RemoveToken(user(), digest());
      default -> {
        int last = (int) appliedIndex + 3;
        yield new Command.MarkRead(
            user(), random.nextInt(last), random.nextInt(last), random.nextInt(last));
      }
    };
  }

  private Command.Profile profile() {
    return switch (random.nextInt(3)) {
      case 0 -> Command.Profile.EMPTY;
      case 1 -> new Command.Profile("", text());
      default -> new Command.Profile("Üser \uD83D\uDE00", text());
    };
  }

  private String password() {
    return random.nextInt(3) == 0 ? "$2b$" + random.nextInt(1000) : "";
  }

  /** Now and then empty, for all tokens. */
  private ByteString digest() {
    byte[] digest = new byte[random.nextInt(30) == 0 ? 0 : 32];
    Arrays.fill(digest, (byte) random.nextInt(3));
    return ByteString.copyFrom(digest);
  }

  /** Of a new user: now and then one like another user's. */
  private String name() {
    return random.nextInt(10) == 0 ? user().toUpperCase(Locale.ROOT) : user();
  }

  private Command.PostKey key() {
    return new Command.PostKey(1 + random.nextInt(WRITERS), random.nextInt(-1, 5));
  }

  private String text() {
    return "text " + random.nextInt(1000);
  }

  private String user() {
    return "user" + random.nextInt(USERS);
  }
}
