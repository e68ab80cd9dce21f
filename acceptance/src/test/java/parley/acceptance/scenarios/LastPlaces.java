package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;
import parley.proto.v1.AnswerSheetRequest;
import parley.proto.v1.CreateGroupRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.CreateSeriesRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.GetPollRequest;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListSheetAnswersRequest;
import parley.proto.v1.ListSheetAnswersResponse;
import parley.proto.v1.ParleyGrpc.ParleyBlockingStub;
import parley.proto.v1.Poll;
import parley.proto.v1.SeriesDate;
import parley.proto.v1.Sheet;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.UpdateSheetRequest;

/**
 * No place on a sign-up sheet is lost, given twice, or both given and withdrawn, nobody passes
 * another on a waiting list, and each date of a series is posted once, although the primary is
 * killed.
 */
interface LastPlaces extends Scenario {
  int RACERS = 200;
  int PLACES = 20;
  int DUELS = 3;
  int WAITERS = 30;

  @Test
  default void exactlyTheAcknowledgedMembersHoldThePlaces() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(RACERS + WAITERS + 2 * DUELS);
    try (PlainParley one = new PlainParley(hosts().frontend(1));
        PlainParley two = new PlainParley(hosts().frontend(2));
        PlainParley three = new PlainParley(hosts().frontend(3))) {
      List<PlainParley> all = List.of(one, two, three);
      List<Racer> racers =
          IntStream.range(0, RACERS)
              .parallel()
              .mapToObj(i -> Racer.signUp("racer" + i, all.get(i % all.size())))
              .toList();
      Racer author = racers.get(0);
      Race race = new Race(author.postSheet(PLACES));
      List<Racer> waiters = racers.subList(RACERS - WAITERS, RACERS);
      Queue queue = new Queue(waiters.get(0).postSheet(PLACES / 2));
      List<Duel> duels =
          IntStream.rangeClosed(1, DUELS)
              .mapToObj(i -> Duel.prepare(racers.get(i), racers.get(i + 1)))
              .toList();
      ServiceProcess primary =
          hosts().running(ProcessKind.TIMELINE_SERVICE, hosts().awaitPrimary());

      List<Future<Optional<String>>> results =
          racers.stream().map(racer -> threads.submit(() -> race.run(racer))).toList();
      PATIENCE.await("places change hands", () -> race.grants.get() > PLACES);
      List<Future<Boolean>> lowered =
          duels.stream().map(duel -> threads.submit(() -> duel.run(race, threads))).toList();
      List<Future<Long>> tickets =
          waiters.stream().map(racer -> threads.submit(() -> queue.run(racer, race))).toList();
      PATIENCE.await("members wait and leave", () -> queue.leaves.get() > WAITERS);
      Season season = Season.begin(racers.get(DUELS + 2));
      hosts().kill(primary);
      race.isLastLap = true;

      List<String> acknowledged = new ArrayList<>();
      for (Future<Optional<String>> result : results) {
        result.get().ifPresent(acknowledged::add);
      }
      assertThat(acknowledged).hasSize(PLACES);
      List<Integer> places = new ArrayList<>();
      for (Future<Boolean> result : lowered) {
        places.add(result.get() ? 1 : 2);
      }
      Map<Long, Racer> inOrder = new TreeMap<>();
      for (int i = 0; i < WAITERS; i++) {
        inOrder.put(tickets.get(i).get(), waiters.get(i));
      }
      PATIENCE.await("all hosts serve", hosts()::serving);
      PATIENCE.await("all due dates are posted", () -> season.posted().size() >= Season.DUE);
      hosts().awaitLevel();
      assertThat(season.posted()).hasSize(Season.DUE).doesNotHaveDuplicates();
      var names =
          ListSheetAnswersRequest.newBuilder()
              .setUser(author.name())
              .setIndex(race.sheet)
              .setPageSize(RACERS)
              .build();
      for (PlainParley host : all) {
        assertThat(inOrder.values())
            .as("the positions in the order of the acknowledged answers; 0 has a place")
            .map(racer -> queue.position(racer, host))
            .isEqualTo(
                IntStream.rangeClosed(1, WAITERS)
                    .mapToObj(rank -> Math.max(0, rank - PLACES / 2))
                    .toList());
        assertThat(host.call(author.token()).listSheetAnswers(names).getAnswersList())
            .map(ListSheetAnswersResponse.Answer::getUser)
            .containsExactlyInAnyOrderElementsOf(acknowledged);
        assertThat(duels)
            .map(duel -> duel.optionAt(host))
            .allSatisfy(option -> assertThat(option.getVoteCount()).isEqualTo(option.getPlaces()))
            .map(Poll.Option::getPlaces)
            .isEqualTo(places);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * All places would be gone before a kill could land. So only the first ten winners keep theirs.
   * Until the kill, the others give theirs back, and everybody tries again.
   */
  final class Race {
    private final long sheet;
    private final AtomicInteger grants = new AtomicInteger();
    private volatile boolean isLastLap;

    private Race(long sheet) {
      this.sheet = sheet;
    }

    /** Returns the racer's name if the last response has granted a place. */
    private Optional<String> run(Racer racer) {
      var empty = AnswerSheetRequest.newBuilder().setUser(racer.name()).setIndex(sheet).build();
      while (true) {
        Optional<Poll> won = racer.tryAnswer(empty.toBuilder().addChoices(0).build());
        if (won.isPresent()) {
          assertThat(won.get().getOptions(0).getVoteCount()).isBetween(1, PLACES);
          if (grants.incrementAndGet() <= PLACES / 2 || isLastLap) {
            return Optional.of(racer.name());
          }
          racer
              .call()
              .answerSheet(
                  empty.toBuilder().setReplaces(won.get().getSheet().getOwnAnswer()).build());
        } else if (isLastLap) {
          return Optional.empty();
        }
      }
    }
  }

  /** Series whose first four dates are all due at once, so that the kill meets their posting. */
  record Season(Racer coach) {
    private static final int SERIES = 10;
    private static final int DUE = 4 * SERIES;

    private static Season begin(Racer coach) {
      Season season = new Season(coach);
      season
          .call()
          .createGroup(
              CreateGroupRequest.newBuilder().setUser(coach.name()).setGroup("season").build());
      var request =
          CreateSeriesRequest.newBuilder()
              .setGroup("season")
              .setEveryWeeks(1)
              .setDaysAhead(28)
              .setLastDay(LocalDate.now(ZoneOffset.UTC).plusWeeks(20).toString());
      var sheet =
          request
              .getPostBuilder()
              .setAuthor(coach.name())
              .setText("Training")
              .getPollBuilder()
              .addOptions("Yes")
              .getSheetBuilder();
      sheet
          .setNames(Sheet.Names.AUTHOR)
          .getEventBuilder()
          .setTimeZone("Europe/Berlin")
          .getStartTimeBuilder()
          .setSeconds(Instant.now().plus(3, ChronoUnit.DAYS).getEpochSecond());
      IntStream.range(0, SERIES)
          .mapToObj(i ->
              request.setPost(request.getPost().toBuilder().setRequestId("series" + i)).build())
          .toList()
          .parallelStream()
          .forEach(one -> season.call().createSeries(one));
      return season;
    }

    private List<SeriesDate> posted() {
      var posts = ListGroupPostsRequest.newBuilder().setGroup("season").setPageSize(100).build();
      return call().listGroupPosts(posts).getPostsList().stream()
          .map(post -> post.getPoll().getSheet().getSeries())
          .toList();
    }

    private ParleyBlockingStub call() {
      Metadata headers = new Metadata();
      headers.put(Metadata.Key.of("parley-features", Metadata.ASCII_STRING_MARSHALLER), "groups");
      return coach.call().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }
  }

  /** Until the kill, members join a full option's waiting list, leave it, and join again. */
  final class Queue {
    private final long sheet;
    private final AtomicInteger leaves = new AtomicInteger();

    private Queue(long sheet) {
      this.sheet = sheet;
    }

    /** Returns the index of the racer's last answer. */
    private long run(Racer racer, Race race) {
      var empty = AnswerSheetRequest.newBuilder().setUser(racer.name()).setIndex(sheet).build();
      var waiting = AnswerSheetRequest.Person.newBuilder().addChoices(0).setMayWait(true);
      while (true) {
        Poll poll = racer.call().answerSheet(empty.toBuilder().addPeople(waiting).build());
        assertThat(poll.getOptions(0).getVoteCount()).isBetween(1, PLACES / 2);
        if (race.isLastLap) {
          return poll.getSheet().getOwnAnswer();
        }
        racer
            .call()
            .answerSheet(empty.toBuilder().setReplaces(poll.getSheet().getOwnAnswer()).build());
        leaves.incrementAndGet();
      }
    }

    private int position(Racer racer, PlainParley host) {
      Sheet.Person own =
          host.call(racer.token())
              .getPoll(GetPollRequest.newBuilder().setIndex(sheet).setViewer(racer.name()).build())
              .getSheet()
              .getOwnPeople(0);
      return own.getWaitingCount() == 0 ? 0 : own.getWaiting(0).getPosition();
    }
  }

  /**
   * An author holds one of two places. She drops the other, while a member at another host takes
   * it.
   */
  record Duel(Racer author, Racer member, long sheet) {
    private static Duel prepare(Racer author, Racer member) {
      Duel duel = new Duel(author, member, author.postSheet(2));
      author.call().answerSheet(duel.answer(author).addChoices(0).build());
      return duel;
    }

    /**
     * Repeats until the kill, so that it hits a round. Returns whether the author won the last one.
     */
    private boolean run(Race race, ExecutorService threads) throws Exception {
      while (true) {
        Future<Optional<Poll>> taking =
            threads.submit(() -> member.tryAnswer(answer(member).addChoices(0).build()));
        boolean isLowered = trySetPlaces(1);
        Optional<Poll> taken = taking.get();
        assertThat(taken.isPresent()).as("exactly one of them wins").isNotEqualTo(isLowered);
        if (race.isLastLap) {
          return isLowered;
        }
        if (taken.isPresent()) {
          member
              .call()
              .answerSheet(
                  answer(member).setReplaces(taken.get().getSheet().getOwnAnswer()).build());
        } else {
          assertThat(trySetPlaces(2)).isTrue();
        }
      }
    }

    private AnswerSheetRequest.Builder answer(Racer racer) {
      return AnswerSheetRequest.newBuilder().setUser(racer.name()).setIndex(sheet);
    }

    private boolean trySetPlaces(int places) {
      var request = UpdateSheetRequest.newBuilder().setUser(author.name()).setIndex(sheet);
      request.addOptionsBuilder().setPlaces(places);
      try {
        author.call().updateSheet(request.build());
        return true;
      } catch (StatusRuntimeException e) {
        assertThat(e).hasMessageContaining("are taken");
        return false;
      }
    }

    private Poll.Option optionAt(PlainParley host) {
      return host.call(author.token())
          .getPoll(GetPollRequest.newBuilder().setIndex(sheet).build())
          .getOptions(0);
    }
  }

  /** A member who stays at one host, and whose client never retries. */
  record Racer(String name, String token, PlainParley host) {
    private static Racer signUp(String name, PlainParley host) {
      String password = "violet kettle march";
      host.call()
          .createUser(CreateUserRequest.newBuilder().setName(name).setPassword(password).build());
      var signIn = SignInRequest.newBuilder().setName(name).setPassword(password).build();
      return new Racer(name, host.call().signIn(signIn).getToken(), host);
    }

    private ParleyBlockingStub call() {
      return host.call(token);
    }

    private long postSheet(int places) {
      var post =
          CreatePostRequest.newBuilder()
              .setAuthor(name)
              .setText("Who takes the bus?")
              .setRequestId("bus");
      post.getPollBuilder()
          .addOptions("Yes")
          .addOptions("No")
          .setDurationSeconds(30 * 86_400)
          .getSheetBuilder()
          .setNames(Sheet.Names.AUTHOR)
          .addPlaces(places)
          .addPlaces(0);
      return call().createPost(post.build()).getIndex();
    }

    /** Returns nothing if the option is full. Any other error fails the test. */
    private Optional<Poll> tryAnswer(AnswerSheetRequest request) {
      try {
        return Optional.of(call().answerSheet(request));
      } catch (StatusRuntimeException e) {
        assertThat(e).hasMessageContaining("no free place");
        return Optional.empty();
      }
    }
  }
}
