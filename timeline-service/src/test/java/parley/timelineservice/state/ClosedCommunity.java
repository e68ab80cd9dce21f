package parley.timelineservice.state;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.Standing;

/**
 * The log of a closed community with something of everything. Ann administers, wes waits, sue is
 * suspended, and old has no password. Dan has used the first of two links. Cy has blocked and
 * reported bob.
 */
public final class ClosedCommunity {
  public static final long PRODUCER = 0xF1;
  public static final Deed HOST = new Deed(Deed.host(2), 0, 5);
  public static final Deed ANN = new Deed("ann", 2, 5);
  public static final CommunitySettings SETTINGS =
      new CommunitySettings(
          true, CommunitySettings.Joiners.APPROVED, "3b", "", List.of("", "No insults"), "Ann");

  public static final long SETTINGS_INDEX = 7;
  public static final long INVITATION = 8;
  public static final long LINKS_END_MS = 1_000;
  public static final long SIGN_UP_OF_WES = 10;
  public static final long SUSPENSION = 11;
  public static final long POST_OF_BOB = 12;
  public static final long POST_OF_CY = 13;
  public static final long REPORT = 15;

  private ClosedCommunity() {}

  public static List<List<Entry>> batches() {
    Script script = Script.of(PRODUCER, 1);
    List.of("ann", "bob", "cy", "sue").forEach(name -> script.add(signUp(name, 0)));
    script
        .create("old")
        .add(HOST, new Command.SetStanding("ann", Standing.ADMINISTRATOR))
        .add(ANN, new Command.SetCommunity(SETTINGS, 0))
        .add(ANN, new Command.AddLinks(links(1, 2), "", 1, LINKS_END_MS, 7))
        .add(signUp("dan", 1))
        .add(
            new Command.CreateUser(
                "wes", Command.Profile.EMPTY, "hash", ByteString.EMPTY, List.of("ann"), 5))
        .add(ANN, new Command.SetStanding("sue", Standing.SUSPENDED))
        .add(Deed.NONE, post("bob", "rude words"))
        .add(Deed.NONE, post("cy", "kind words"))
        .add(Deed.NONE, new Command.Block("cy", "bob", false))
        .add(Deed.NONE, report("cy", post("bob", "rude words")));
    return List.of(Script.register(PRODUCER, 1, 0), script.entries());
  }

  /** Returns the digest of the link with this number; for 0 that of no link. */
  public static ByteString link(int number) {
    return number == 0 ? ByteString.EMPTY : ByteString.copyFromUtf8("%32d".formatted(number));
  }

  static List<ByteString> links(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(ClosedCommunity::link).toList();
  }

  public static Command signUp(String name, int link) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", link(link), List.of(), 5);
  }

  public static Command.Post post(String author, String text) {
    return new Command.Post(author, text, 0, 0, false);
  }

  /** Reports a post to ann. */
  public static Command report(String name, Command.Post post) {
    ByteString copy = Command.Report.copyOf(List.of(post));
    return new Command.Report(
        name, post.author(), List.of(POST_OF_BOB), "please look", copy, List.of("ann"), 5);
  }
}
