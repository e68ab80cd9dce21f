package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.PostingKind;
import parley.log.Scope;
import parley.proto.store.LookupRequest;
import parley.proto.store.Talk;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/**
 * Finds the talks of a question's caller, with their newest messages. One question to the posting
 * index orders all talks. Only those that may be in the answer cost a read of the log. For one
 * thread and one question.
 */
final class TalksQuery {
  /** How many of a talk's newest commands are looked at. */
  private static final int LOOKED_AT_MAX = 20;

  private static final int UNREAD_MAX = 100;
  private static final int ORDINARY_TALKS_MAX = 1_000;

  /**
   * The most talks that are read to count the unread ones. Muted people may have written in all
   * others.
   */
  private static final int COUNTED_MAX = 1_000;

  /**
   * A page ends after so many commands were read. Others can give the caller any number of seats,
   * in talks that show nothing.
   */
  static final int READ_MAX = COUNTED_MAX * LOOKED_AT_MAX;

  /** A seat of the caller, and the index of the newest command in its talk; 0 for none. */
  private record Seat(long talk, long readIndex, long lastIndex) {}

  private final LookupRequest request;
  private final IndexRange range;
  private final TimelineReads reads;
  private final Community community;
  private final Visibility visibility;
  private final int caller;

  /** The frontend's index. A newer message would move its talk beyond the first page. */
  private final long appliedIndex;

  private final List<Seat> seats;

  private int commandsRead;
  private boolean isIncomplete;

  /**
   * @param range the positions of the talks that a page may have
   */
  TalksQuery(LookupRequest request, IndexRange range, TimelineReads reads, Visibility visibility) {
    this.range = range;
    this.request = request;
    this.reads = reads;
    this.visibility = visibility;
    community = reads.community();
    caller = community.users().id(request.getCaller());
    appliedIndex = Math.max(request.getAppliedIndex(), request.getUpToIndex());
    // An older talk can be unread, but not on the page.
    long behind = request.getTalks().getWithoutUnread() ? range.low() : 0;
    seats = asksForOne() ? List.of() : seats(ownTalks(community.talks().of(caller)), behind);
  }

  /** Returns the seats in those talks that have a command after an index, the newest first. */
  private List<Seat> seats(List<Long> talks, long behindIndex) {
    List<List<Long>> newest = newest(talks, behindIndex, 1);
    List<Seat> found = new ArrayList<>();
    for (int i = 0; i < talks.size(); i++) {
      for (long lastIndex : newest.get(i)) {
        found.add(seat(talks.get(i), lastIndex));
      }
    }
    found.sort(Comparator.comparingLong(Seat::lastIndex).reversed());
    return found;
  }

  /**
   * Leaves out talks of the slot that is being applied. Their people get their seats one by one, so
   * a talk of three could pass for a talk of two, and get a message that is meant for two.
   */
  private List<Long> ownTalks(List<Long> candidates) {
    return candidates.stream()
        .filter(talk -> talk <= appliedIndex && community.talks().hasSeat(caller, talk))
        .toList();
  }

  /**
   * Returns whether a request examines so many talks that it belongs with the expensive queries.
   */
  static boolean isExpensive(LookupRequest request, Community community) {
    return request.hasTalks()
        && request.getTalks().getTalk() == 0
        && community.talks().count(withFewestTalks(request, community)) > ORDINARY_TALKS_MAX;
  }

  /** Chooses among the caller and the named others, who all have a seat in each wanted talk. */
  private static int withFewestTalks(LookupRequest request, Community community) {
    return Stream.concat(
            Stream.of(request.getCaller()), request.getTalks().getOthersList().stream())
        .map(community.users()::id)
        .min(Comparator.comparingInt(community.talks()::count))
        .orElseThrow();
  }

  private boolean asksForOne() {
    return request.getTalks().getTalk() != 0 || request.getTalks().getOthersCount() > 0;
  }

  private Seat seat(long talk, long lastIndex) {
    return new Seat(talk, community.talks().readIndex(caller, talk), lastIndex);
  }

  /** Returns the talks that the request selects. */
  List<Talk> talks() {
    if (!asksForOne()) {
      return page();
    }
    long named = request.getTalks().getTalk();
    List<Long> candidates =
        named == 0 ? community.talks().of(withFewestTalks(request, community)) : List.of(named);
    return ownTalks(candidates).stream()
        .filter(this::isNamed)
        .max(Comparator.naturalOrder())
        .map(talk -> Iterables.getFirst(seats(List.of(talk), 0), seat(talk, 0)))
        .map(seat -> describe(read(seat)))
        .stream()
        .toList();
  }

