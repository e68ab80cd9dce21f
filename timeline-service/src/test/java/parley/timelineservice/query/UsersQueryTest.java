package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.SearchQuery;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/** Lists of users in a community that is larger than any one request reads. */
class UsersQueryTest {

  private final MemoryTimeline timeline = new MemoryTimeline();
  private final TimelineQueries queries = new TimelineQueries(1, timeline.reads());

  private void create(int users) {
    timeline.commit(
        IntStream.range(0, users)
            .mapToObj(id -> new Command.CreateUser("u" + id))
            .toArray(Command[]::new));
  }

  private static UsersRequest.Builder request(int limit) {
    return UsersRequest.newBuilder().setLimit(limit);
  }

  private List<String> onlyPage(UsersRequest.Builder request) {
    UsersReply reply = queries.users(request.build());
    assertThat(reply.getMore()).isFalse();
    return reply.getNamesList();
  }

  private List<String> allPages(UsersRequest.Builder request) {
    List<String> names = new ArrayList<>();
    UsersReply reply;
    do {
      reply = queries.users(request.build());
      names.addAll(reply.getNamesList());
      request.setFrom(reply.getNext());
    } while (reply.getMore());
    return names;
  }

  @Test
  void theFirstPageFindsAFewAmongMany() {
    int users = UsersQuery.REJECTED_MAX + 2_000;
    create(users);
    String last = "u" + (users - 1);
    timeline.commit(
        new Command.Follow(last, "u0"),
        new Command.SetProfile(last, new Command.Profile("José 田中 太郎", "")));

    assertThat(onlyPage(request(1).setFollowee("u0"))).containsExactly(last);
    for (String query : List.of("jose", "J", "se", "田", "田中太郎", "太郎 @JOSÉ", last)) {
      assertThat(onlyPage(request(9).setContaining(query))).as(query).containsExactly(last);
    }
    assertThat(onlyPage(request(1).setContaining("nobody"))).isEmpty();
    assertThat(onlyPage(request(1).setStaff(true))).isEmpty();
  }

  @Test
  void thePositionOfTheNextPageRevealsNoHiddenMatch() {
    create(4);
    Command.Profile name = new Command.Profile("Secret", "");
    timeline.commit(
        new Command.SetProfile("u0", name),
        new Command.SetProfile("u1", name),
        new Command.Block("u1", "u0", false));
    UsersRequest.Builder guess = request(1).setCaller("u0").setContaining("secret");

    assertThat(onlyPage(guess)).containsExactly("u0");

    timeline.commit(new Command.SetProfile("u3", name));
    assertThat(queries.users(guess.build()).getNext()).isEqualTo(3);
  }

  @Test
  void aSearchWithoutTermsEndsEarlyAndContinues() {
    create(UsersQuery.REJECTED_MAX + 1);
    String last = "u" + UsersQuery.REJECTED_MAX;
    timeline.commit(new Command.SetProfile(last, new Command.Profile("a\u0640b", "")));
    UsersRequest.Builder tatweel = request(1).setContaining("\u0640");

    assertThat(queries.users(tatweel.build()).getNamesList()).isEmpty();
    assertThat(allPages(tatweel)).containsExactly(last);
  }

  @Test
  void theIndexFindsWhatAScanFindsAfterAnyRenaming() {
    Random random = new Random(1);
    String[] displayNames = new String[150];
    create(displayNames.length);
    for (int i = 0; i < 3 * displayNames.length; i++) {
      int user = i % displayNames.length;
      displayNames[user] = text(random, random.nextInt(12));
      timeline.commit(
          new Command.SetProfile("u" + user, new Command.Profile(displayNames[user], "")));
    }
    for (int i = 0; i < 500; i++) {
      String query = text(random, 1 + random.nextInt(4));
      Predicate<String> matches = SearchQuery.forNames(query);
      assertThat(allPages(request(40).setContaining(query)))
          .as(query)
          .isEqualTo(
              IntStream.range(0, displayNames.length)
                  .filter(id -> matches.test("u" + id) || matches.test(displayNames[id]))
                  .mapToObj(id -> "u" + id)
                  .toList());
    }
  }

  private static String text(Random random, int length) {
    int[] letters = "uÜ1sß \"・田中😀".codePoints().toArray();
    return random
        .ints(length, 0, letters.length)
        .mapToObj(i -> Character.toString(letters[i]))
        .collect(Collectors.joining());
  }

  @Test
  void theDirectoryListsEverybodyOnce() {
    int users = DirectoryQuery.RANKED_MAX + 500;
    create(users);
    timeline.commit(post("u2400"), post("u7"), post("u9"), new Command.RemoveUser("u9"));
    IntStream.range(0, 150).forEach(i -> timeline.commit(post("u3")));
    UsersRequest.Directory.Builder order = UsersRequest.Directory.newBuilder();

    assertThat(allPages(request(333).setDirectory(order)))
        .startsWith("u2499", "u2498")
        .endsWith("u0")
        .hasSize(users - 1)
        .doesNotHaveDuplicates();
    assertThat(allPages(request(333).setDirectory(order.setByActivity(true))))
        .startsWith("u3", "u7", "u2400", "u2499")
        .endsWith("u0")
        .hasSize(users - 1)
        .doesNotHaveDuplicates();
  }

  @Test
  void aSmallDirectoryRanksAuthorsAlikeWhetherTheNewestPostsFillThePageOrNot() {
    IntStream.range(0, 6).forEach(i -> timeline.commit(new Command.CreateUser("u" + i)));
    Stream.of("u4", "u1").forEach(author -> timeline.commit(post(author)));
    IntStream.range(0, 150).forEach(i -> timeline.commit(post("u" + (2 + i % 2))));
    var order = UsersRequest.Directory.newBuilder().setByActivity(true);

    for (int size = 1; size <= 6; size++) {
      assertThat(allPages(request(size).setDirectory(order)))
          .containsExactly("u3", "u2", "u1", "u4", "u5", "u0");
    }
  }

  private static Command post(String author) {
    return new Command.Post(author, "text", 1, 0, true);
  }
}
