package parley.frontend.v1.talks;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.More;
import parley.log.PostCommands.PostKey;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/** Streams and queries agree on who may read, under random follows, blocks and departures. */
class ReadRuleTest {
  private static final List<String> NAMES = List.of("ann", "bob", "cy", "dan", "eve");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Map<Person, WatchStream> streams = new LinkedHashMap<>();
  private final Set<List<String>> blocks = new HashSet<>();
  private final List<String> seated = new ArrayList<>(NAMES);
  private long talk;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Sampled
  void streamsDeliverWhatQueriesReturn(long seed) {
    store.createUsers("news");
    for (String name : NAMES) {
      Person person = Person.signUp(cluster, name, 1);
      store.follow(name, "news");
      streams.put(person, watch(person, ""));
    }
    String cursor = ResumeToken.CURSOR.of(0, store.index());
    talk = write("ann", "first");
    Random random = new Random(seed);
    Set<Boolean> answers = new HashSet<>();
    for (int step = 0; step < 60; step++) {
      String text = "text " + step;
      if (act(random, text)) {
        streams.forEach((person, stream) -> {
          List<Post> home =
              person
                  .call(ParleyGrpc.getListHomeTimelineMethod(), "with_boosts: true page_size: 100")
                  .getPostsList();
          boolean isReturned = queried(person, home).contains(text);
          assertThat(delivered(stream).contains(text))
              .as("%s gets %s live", person.name(), text)
              .isEqualTo(isReturned);
          answers.add(isReturned);
        });
      }
    }
    assertThat(answers).hasSize(2);
    for (Person person : streams.keySet()) {
      List<Post> readable =
          person
              .client()
              .call(ParleyGrpc.getListPublicTimelineMethod(), "page_size: 500")
              .getPostsList();
      assertThat(delivered(watch(person, cursor)))
          .as("the replay for %s", person.name())
          .isSubsetOf(queried(person, readable));
    }
  }

  /** Makes one random change, and returns whether somebody has written the text. */
  private boolean act(Random random, String text) {
    List<Person> people = new ArrayList<>(streams.keySet());
    Collections.shuffle(people, random);
    String one = people.get(0).name();
    String other = people.get(1).name();
    int action = random.nextInt(12);
    if (action < 4
        && !blocks.contains(List.of(one, other))
        && !blocks.contains(List.of(other, one))) {
      people.get(0).client().follow(one, other);
    } else if (action < 6) {
      boolean off = !blocks.add(List.of(one, other)) && blocks.remove(List.of(one, other));
      store.commit(new Command.Block(one, other, off));
    } else if (action == 6 && seated.size() > 3 && seated.remove(one)) {
      people.get(0).leave(talk);
    } else if (action < 9 && seated.contains(one)) {
      write(one, text);
      return true;
    } else {
      store.react(other, Command.React.Kind.BOOST, store.post(one, text));
      return true;
    }
    return false;
  }

  private long write(String author, String text) {
    List<String> others = seated.stream().filter(name -> !name.equals(author)).toList();
    return store.commit(
        new Command.TalkMessage(author, talk, others, text, More.NONE, PostKey.NONE));
  }

  private static WatchStream watch(Person person, String cursor) {
    WatchStream stream =
        person
            .client()
            .watch(
                "user: '%s' with_boosts: true with_messages: true cursor: '%s'"
                    .formatted(person.name(), cursor));
    runUntil(() -> !stream.received().isEmpty());
    return stream;
  }

  /** Returns the texts of these posts, and of the messages that a person can list. */
  private List<String> queried(Person person, List<Post> posts) {
    List<String> messages = person.talks().isEmpty() ? List.of() : person.texts(talk);
    return Stream.concat(posts.stream().map(Post::getText), messages.stream()).toList();
  }

  /** Waits until a stream has reached the end of the timeline, and returns its texts. */
  private List<String> delivered(WatchStream stream) {
    long last = store.post("news", "");
    runUntil(() -> stream.posts().stream().anyMatch(post -> post.getIndex() == last));
    return stream.received().stream()
        .map(one -> one.getPost().getText() + one.getMessage().getText())
        .toList();
  }
}
