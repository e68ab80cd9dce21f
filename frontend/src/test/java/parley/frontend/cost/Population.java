package parley.frontend.cost;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import parley.frontend.call.AccessToken;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Poll;
import parley.log.PostCommands.React.Kind;
import parley.log.RecordKind;
import parley.log.SheetCommands.SheetStep;
import parley.log.Standing;
import parley.proto.records.StoredEmail;
import parley.proto.store.Sheet;

/**
 * Fills a store with a few named members, and a crowd on which everything else depends. The header
 * of {@code requests.txt} introduces the members.
 */
final class Population {
  private static final List<String> MEMBERS =
      List.of("ann", "bob", "star", "admin", "troll", "locked", "collector", "leaver", "helpdesk");
  private static final int PLACES = 5_000;

  private final Map<String, String> values = new HashMap<>();
  private final FakeStore store;
  private final List<String> fans;

  /** For the lists that end at 1,000 entries. */
  private final List<String> someFans;

  private Population(FakeStore store, int size) {
    this.store = store;
    fans = IntStream.range(0, size).mapToObj(i -> "fan" + (10_000 + i)).toList();
    someFans = fans.subList(0, size * 2 / 5);
  }

  /** Returns the tokens, ids and indexes that rows refer to, by name. */
  static Map<String, String> fill(FakeStore store, int size) {
    Population population = new Population(store, size);
    population.addMembers();
    population.fans.forEach(population::addFan);
    population.addStandings();
    population.addRestore();
    population.addRelations();
    population.addGroups();
    population.addModeration();
    population.addPosts();
    return population.values;
  }

  private long name(String name, long value) {
    values.put(name, Long.toString(value));
    return value;
  }

  private void addMembers() {
    for (String member : MEMBERS) {
      values.put(member + "Token", store.signUp(member));
      name(member, MEMBERS.indexOf(member) + 1L);
    }
    store.setStanding("admin", Standing.ADMINISTRATOR);
    store.commit(new Command.SetLocked("locked", true));
    store.follow("ann", "star");
    store.follow("ann", "bob");
    store.follow("bob", "ann");
    store.follow("leaver", "ann");
    store.follow("troll", "star");
    post("star", "photo", withPicture());
    long quiet = name("quiet", post("bob", "needle #rare", More.NONE));
    reply("ann", quiet, "bob");
    store.react("ann", Kind.LIKE, quiet);
    name(
        "firstMention",
        post("bob", "hello @star @ann", new More(0, "", List.of("star", "ann"), "")));
    name("secondMention", post("bob", "again @star", new More(0, "", List.of("star"), "")));
  }

  /** The sign-out has finished, because its background work would end the callers' tokens. */
  private void addRestore() {
    long restore = store.commitDeed(new Command.NoteRestore(1, 0), 0);
    store.commitDeed(new Command.SignOutEverybody(restore, 0, true), 0);
  }

  private void addFan(String fan) {
    store.commit(
        new Command.CreateUser(
            fan, new Command.Profile("Happy " + fan, ""), "hash", store.timeMs()));
    ByteString token = AccessToken.draw(fan).digest();
    store.commit(
        new Command.AddToken(
            fan, new Command.Token(token, "", store.timeMs(), 2 * store.timeMs())));
    store.commit(
        new Command.SetPush(fan, token, ByteString.copyFromUtf8(fan), "", 0, store.timeMs()));
    StoredEmail email =
        StoredEmail.newBuilder().setAddress(fan + "@example.org").setAnnouncements(true).build();
    store.commit(RecordKind.EMAIL.put(fan, 0, email.toByteString(), Command.RecordWrite.NEW));
  }

  private void addStandings() {
    for (String fan : fans) {
      store.commit(
          new Command.CreateUser("out" + fan, Command.Profile.EMPTY, "hash", store.timeMs()));
      store.setStanding("out" + fan, Standing.SUSPENDED);
    }
    for (String fan : someFans) {
      store.commitDeed(new Command.SetStaff(fan, true), 0);
      store.createUsers("gone" + fan);
      store.commit(new Command.RemoveUser("gone" + fan));
    }
    store.setCommunity(false, CommunitySettings.Joiners.APPROVED);
    someFans.forEach(fan -> store.signUpWaiting("new" + fan));
    store.setCommunity(CommunitySettings.OPEN);
  }

  private void addRelations() {
    for (String fan : fans) {
      store.commit(new Command.Follow(fan, "star", store.timeMs()));
      store.follow("collector", fan);
      store.commit(new Command.Mute(fan, "troll", false));
      store.commit(new Command.Block(fan, "troll", false));
    }
    someFans.forEach(fan -> store.commit(new Command.RequestFollow(fan, "locked", store.timeMs())));
    fans.forEach(fan -> message(fan, 0, "helpdesk"));
    long talk = name("talk", message("bob", 0, "ann"));
    fans.forEach(fan -> message("bob", talk, "ann"));
  }

