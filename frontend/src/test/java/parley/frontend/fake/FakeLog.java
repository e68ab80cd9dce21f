package parley.frontend.fake;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.PostingKeys;
import parley.log.PostingKind;
import parley.proto.store.AccountReply;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;
import parley.proto.store.IndexedEntry;
import parley.proto.store.IndexedPost;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.Postings;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesReply;
import parley.proto.store.ProfilesRequest;
import parley.proto.store.UsersReply;
import parley.proto.store.UsersRequest;

/** The timeline of one honest replica that never fails: commands by the documented rules. */
final class FakeLog {
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Long, List<Outcome>> outcomes = new HashMap<>();
  private final Map<Integer, Long> producers = new HashMap<>();
  private final Map<List<Object>, Long> writers = new HashMap<>();

  /** All users by their ids, also removed ones. */
  private final List<User> users = new ArrayList<>();

  private final Map<String, User> usersByName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Set<Long> removed = new HashSet<>();
  private final Set<Long> reactions = new HashSet<>();
  private final Map<Long, List<Long>> postings = new HashMap<>();
  boolean countsPosts = true;

  private static final class User {
    final int id;
    final String name;
    final Map<ByteString, Command.Token> tokens = new LinkedHashMap<>();

    /** With the index of each follow. */
    final Map<User, Long> followees = new LinkedHashMap<>();

    /** With the end of each mute; 0 for never. */
    final Map<User, Long> muted = new HashMap<>();

    Command.Profile profile;
    String password;
    Command.MarkRead read;
    boolean isRemoved;

    User(int id, Command.CreateUser create) {
      this.id = id;
      this.name = create.name();
      this.profile = create.profile();
      this.password = create.password();
      this.read = new Command.MarkRead(name, 0);
    }

