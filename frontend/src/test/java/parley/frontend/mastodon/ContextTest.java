package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.More;
import parley.testing.Sampled;

/** Apps cannot page through a context, so it has a whole thread or talk, or leads to the rest. */
@Tag("exhaustive")
class ContextTest extends MastodonTest {
  private static final String LONG = "x".repeat(3_800);

  private final FakeStore store = cluster.store();
  private final long post = store.post("alice", "Who comes?");

  private record Context(List<Long> ancestors, List<Long> descendants) {}

  private Context context(long index) throws Exception {
    JsonObject context =
        json(alice, "GET /api/v1/statuses/%d/context".formatted(index)).getAsJsonObject();
    return new Context(indexes(context, "ancestors"), indexes(context, "descendants"));
  }

  private static List<Long> indexes(JsonObject context, String list) {
    return fieldsOfEach(context.get(list), "id").stream().map(Long::valueOf).toList();
  }

  private List<Long> replies(int count, String author, String text, long answered) {
    return IntStream.range(0, count).mapToObj(i -> store.reply(author, text, answered)).toList();
  }

  @Test
  @Sampled
  void longRepliesAllCome() throws Exception {
    List<Long> replies = replies(120, "bob", LONG, post);
    assertThat(context(post)).isEqualTo(new Context(List.of(), replies));
  }

  @Test
  void aLongBranchComesWholeInBothDirections() throws Exception {
    List<Long> chain = new ArrayList<>(List.of(post));
    for (int i = 0; i < 160; i++) {
      chain.add(store.reply("bob", LONG, chain.get(i)));
    }
    assertThat(context(chain.get(80)))
        .isEqualTo(new Context(chain.subList(0, 80), chain.subList(81, 161)));
    assertThat(context(chain.get(160))).isEqualTo(new Context(chain.subList(0, 160), List.of()));
  }

  @Test
  void mutedRepliesDoNotCrowdOutOthers() throws Exception {
    store.createUsers("bot");
    json(alice, "POST /api/v1/accounts/3/mute");
    List<Long> direct = replies(3, "bob", "Me", post);
    replies(4_092, "bot", "Spam", direct.get(0));
    List<Long> nested = replies(2, "bob", "Stop", direct.get(0));
    assertThat(context(post).descendants())
        .containsExactly(direct.get(0), nested.get(0), nested.get(1), direct.get(1), direct.get(2));
  }

  @Test
  void repliesToADeletedReplyStayOnLaterPagesToo() throws Exception {
    long deleted = store.reply("bob", "Me", post);
    List<Long> replies = replies(300, "alice", "Good", deleted);
    json(bob, "DELETE /api/v1/statuses/" + deleted);
    assertThat(context(post).descendants()).isEqualTo(replies);
  }

  @Test
  void aLongTalkComesWhole() throws Exception {
    List<Long> talk = new ArrayList<>();
    for (int i = 0; i < 160; i++) {
      long id = i == 0 ? 0 : talk.get(0);
      talk.add(
          store.commit(
              new Command.TalkMessage(
                  "bob", id, List.of("alice"), LONG, More.NONE, Command.PostKey.NONE)));
    }
    assertThat(context(talk.get(80)))
        .isEqualTo(new Context(talk.subList(0, 80), talk.subList(81, 160)));
  }

  private JsonElement descendants(String id) throws Exception {
    return json(alice, "GET /api/v1/statuses/%s/context".formatted(id))
        .getAsJsonObject()
        .get("descendants");
  }

  @Test
  void aThreadThatCannotFitComesInShortContextsThatLeadToEachOther() throws Exception {
    List<Long> replies = replies(4_100, "bob", "Me", post);

    List<Long> reached = new ArrayList<>();
    String opened = Long.toString(post);
    while (opened != null) {
      JsonElement page = descendants(opened);
      assertThat(fieldsOfEach(page, "in_reply_to_id"))
          .hasSizeLessThanOrEqualTo(201)
          .containsOnly(opened);
      List<String> ids = fieldsOfEach(page, "id");
      ids.stream().limit(200).map(Long::valueOf).forEach(reached::add);
      opened = ids.size() > 200 ? ids.get(200) : null;
    }

    assertThat(reached).isEqualTo(replies);
  }

  @Test
  void aContextThatReaches4096RepliesEndsWithAStatusThatHasTheRest() throws Exception {
    List<Long> nested = replies(4_096, "bob", "Me", store.reply("bob", "Who else?", post));

    List<String> ids = fieldsOfEach(descendants(Long.toString(post)), "id");

    assertThat(ids).hasSize(4_097);
    String more = ids.get(4_096);
    assertThat(json(alice, "GET /api/v1/statuses/" + more).toString())
        .contains(more, "<p>Show more replies</p>");
    assertThat(fieldsOfEach(descendants(more), "id", "in_reply_to_id"))
        .containsExactly(nested.get(4_095) + " " + more);
  }
}