  private long message(String author, long talk, String to) {
    return store.commit(
        new Command.TalkMessage(author, talk, List.of(to), "hi", More.NONE, Command.PostKey.NONE)
            .at(store.timeMs()));
  }

  private void addGroups() {
    GroupRef club = store.createGroup("club", "star", "ann");
    name("club", club.id() + 1L);
    store.commitIn(club, Deed.NONE, newPost("star", "photo", withPicture()));
    long sheet = name("sheet", postSheet(club, "star"));
    long closed = name("closedSheet", postSheet(club, "star"));
    for (String fan : fans) {
      GroupRef own = store.createGroup("of" + fan, fan);
      if (someFans.contains(fan)) {
        postSheet(own, fan);
      }
      store.commitIn(club, Deed.NONE, new Command.SetMembership("star", fan, GroupRole.MEMBER));
      store.commitIn(club, Deed.NONE, newPost(fan, "inside #hot", More.NONE));
      answer(club, fan, sheet);
      answer(club, fan, closed);
    }
    store.commitIn(
        club,
        Deed.NONE,
        new SheetStep(
            "star",
            closed,
            SheetStep.Kind.CLOSE,
            0,
            store.index(),
            0,
            List.of(),
            List.of(fans.size()),
            fans.size(),
            "",
            0));
    store.commitIn(
        club,
        Deed.NONE,
        new SheetStep(
            "star", closed, SheetStep.Kind.RELEASE, 0, 0, 0, List.of(), List.of(), 0, "", 0));
    GroupRef queue = store.createGroup("queue", "locked");
    for (String fan : someFans) {
      store.commitIn(queue, Deed.NONE, new Command.SetMembership(fan, fan, GroupRole.REQUESTED));
    }
  }

  private long postSheet(GroupRef group, String author) {
    Sheet sheet = Sheet.newBuilder().setNamesShared(true).addPlaces(PLACES).addPlaces(0).build();
    Poll poll = new Poll(List.of("yes", "no"), false, false, tomorrowMs(), Optional.of(sheet));
    return store.commitIn(group, Deed.NONE, newPost(author, "coming?", More.NONE.withPoll(poll)));
  }

  private void answer(GroupRef group, String fan, long sheet) {
    store.commitIn(
        group,
        Deed.NONE,
        new Command.Answer(
            fan,
            "star",
            sheet,
            List.of(0),
            List.of(PLACES),
            tomorrowMs(),
            0,
            0,
            store.index(),
            store.timeMs()));
  }

  private long tomorrowMs() {
    return store.timeMs() + Duration.ofDays(1).toMillis();
  }

  private void addModeration() {
    for (String fan : fans) {
      store.commit(
          new Command.Report(
              fan, "troll", List.of(), "rude", ByteString.EMPTY, List.of("admin"), store.timeMs()));
      ByteString link = AccessToken.draw(fan).digest();
      store.commitDeed(new Command.AddLinks(List.of(link), "", 1, 0, store.identity()), 0);
    }
  }

  /** Likes come last, so that they bury the star's other notifications. */
  private void addPosts() {
    fans.forEach(fan -> store.react("ann", Kind.BOOKMARK, post("star", "news", More.NONE)));
    Poll poll = new Poll(List.of("yes", "no"), false, false, tomorrowMs());
    long viral = name("viral", post("star", "viral #hot", More.NONE.withPoll(poll)));
    fans.forEach(fan -> name("lastReply", reply(fan, viral, "star")));
    More quote = More.NONE.withQuoteOf(viral, "star");
    fans.forEach(fan -> name("lastQuote", post(fan, "agreed", quote)));
    fans.forEach(fan -> store.react("ann", Kind.LIKE, post(fan, "common #hot", More.NONE)));
    for (String fan : fans) {
      store.commit(
          new Command.Vote(
              fan, "star", viral, List.of(0), poll.endsMs(), store.index(), store.timeMs()));
      store.react(fan, Kind.BOOST, viral);
    }
    fans.forEach(fan -> name("lastLike", store.react(fan, Kind.LIKE, viral)));
  }

  private More withPicture() {
    long upload = store.addPicture("star", "");
    return More.NONE.withPictures(
        List.of(((Command.AddPicture) store.command(upload)).picture().withUpload(upload)));
  }

  private long reply(String author, long parent, String parentAuthor) {
    More more = new More(parent, parentAuthor, List.of(), "");
    return store.commit(newPost(author, "indeed", more).withParent(parent));
  }

  private long post(String author, String text, More more) {
    return store.commit(newPost(author, text, more));
  }

  private Command.Post newPost(String author, String text, More more) {
    return new Command.Post(author, text, 0, 0, false, Command.PostKey.NONE, store.timeMs())
        .with(more);
  }
}