    boolean isCalled(String part) {
      return Stream.of(name, profile.displayName())
          .anyMatch(own -> own.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT)));
    }
  }

  /** The host's current producer after the attempt (R11). */
  long register(long producer, int host, long replaces) {
    long current = producers.getOrDefault(host, 0L);
    boolean isFenced = outcomes.containsKey(producer) && current != producer;
    if (current == replaces && !isFenced) {
      producers.put(host, producer);
      outcomes.putIfAbsent(producer, new ArrayList<>());
    }
    return producers.getOrDefault(host, 0L);
  }

  boolean isKnown(long producer) {
    return producers.containsValue(producer);
  }

  long last(long producer) {
    return outcomes.get(producer).size();
  }

  /** Exactly once, in order: a duplicate has its first outcome (R12). */
  Outcome apply(Entry entry) {
    List<Outcome> done = outcomes.get(entry.producerId());
    if (entry.sequence() <= done.size()) {
      return done.get((int) entry.sequence() - 1);
    }
    if (entry.sequence() != done.size() + 1) {
      throw new AssertionError("void: " + entry.sequence() + " after " + done.size());
    }
    Outcome outcome = execute(entry.command(), entry.authenticated());
    done.add(outcome);
    if (outcome == Outcome.DONE) {
      entries.add(entry);
      for (long key : PostingKeys.of(entry.command(), this::id)) {
        postings.computeIfAbsent(key, k -> new ArrayList<>()).add(index());
      }
    }
    return outcome;
  }

  private Outcome execute(Command command, boolean isAuthenticated) {
    if (command instanceof Command.CreateUser create) {
      return create(create);
    }
    User user = user(command.users().get(0));
    User other = user(Iterables.getLast(command.users()));
    if (user == null) {
      boolean isRemoved = command instanceof Command.RemoveUser remove && id(remove.name()) >= 0;
      return isRemoved ? Outcome.USER_REMOVED : Outcome.INVALID_USER;
    }
    if (!isAuthenticated && !user.password.isEmpty()) {
      return Outcome.NOT_PROVEN;
    }
    if (command instanceof Command.Post post) {
      return post(post);
    }
    if (command instanceof Command.React react) {
      return other == null ? Outcome.INVALID_USER : react(react);
    }
    if (command.users().size() == 2 && (other == null || other == user)) {
      return Outcome.INVALID_USER;
    }
    if (command instanceof Command.Follow) {
      boolean isNew = user.followees.putIfAbsent(other, index() + 1) == null;
      return isNew ? Outcome.DONE : Outcome.ALREADY_FOLLOWING;
    }
    if (command instanceof Command.Unfollow) {
      return user.followees.remove(other) == null ? Outcome.NOT_FOLLOWING : Outcome.DONE;
    }
    if (command instanceof Command.Mute mute) {
      if (mute.off()) {
        return user.muted.remove(other) == null ? Outcome.NOT_FOLLOWING : Outcome.DONE;
      }
      Long before = user.muted.put(other, mute.untilMs());
      boolean isNew = before == null || before != mute.untilMs();
      return isNew ? Outcome.DONE : Outcome.ALREADY_FOLLOWING;
    }
    if (command instanceof Command.RemovePost remove) {
      return removed.add(remove.index()) ? Outcome.DONE : Outcome.NO_SUCH_POST;
    }
    if (command instanceof Command.RemovePicture remove) {
      return removed.add(remove.index()) ? Outcome.DONE : Outcome.NO_SUCH_POST;
    }
    if (command instanceof Command.AddPicture add) {
      return add.again() == 0 || isThere(add.again()) ? Outcome.DONE : Outcome.NO_SUCH_POST;
    }
    return change(user, command);
  }

  private Outcome create(Command.CreateUser create) {
    User same = usersByName.get(create.name());
    if (same != null && !same.name.equals(create.name())) {
      return Outcome.NAME_TOO_SIMILAR;
    }
    if (same != null) {
      return same.isRemoved ? Outcome.USER_REMOVED : Outcome.USER_EXISTS;
    }
    users.add(new User(users.size(), create));
    usersByName.put(create.name(), Iterables.getLast(users));
    return Outcome.DONE;
  }

  private Outcome post(Command.Post post) {
    if (post.key().writer() == 0) {
      return Outcome.DONE;
    }
    List<Object> writer = List.of(post.author(), post.key().writer());
    long last = writers.getOrDefault(writer, 0L);
    if (post.key().sequence() == last + 1) {
      writers.put(writer, last + 1);
      return Outcome.DONE;
    }
    return post.key().sequence() >= 1 && post.key().sequence() <= last
        ? Outcome.ALREADY_POSTED
        : Outcome.OUT_OF_SEQUENCE;
  }

  private Outcome react(Command.React react) {
    if (react.isEnd()) {
      boolean ends = isThere(react.ends()) && removed.add(react.ends());
      return ends ? Outcome.DONE : Outcome.NO_SUCH_POST;
    }
    if (!isThere(react.index())) {
      return Outcome.NO_SUCH_POST;
    }
    return reactions.add(react.writer()) ? Outcome.DONE : Outcome.ALREADY_POSTED;
  }

  /** Changes a user's account. */
  private Outcome change(User user, Command command) {
    if (command instanceof Command.SetProfile set) {
      user.profile = set.profile();
    } else if (command instanceof Command.SetPassword set) {
      user.password = set.password();
      user.tokens.clear();
    } else if (command instanceof Command.AddToken add) {
      user.tokens.put(add.token().digest(), add.token());
    } else if (command instanceof Command.RemoveToken remove) {
      boolean hadOne = user.tokens.values().removeIf(remove::includes);
      return hadOne || remove.isForAll() ? Outcome.DONE : Outcome.NO_SUCH_TOKEN;
    } else if (command instanceof Command.MarkRead read) {
      user.read =
          new Command.MarkRead(
              user.name,
              Math.max(user.read.index(), read.index()),
              Math.max(user.read.notificationsIndex(), read.notificationsIndex()),
              Math.max(user.read.clearedIndex(), read.clearedIndex()));
    } else if (command instanceof Command.RemoveUser) {
      user.isRemoved = true;
      users.forEach(each -> each.followees.remove(user));
    } else {
      throw new AssertionError("no frontend sends " + command);
    }
    return Outcome.DONE;
  }

  /** As if so many others had posted since that no writer is remembered. */
  void forgetWriters() {
    writers.clear();
  }

  long index() {
    return entries.size();
  }

  /** The entries from one index to another, both included. */
  List<Entry> entries(long first, long last) {
    return entries.subList((int) first - 1, (int) last);
  }

  Command command(long index) {
    return entries.get((int) index - 1).command();
  }

  /** The id of a name that a user has or had; -1 for any other name. */
  int id(String name) {
    User user = usersByName.get(name);
    return user == null || !user.name.equals(name) ? -1 : user.id;
  }

  /** The user with this name; null if there is none, or none any more. */
  private User user(String name) {
    int id = id(name);
    return id < 0 || users.get(id).isRemoved ? null : users.get(id);
  }

  boolean exists(String name) {
    return user(name) != null;
  }

  private boolean follows(String one, User other) {
    return exists(one) && user(one).followees.containsKey(other);
  }

  private boolean mutes(String one, String other, long nowMs) {
    long until = exists(one) ? user(one).muted.getOrDefault(user(other), -1L) : -1;
    return until == 0 || nowMs < until;
  }

  private Stream<User> usersWho(Predicate<User> test) {
    return users.stream().filter(user -> !user.isRemoved).filter(test);
  }

  AccountReply account(String name) {
    User user = user(name);
    if (user == null) {
      return AccountReply.newBuilder().setUnknownUser(true).build();
    }
    AccountReply.Builder reply =
        AccountReply.newBuilder()
            .setUser(user.id)
            .setPassword(user.password)
            .setReadIndex(user.read.index())
            .setNotificationsIndex(user.read.notificationsIndex())
            .setClearedIndex(user.read.clearedIndex());
    for (Command.Token token : user.tokens.values()) {
      reply
          .addTokensBuilder()
          .setDigest(token.digest())
          .setDevice(token.device())
          .setCreatedMs(token.createdMs())
          .setExpiresMs(token.expiresMs());
    }
    return reply.build();
  }

  ProfilesReply profiles(ProfilesRequest request) {
    Stream<User> named =
        request.getNamesList().stream()
            .flatMap(name -> Stream.ofNullable(usersByName.get(name)))
            .filter(user -> request.getAnyCase() || request.getNamesList().contains(user.name));
    Stream<User> numbered =
        request.getIdsList().stream().filter(id -> id < users.size()).map(users::get);
    ProfilesReply.Builder reply = ProfilesReply.newBuilder();
    Stream.concat(named, numbered)
        .filter(user -> !user.isRemoved)
        .forEach(user -> reply.addProfiles(profile(user, request.getViewer(), request.getNowMs())));
    return reply.build();
  }

  private Profile profile(User user, String viewer, long nowMs) {
    Profile.Builder profile =
        Profile.newBuilder()
            .setId(user.id)
            .setName(user.name)
            .setDisplayName(user.profile.displayName())
            .setAbout(user.profile.about())
            .setHasPassword(!user.password.isEmpty())
            .setFollowers((int) usersWho(each -> each.followees.containsKey(user)).count())
            .setFollowees(user.followees.size())
            .setFollowedByViewer(follows(viewer, user))
            .setFollowsViewer(exists(viewer) && follows(user.name, user(viewer)))
            .setMutedByViewer(mutes(viewer, user.name, nowMs));
    if (profile.getMutedByViewer()) {
      profile.setMutedUntilMs(user(viewer).muted.get(user));
    }
    if (!user.profile.picture().isNone()) {
      profile.setPicture(user.profile.picture().message());
    }
    if (countsPosts) {
      List<Long> posts = postings.getOrDefault(PostingKind.POSTS.key(user.id), List.of());
      profile.setPosts((int) posts.stream().filter(post -> !removed.contains(post)).count());
    }
    return profile.build();
  }

  UsersReply users(UsersRequest request) {
    User followee = user(request.getFollowee());
    if (!request.getFollowee().isEmpty() && followee == null) {
      return UsersReply.newBuilder().setUnknownUser(true).build();
    }
    UsersReply.Builder reply = UsersReply.newBuilder();
    for (User user : Iterables.skip(users, request.getFrom())) {
      if (reply.getNamesCount() == request.getLimit()) {
        return reply.setNext(user.id).setMore(true).build();
      }
      if (!user.isRemoved
          && (followee == null || user.followees.containsKey(followee))
          && (request.getMutedBy().isEmpty()
              || mutes(request.getMutedBy(), user.name, request.getNowMs()))
          && (request.getContaining().isEmpty() || user.isCalled(request.getContaining()))) {
        reply.addNames(user.name);
        if (request.getWithProfiles()) {
          reply.addProfiles(profile(user, request.getViewer(), request.getNowMs()));
        }
      }
    }
    return reply.setNext(users.size()).build();
  }

  FolloweesReply followees(FolloweesRequest request) {
    FolloweesReply.Builder reply = FolloweesReply.newBuilder().setIndex(index());
    User user = user(request.getUser());
    if (user == null) {
      return reply.setUnknownUser(true).build();
    }
    reply.setUser(user.id);
    user.muted.forEach((muted, until) -> reply.addMuted(muted.id).addMutedUntilMs(until));
    for (Map.Entry<User, Long> follow : user.followees.entrySet()) {
      if (follow.getValue() > request.getBehindIndex()) {
        if (reply.getIdsCount() == request.getLimit()) {
          return reply.setMore(true).build();
        }
        reply.addIds(follow.getKey().id).addSince(follow.getValue());
        if (request.getWithNames()) {
          reply.addNames(follow.getKey().name);
        }
      }
    }
    return reply.build();
  }

  /** Whose posts are wanted, and behind which index. */
  Map<String, Long> authors(HistoryRequest request) {
    Map<String, Long> authors = new HashMap<>();
    if (request.hasAuthor()) {
      authors.put(request.getAuthor(), 0L);
    } else if (request.hasReader()) {
      long newest = request.getFollowedByIndex() == 0 ? index() : request.getFollowedByIndex();
      user(request.getReader())
          .followees
          .forEach(
              (followee, since) -> {
                if (since <= newest) {
                  authors.put(followee.name, request.getSinceFollow() ? since : 0);
                }
              });
      if (request.getWithOwn()) {
        authors.put(request.getReader(), 0L);
      }
    } else {
      usersWho(any -> true).forEach(user -> authors.put(user.name, 0L));
    }
    return authors;
  }

  /**
   * Oldest first.
   *
   * @param lookedAtMax after so many entries the reply says where to go on
   */
  HistoryReply.Builder history(HistoryRequest request, int lookedAtMax) {
    Map<String, Long> since = authors(request);
    Deque<IndexedPost> found = new ArrayDeque<>();
    int step = request.getOldest() ? 1 : -1;
    long index = request.getOldest() ? request.getBehindIndex() + 1 : request.getUpToIndex();
    int lookedAt = 0;
    while (index > request.getBehindIndex()
        && index <= request.getUpToIndex()
        && found.size() < request.getLimit()) {
      if (lookedAt++ == lookedAtMax) {
        return HistoryReply.newBuilder()
            .addAllPosts(found)
            .setGoOnAt(request.getOldest() ? index - 1 : index);
      }
      IndexedPost indexed = wanted(index, request, since);
      if (indexed != null && request.getOldest()) {
        found.addLast(indexed);
      } else if (indexed != null) {
        found.addFirst(indexed);
      }
      index += step;
    }
    return HistoryReply.newBuilder().addAllPosts(found);
  }

  /** The post, or the boosted post, that the request wants to have of this index; or null. */
  private IndexedPost wanted(long index, HistoryRequest request, Map<String, Long> since) {
    Command command = command(index);
    if (!(command instanceof Command.Post) && !(command instanceof Command.React)) {
      return null;
    }
    String user = command.users().get(0);
    if (index <= since.getOrDefault(user, Long.MAX_VALUE) || !isThere(index)) {
      return null;
    }
    IndexedPost.Builder indexed = IndexedPost.newBuilder().setIndex(index);
    if (command instanceof Command.React boost
        && request.getWithBoosts()
        && boost.kind() == Command.React.Kind.BOOST
        && !boost.isEnd()
        && isThere(boost.index())) {
      indexed.setBoost(EntryCodec.message(boost));
      command = command(boost.index());
    }
    if (!(command instanceof Command.Post post)
        || mutes(request.getViewer(), user, request.getNowMs())
        || mutes(request.getViewer(), post.author(), request.getNowMs())
        || request.getListed() && !isListed(post, request)
        || request.getFewerReplies() && !indexed.hasBoost() && !isFor(request.getReader(), post)
        || !hasWords(post.text(), request.getWords())) {
      return null;
    }
    return indexed.setPost(EntryCodec.message(post)).build();
  }

  private static boolean isListed(Command.Post post, HistoryRequest request) {
    return !More.decode(post.more()).unlisted()
        || !request.getWords().isEmpty() && post.author().equals(request.getViewer());
  }

  private boolean isFor(String reader, Command.Post post) {
    String answered = More.decode(post.more()).replyToAuthor();
    return answered.isEmpty()
        || answered.equals(post.author())
        || post.author().equals(reader)
        || answered.equals(reader)
        || follows(reader, user(answered));
  }

  private static boolean hasWords(String text, String words) {
    return words.isEmpty()
        || Arrays.stream(words.toLowerCase(Locale.ROOT).split(" "))
            .allMatch(text.toLowerCase(Locale.ROOT)::contains);
  }

  /** Whether it is neither removed nor by a removed user, nor an ended follow. */
  private boolean isThere(long index) {
    return index >= 1
        && index <= index()
        && !removed.contains(index)
        && !(command(index) instanceof Command.CreateUser)
        && exists(command(index).users().get(0))
        && !(command(index) instanceof Command.Follow follow
            && user(follow.follower()).followees.getOrDefault(user(follow.followee()), 0L)
                != index);
  }

  /** Answers by looking at everything. */
  LookupReply lookup(LookupRequest request) {
    LookupReply.Builder reply = LookupReply.newBuilder();
    NavigableSet<Long> wanted = new TreeSet<>(request.getIndexesList());
    if (request.getWithThreads()) {
      request.getIndexesList().forEach(index -> addAnswered(index, wanted));
    }
    for (long key : request.getKeysList()) {
      List<Long> found = indexes(key, request).limit(request.getLimit()).toList();
      reply.addLists(Postings.newBuilder().addAllIndexes(found));
      if (request.getWithCommands()) {
        wanted.addAll(found);
      }
      if (request.getWithPosts()) {
        found.stream().map(this::reactedPost).filter(post -> post != 0).forEach(wanted::add);
      }
    }
    for (long key : request.getCountedKeysList()) {
      boolean countsRemoved = PostingKind.of(key) != PostingKind.REPLIES;
      LongStream counted =
          postings.getOrDefault(key, List.of()).stream()
              .mapToLong(index -> index)
              .filter(index -> index <= request.getUpToIndex())
              .filter(index -> countsRemoved || isThere(index));
      reply.addLengths((int) counted.count());
    }
    for (long index : wanted) {
      if (isThere(index)
          && (reactedPost(index) == 0 || isThere(reactedPost(index)))
          && (request.getIndexesList().contains(index)
              || !mutes(request.getViewer(), command(index).users().get(0), request.getNowMs()))) {
        reply.addCommands(
            IndexedEntry.newBuilder()
                .setIndex(index)
                .setEntry(EntryCodec.message(entries.get((int) index - 1))));
      }
    }
    return reply.build();
  }

  /** The index of the post to which a command reacts; 0 for any other command. */
  private long reactedPost(long index) {
    return command(index) instanceof Command.React react ? react.index() : 0;
  }

  private void addAnswered(long index, Set<Long> wanted) {
    if (isThere(index) && command(index) instanceof Command.Post post) {
      long answered = More.decode(post.more()).replyTo();
      if (answered != 0) {
        wanted.add(answered);
        addAnswered(answered, wanted);
      }
    }
  }

  private Stream<Long> indexes(long key, LookupRequest request) {
    List<Long> all = new ArrayList<>(postings.getOrDefault(key, List.of()));
    if (!request.getOldest()) {
      Collections.reverse(all);
    }
    boolean isThread = request.getWithThreads() && PostingKind.of(key) == PostingKind.REPLIES;
    return all.stream()
        .filter(index -> index > request.getBehindIndex() && index <= request.getUpToIndex())
        .filter(this::isThere)
        .flatMap(
            index ->
                isThread
                    ? Stream.concat(
                        Stream.of(index), indexes(PostingKind.REPLIES.key(index), request))
                    : Stream.of(index));
  }
}
