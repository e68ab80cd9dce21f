package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.SeriesRecords;
import parley.proto.records.StoredAbsences;
import parley.proto.store.Absence;
import parley.proto.store.LookupRequest;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.records.Records;

/** Lists the series of the caller's groups, and who is away. For one thread and one request. */
record SeriesQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
  /** Lists the series whose authors she may read, by key. */
  SheetReply series() {
    SheetRequest wanted = request.getSheet();
    SheetReply.Builder reply = SheetReply.newBuilder();
    int left = wanted.getLimit();
    for (int group :
        new UpcomingQuery(request, reads, visibility).groups().stream().sorted().toList()) {
      long from = Math.max(SeriesRecords.key(group, 0), wanted.getFrom());
      long to = SeriesRecords.key(group + 1, 0);
      if (wanted.getIndex() != 0) {
        from = Math.max(from, wanted.getIndex());
        to = Math.min(to, wanted.getIndex() + 1);
      }
      for (Records.Stored stored : records().withKeys(RecordKind.SERIES, from, to, left)) {
        describe(stored, group).ifPresent(reply::addSeries);
        reply.setNext(--left == 0 ? stored.put().key() + 1 : 0);
      }
    }
    return reply.build();
  }

  private Optional<SheetReply.Series> describe(Records.Stored stored, int group) {
    String author = stored.put().owner();
    boolean organizes =
        author.equals(request.getCaller()) || visibility.role(group) == GroupRole.MANAGER;
    if (!organizes && !visibility.mayRead(author)) {
      return Optional.empty();
    }
    StoredAbsences own = new Absences(community(), stored.put().key()).of(request.getCaller());
    // A change concerns one person, so it takes at most one nameless person away.
    long nameless =
        own.getAbsencesList().stream()
            .filter(it -> it.getName().isEmpty())
            .map(Absence::getPerson)
            .distinct()
            .count();
    return Optional.of(
        SheetReply.Series.newBuilder()
            .setAuthor(author)
            .setKey(stored.put().key())
            .setIndex(stored.index())
            .setValue(stored.put().value())
            .setOrganizes(organizes)
            .addAllAbsences(own.getAbsencesList())
            .setAbsencesVersion(2 * own.getVersion() + (int) nameless)
            .build());
  }

  /** Lists the members of a series' group who have absences, as far as she may see their names. */
  SheetReply absences() {
    SheetRequest wanted = request.getSheet();
    SheetReply.Builder reply = SheetReply.newBuilder().setForbidden(true);
    for (SheetReply.Series series : series().getSeriesList()) {
      var value = SeriesRecords.decode(series.getValue()).orElseThrow();
      GroupRef group = new GroupRef(value.getGroup().getId(), value.getGroup().getName());
      boolean seesNames =
          SheetRights.of(
                  reads,
                  visibility,
                  series.getAuthor(),
                  group.id(),
                  More.decode(value.getMore()).poll().flatMap(Poll::sheet).orElseThrow())
              .seesNames();
      List<String> users =
          seesNames
              ? records()
                  .owners(
                      RecordKind.ABSENCES.number(),
                      series.getKey(),
                      wanted.getAfterName(),
                      wanted.getLimit())
              : List.of(request.getCaller());
      reply
          .setForbidden(!seesNames)
          .setNextName(
              seesNames && users.size() == wanted.getLimit() ? Iterables.getLast(users) : "");
      Absences absences = new Absences(community(), series.getKey());
      SheetNamesQuery names = new SheetNamesQuery(wanted, reads, visibility);
      for (String user : users) {
        if (community()
            .groups()
            .withHidden(community().users().id(user), group.id())
            .role()
            .isMember()) {
          names
              .row(group, user)
              .map(row -> row.addAllAbsences(absences.of(user).getAbsencesList()))
              .ifPresent(reply::addRows);
        }
      }
    }
    return reply.build();
  }

  private Community community() {
    return reads.community();
  }

  private Records records() {
    return community().records();
  }
}
