package parley.timelineservice.state;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Standing;
import parley.timelineservice.state.community.Community;

/**
 * Draws what happens in a community, by senders who mostly may send it. Only its own users, the
 * guests, get standings and are removed. So other users of the timeline can always act.
 */
final class RandomCommunity {

  /** So few that links are used up, and that the digests of ended links come again. */
  private static final int LINKS = 10;

  /** The guests who act are among the newest users. */
  private static final int RECENT_USERS = 6;

  private final Random random;
  private final StateMachine timeline;
  private final Community community;
  private final Function<String, Command.Post> postOf;

  /**
   * @param postOf draws a post of a user
   */
  RandomCommunity(Random random, StateMachine timeline, Function<String, Command.Post> postOf) {
    this.random = random;
    this.timeline = timeline;
    this.postOf = postOf;
    community = timeline.community();
  }

  Entry entry(long producerId, long sequence) {
    Command command = command();
    boolean needsNoProof =
        command instanceof Command.CreateUser
            || command instanceof Command.SetPassword set && set.hasLink();
    boolean isDeed =
        Deed.isNeededFor(command) ? !rarely() : Deed.isPossibleFor(command) ? coin() : rarely();
    Deed deed = isDeed ? new Deed(sender(), random.nextInt(3), now()) : Deed.NONE;
    return new Entry(producerId, sequence, needsNoProof == rarely(), deed, command);
  }

  private Command command() {
    List<String> waiting = community.standings().users(Standing.WAITING);
    if (timeline.format() >= EntryCodec.SAFEGUARD_FORMAT
        && !waiting.isEmpty()
        && random.nextInt(3) == 0) {
      return ofApplicant(rarely() ? guest() : any(waiting));
    }
    return switch (random.nextInt(24)) {
      case 0, 1, 2, 3 -> signUp();
      case 4 ->
          new Command.SetCommunity(
              settings(), rarely() ? 1 : community.settings().current().index());
      case 5, 6, 7, 8 -> new Command.SetStanding(guest(), any(List.of(Standing.values())));
      case 9, 10 -> invitation();
      case 11 -> new Command.RemoveLinks(coin() ? index(invitations()) : 1);
      case 12 -> new Command.SetPassword(guest(), password(), link(), now());
      case 13 -> new Command.SetPassword(guest(), password());
      case 14, 15 -> new Command.Block(user(), user(), random.nextInt(3) == 0);
      case 16, 17 -> new Command.Follow(guest(), guest(), now());
      case 18, 19 -> report(user());
      case 20 -> new Command.CloseReport(index(community.reports().openFor("", 3)));
      case 21 -> new Command.AddToken(guest(), new Command.Token(link(), "phone", 0, 1));
      case 22 -> postOf.apply(guest());
      default ->
          coin()
              ? new Command.RemoveUser(guest())
              : new Command.SetProfile(guest(), new Command.Profile("", "at " + now()));
    };
  }

  private Command ofApplicant(String name) {
    return switch (random.nextInt(3)) {
      case 0 -> new Command.SetJoinReason(name, "at " + now());
      case 1 -> new Command.UseLink(name, link(), now());
      default -> new Command.RemoveUser(name);
    };
  }

  private Command signUp() {
    String name =
        rarely() || timeline.format() >= EntryCodec.SAFEGUARD_FORMAT && coin()
            ? guest()
            : "guest" + timeline.community().users().created();
    ByteString link = rarely() ? ByteString.EMPTY : link();
    return new Command.CreateUser(
        name, Command.Profile.EMPTY, password(), link, List.of(user()), now());
  }

  private CommunitySettings settings() {
    Joiners joiners = any(List.of(Joiners.values()));
    return new CommunitySettings(
        random.nextInt(3) == 0, joiners, "at " + now(), "", List.of("No insults"), "");
  }

  private Command invitation() {
    long untilMs = coin() ? 0 : now() + random.nextInt(30);
    if (random.nextInt(3) == 0) {
      return new Command.AddLinks(List.of(link()), guest(), 1, untilMs, 7);
    }
    List<ByteString> links = Stream.generate(this::link).limit(2).distinct().toList();
    return new Command.AddLinks(links, "", random.nextInt(3), untilMs, 7);
  }

  private Command report(String about) {
    ByteString copy = Command.Report.copyOf(List.of(postOf.apply(about)));
    return new Command.Report(user(), about, List.of(1L), "rude", copy, List.of(guest()), now());
  }

  private List<Long> invitations() {
    return community.invitations().working(0).stream().map(one -> one.index()).toList();
  }

  private long index(List<Long> likely) {
    return likely.isEmpty() || rarely() ? random.nextLong(now() + 1) : any(likely);
  }

  private String sender() {
    List<String> administrators = community.standings().users(Standing.ADMINISTRATOR);
    if (rarely()) {
      return guest();
    }
    return administrators.isEmpty() || random.nextInt(3) == 0 ? Deed.host(1) : any(administrators);
  }

  private String user() {
    int users = timeline.community().users().created();
    return users == 0 || coin()
        ? guest()
        : timeline.community().users().name(random.nextInt(users));
  }

  private String guest() {
    int users = timeline.community().users().created();
    List<String> guests =
        IntStream.range(Math.max(0, users - RECENT_USERS), users)
            .mapToObj(timeline.community().users()::name)
            .filter(name -> name.startsWith("guest"))
            .toList();
    return guests.isEmpty() ? "nobody" : any(guests);
  }

  private ByteString link() {
    return ClosedCommunity.link(1 + random.nextInt(LINKS));
  }

  private String password() {
    return random.nextInt(6) == 0 ? "" : "$2b$" + random.nextInt(1000);
  }

  /** Returns a time that mostly grows. That of a new primary may be a little behind. */
  private long now() {
    return timeline.appliedIndex() + 1 + random.nextInt(5);
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private boolean coin() {
    return random.nextBoolean();
  }

  private boolean rarely() {
    return random.nextInt(10) == 0;
  }
}
