package parley.frontend.cost;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostCommands.React.Kind;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.StoredEmail;

/**
 * Fills a store with a month of a school's ordinary life, drawn at random. Unlike in a {@link
 * Population}, texts have usual lengths, and all kinds of activity are mixed.
 *
 * <p>Mia has read nothing. For each member she has about one notification, and for every tenth a
 * conversation and a followee.
 */
final class School {
  private static final List<String> WORDS =
      List.of(
          ("the and for with our tomorrow class trip homework please bring remember photos match"
                  + " concert teacher Monday café library thanks everyone great #school #sports")
              .split(" ", -1));
  private static final int POSTS_PER_MEMBER = 5;
  private static final int FOLLOWEES = 10;
  private static final int CLASS_SIZE = 30;

  private record Written(String author, long index) {}

  private final Random random = new Random(1);
  private final Map<String, String> values = new HashMap<>();
  private final FakeStore store;
  private final List<String> members;
  private final List<Written> posts = new ArrayList<>();
  private final List<Written> ofMia = new ArrayList<>();
  private final Set<String> reactions = new HashSet<>();

  private School(FakeStore store, int size) {
    this.store = store;
    members = IntStream.range(0, size).mapToObj(i -> "pupil" + i).toList();
  }

  /** Returns the tokens and indexes that rows refer to, by name. */
  static Map<String, String> fill(FakeStore store, int size) {
    School school = new School(store, size);
    school.addMembers();
    school.liveAMonth();
    return school.values;
  }

  private void addMembers() {
    Stream.of("mia", "head").forEach(name -> values.put(name + "Token", store.signUp(name)));
    store.setStanding("head", Standing.ADMINISTRATOR);
    for (String member : members) {
      Command.Profile profile = new Command.Profile(text(2), text(random.nextInt(12)));
      store.commit(new Command.CreateUser(member, profile, "hash", store.timeMs()));
      StoredEmail email =
          StoredEmail.newBuilder()
              .setAddress(member + "@example.org")
              .setAnnouncements(true)
              .build();
      store.commit(RecordKind.EMAIL.put(member, 0, email.toByteString(), Command.RecordWrite.NEW));
    }
    for (String member : members) {
      some(FOLLOWEES).filter(other -> !other.equals(member)).forEach(it -> follow(member, it));
    }
    some(members.size() / 10).forEach(member -> follow("mia", member));
  }

  private void liveAMonth() {
    List<String> classmates = members.subList(0, CLASS_SIZE);
    GroupRef ownClass = store.createGroup("class", "mia", classmates.toArray(String[]::new));
    int steps = members.size() * POSTS_PER_MEMBER;
    for (int step = 0; step < steps; step++) {
      store.setTime(store.timeMs() + Duration.ofDays(30).dividedBy(steps).toMillis());
      posts.add(write(any(members), step % 4 == 1 ? Optional.of(recent(posts)) : Optional.empty()));
      react(recent(posts), Kind.LIKE);
      if (step % 50 == 0) {
        ofMia.add(write("mia", Optional.empty()));
        store.commitIn(ownClass, Deed.NONE, post(any(classmates)));
        String partner = members.get(step / 50);
        follow(partner, "mia");
        values.put("talk", Long.toString(talkWith(partner)));
      } else if (step % POSTS_PER_MEMBER == 0) {
        notifyMia();
      }
    }
    values.put("post", Long.toString(ofMia.get(ofMia.size() - 3).index()));
  }

  private void notifyMia() {
    switch (random.nextInt(10)) {
      case 0, 1 -> write(any(members), Optional.of(recent(ofMia)));
      case 2 -> react(recent(ofMia), Kind.BOOST);
      default -> react(recent(ofMia), Kind.LIKE);
    }
  }

  private long talkWith(String partner) {
    long talk = message(partner, 0, "mia");
    message("mia", talk, partner);
    message(partner, talk, "mia");
    return talk;
  }

  private long message(String author, long talk, String to) {
    return store.commit(
        new Command.TalkMessage(
                author, talk, List.of(to), text(12), More.NONE, Command.PostKey.NONE)
            .at(store.timeMs()));
  }

  private void follow(String follower, String followee) {
    store.commit(new Command.Follow(follower, followee, store.timeMs()));
  }

  private void react(Written post, Kind kind) {
    String member = any(members);
    if (reactions.add(member + kind + post.index())) {
      store.react(member, kind, post.index());
    }
  }

  private Written write(String author, Optional<Written> parent) {
    Command.Post post = post(author);
    return new Written(
        author,
        store.commit(
            parent
                .map(it ->
                    post.with(new More(it.index(), it.author(), List.of(), ""))
                        .withParent(it.index()))
                .orElse(post)));
  }

  private Command.Post post(String author) {
    return new Command.Post(
        author, text(5 + random.nextInt(30)), 0, 0, false, Command.PostKey.NONE, store.timeMs());
  }

  private String text(int words) {
    return Stream.generate(() -> any(WORDS)).limit(words).collect(joining(" "));
  }

  private Stream<String> some(int count) {
    return Stream.generate(() -> any(members)).distinct().limit(count);
  }

  private Written recent(List<Written> all) {
    return any(all.subList(Math.max(0, all.size() - 5), all.size()));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
