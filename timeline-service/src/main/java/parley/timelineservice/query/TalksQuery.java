package parley.timelineservice.query;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
  private final TimelineReads reads;
  private final Community community;
  private final Visibility visibility;
  private final int caller;

  /** The frontend's index. A newer message would move its talk beyond the first page. */
  private final long appliedIndex;

  /** The talk with the newest command comes first. */
  private final List<Seat> seats = new ArrayList<>();

  private int commandsRead;
  private boolean isIncomplete;

  TalksQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
    this.request = request;
    this.reads = reads;
    this.visibility = visibility;
    community = reads.community();
    caller = community.users().id(request.getCaller());
    appliedIndex = Math.max(request.getAppliedIndex(), request.getUpToIndex());
    List<Long> talks = asksForOne() ? List.of() : ownTalks(community.talks().of(caller));
    List<List<Long>> newest = newest(talks, 1);
    for (int i = 0; i < talks.size(); i++) {
      seats.add(seat(talks.get(i), newest.get(i).isEmpty() ? 0 : newest.get(i).get(0)));
    }
    seats.sort(Comparator.comparingLong(Seat::lastIndex).reversed());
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
        .map(talk -> read(seat(talk, appliedIndex)))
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
      if (isFull || seat.lastIndex() <= request.getBehindIndex()) {
        break;
      }
      if (commandsRead >= READ_MAX) {
        isIncomplete = true;
        break;
      }
      Talk talk = read(seat);
      if (position(talk) > request.getBehindIndex() && position(talk) <= request.getUpToIndex()) {
        page.add(talk);
      }
      if (page.size() > request.getLimit()) {
        page.pollLast();
      }
    }
    return List.copyOf(page);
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
    List<String> others = others(seat.talk());
    Scope scope = Scope.talk(seat.talk());
    Talk.Builder talk =
        Talk.newBuilder()
            .setTalk(seat.talk())
            .setReadIndex(Math.max(0, seat.readIndex()))
            .addAllOthers(others)
            .setReadOnly(!community.allowsTalk(request.getCaller(), others))
            .addAllHidden(
                others.stream().filter(other -> !visibility.mayRead(scope, other)).toList());
    long newsBehind = request.getTalks().getByNews() ? 0 : seat.readIndex();
    List<Long> newest = newest(List.of(seat.talk()), LOOKED_AT_MAX).get(0);
    for (long index : newest) {
      if (talk.getNewsIndex() != 0 || talk.getNewestIndex() != 0 && index <= newsBehind) {
        break;
      }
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
    if (talk.getNewestIndex() == 0 && newest.size() == LOOKED_AT_MAX) {
      talk.setNewestIndex(newest.get(0));
    }
    return talk.build();
  }

  private List<String> others(long talk) {
    return community.talks().others(caller, talk).stream().map(community.users()::name).toList();
  }

  private List<List<Long>> newest(List<Long> talks, int limit) {
    long[] keys = talks.stream().mapToLong(PostingKind.TALK::key).toArray();
    return reads.lists(new TimelineReads.Lists(keys, 0, appliedIndex, limit, false));
  }
}