  private boolean isNamed(long talk) {
    LookupRequest.Talks wanted = request.getTalks();
    return wanted.getTalk() == 0
        ? Set.copyOf(others(talk)).equals(Set.copyOf(wanted.getOthersList()))
        : wanted.getTalk() == talk;
  }

  /** Reads talks until the page is certain. No talk has a higher position than its last index. */
  private List<Talk> page() {
    Comparator<Talk> ascending = Comparator.comparingLong(this::position);
    TreeSet<Talk> page = new TreeSet<>(request.getOldest() ? ascending : ascending.reversed());
    for (Seat seat : request.getLimit() == 0 ? List.<Seat>of() : seats) {
      boolean isFull =
          !request.getOldest()
              && page.size() == request.getLimit()
              && position(page.last()) > seat.lastIndex();
      if (isFull || seat.lastIndex() <= range.low()) {
        break;
      }
      if (commandsRead >= READ_MAX) {
        isIncomplete = true;
        break;
      }
      Talk talk = read(seat);
      if (range.contains(position(talk))) {
        page.add(talk);
      }
      if (page.size() > request.getLimit()) {
        page.pollLast();
      }
    }
    return page.stream().map(this::describe).toList();
  }

  /** Returns whether {@link #talks} stopped at its limit of work. */
  boolean isIncomplete() {
    return isIncomplete;
  }

  /** Returns the index by which the request orders a talk. */
  long position(Talk talk) {
    return request.getTalks().getByNews() ? talk.getNewsIndex() : talk.getNewestIndex();
  }

  /** Counts the unread talks. */
  int unread() {
    return (int)
        seats.stream()
            .filter(seat -> seat.lastIndex() > seat.readIndex())
            .limit(COUNTED_MAX)
            .filter(seat -> read(seat).getNewsIndex() > seat.readIndex())
            .limit(UNREAD_MAX)
            .count();
  }

  /** Reads the commands of a talk from the newest one on, as far as the answer needs them. */
  private Talk read(Seat seat) {
    Talk.Builder talk =
        Talk.newBuilder().setTalk(seat.talk()).setReadIndex(Math.max(0, seat.readIndex()));
    long newsBehind = request.getTalks().getByNews() ? 0 : seat.readIndex();
    LongPredicate isNeeded =
        index -> talk.getNewsIndex() == 0 && (talk.getNewestIndex() == 0 || index > newsBehind);
    // The last command usually decides, which saves a question to the posting index.
    read(seat.lastIndex(), newsBehind, talk);
    if (isNeeded.test(seat.lastIndex() - 1)) {
      List<Long> newest = newest(List.of(seat.talk()), 0, LOOKED_AT_MAX).get(0);
      for (long index : newest) {
        if (index < seat.lastIndex() && isNeeded.test(index)) {
          read(index, newsBehind, talk);
        }
      }
      if (talk.getNewestIndex() == 0 && newest.size() == LOOKED_AT_MAX) {
        talk.setNewestIndex(newest.get(0));
      }
    }
    return talk.build();
  }

  private void read(long index, long newsBehind, Talk.Builder talk) {
    commandsRead++;
    for (TimelineReads.IndexedEntry found : reads.commands(new TreeSet<>(Set.of(index)))) {
      if (found.entry().command() instanceof Command.TalkMessage message
          && visibility.mayRead(index, found.entry())) {
        talk.setNewestIndex(Math.max(talk.getNewestIndex(), index));
        int author = community.users().idEver(message.author());
        if (index > newsBehind && author != caller && !visibility.isMuted(author)) {
          talk.setNewsIndex(index);
        }
      }
    }
  }

  /** Adds the people of a talk, which neither its order nor the unread count needs. */
  private Talk describe(Talk talk) {
    List<String> others = others(talk.getTalk());
    Scope scope = Scope.talk(talk.getTalk());
    return talk.toBuilder()
        .addAllOthers(others)
        .setReadOnly(!community.allowsTalk(request.getCaller(), others))
        .addAllHidden(others.stream().filter(other -> !visibility.mayRead(scope, other)).toList())
        .build();
  }

  private List<String> others(long talk) {
    return community.talks().others(caller, talk).stream().map(community.users()::name).toList();
  }

  private List<List<Long>> newest(List<Long> talks, long behindIndex, int limit) {
    long[] keys = talks.stream().mapToLong(PostingKind.TALK::key).toArray();
    return reads.lists(new TimelineReads.Lists(keys, behindIndex, appliedIndex, limit, false));
  }
}
