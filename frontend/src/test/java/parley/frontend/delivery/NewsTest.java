package parley.frontend.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostCommands.PostKey;

/** Listeners hear once of each user for whom a run may have something new. */
class NewsTest {
  private static final Command.Post POST = new Command.Post("ann", "Closed", 0, 0, false);

  private static List<String> told(Deed deed, Command... commands) {
    News news = new News();
    for (int i = 0; i < commands.length; i++) {
      news.add(700 + i, new Entry(1, 1 + i, true, deed, commands[i]));
    }
    Listener listener = new Listener(new ArrayList<>());
    news.tell(listener);
    return listener.heard();
  }

  @Test
  void allPeopleOfATalkHearOfItAndNobodyGetsANotification() {
    List<String> bob = List.of("bob");
    for (Command command :
        List.of(
            new Command.TalkMessage("ann", 5, bob, "@dora", More.NONE, PostKey.NONE),
            new Command.RemoveMessage("ann", 6, 5, bob),
            new Command.LeaveTalk("ann", 5, bob, 0))) {
      assertThat(told(Deed.NONE, command, command))
          .containsExactlyInAnyOrder("talk of ann", "talk of bob");
    }
    assertThat(told(Deed.NONE, new Command.MarkRead("ann", 0, 0, 0, 5, 6))).contains("talk of ann");
    assertThat(told(Deed.NONE, new Command.MarkRead("ann", 6))).containsExactly("noticed ann");
  }

  @Test
  void announcementsSubscriptionsAndTheMentionsOfEditsAreTold() {
    assertThat(told(Deed.NONE, POST)).isEmpty();
    assertThat(told(new Deed("ann", 0), POST, POST))
        .containsExactly("announced 700", "announced 701");
    assertThat(told(Deed.NONE, Command.SetPush.end("bob", ByteString.EMPTY, 0)))
        .containsExactly("push of bob");
    More dora = More.NONE.withMentions(List.of("dora"));
    assertThat(told(Deed.NONE, new Command.EditPost("ann", 5, "@dora", dora)))
        .containsExactly("noticed dora");
  }

  private record Listener(List<String> heard) implements NoticeListener {
    @Override
    public void onNoticed(String user) {
      heard.add("noticed " + user);
    }

    @Override
    public void onRemoved(String author, long post) {
      heard.add("removed " + post);
    }

    @Override
    public void onTalkChanged(String user) {
      heard.add("talk of " + user);
    }

    @Override
    public void onAnnounced(long index, GroupRef group) {
      heard.add("announced " + index);
    }

    @Override
    public void onPushChanged(String user) {
      heard.add("push of " + user);
    }
  }
}
