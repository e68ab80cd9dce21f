package parley.timelineservice.query;

import com.google.common.primitives.Ints;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetClaim;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.sheets.Sheets;

/** Lists who has answered a sign-up sheet, or who has not. For one thread and one request. */
record SheetNamesQuery(SheetRequest request, TimelineReads reads, Visibility visibility) {
  SheetReply answer() {
    for (TimelineReads.IndexedEntry post :
        reads.commands(new TreeSet<>(List.of(request.getIndex())))) {
      if (mayReadNames(post)) {
        GroupRef group = post.entry().group().at(post.index());
        Sheet sheet = Poll.in(post.entry().command()).flatMap(Poll::sheet).orElseThrow();
        if (request.getPart() == SheetRequest.Part.ANSWERS) {
          return answered(group, sheet);
        } else if (group.isNone() || group.isFollowers()) {
          return SheetReply.getDefaultInstance();
        }
        return request.getPart() == SheetRequest.Part.MEMBER
            ? member(group, sheet, post.entry().command().user())
            : unanswered(group, sheet);
      }
    }
    return SheetReply.newBuilder().setForbidden(true).build();
  }

  private boolean mayReadNames(TimelineReads.IndexedEntry post) {
    SheetRights rights = SheetRights.of(reads, visibility, post.entry());
    return visibility.mayRead(post.index(), post.entry())
        && (request.getPart() == SheetRequest.Part.ANSWERS
            ? rights.seesNames()
            : rights.managesAnswers());
  }

  private SheetReply answered(GroupRef group, Sheet sheet) {
    long post = request.getIndex();
    List<Sheets.Held> answers = sheets().answers(post, request.getFrom(), request.getLimit());
    List<Long> indexes = answers.stream().map(Sheets.Held::index).toList();
    SheetClaims claims = new SheetClaims(reads.community(), post, sheet, closing());
    if (claims.closing().isPresent()) {
      IndexRange range =
          new IndexRange(post, reads.appliedIndex(), true).after(request.getFrom() - 1);
      indexes =
          range.isEmpty()
              ? List.of()
              : range.list(reads, PostingKind.VOTES.key(post), request.getLimit());
      answers =
          reads.commands(new TreeSet<>(indexes)).stream()
              .map(it -> new Sheets.Held(it.index(), (Command.Answer) it.entry().command()))
              .toList();
    }
    SheetReply.Builder page = pageOver(indexes);
    for (Sheets.Held held : answers) {
      row(group, held.answer().name()).ifPresent(row -> page.addRows(with(held, claims, row)));
    }
    return page.build();
  }

  private static SheetReply.Row.Builder with(
      Sheets.Held held, SheetClaims claims, SheetReply.Row.Builder row) {
    List<SheetClaim> own = claims.of(held);
    return row.addAllChoices(SheetClaims.heldOptions(own))
        .addAllClaims(own)
        .setTimeMs(held.answer().timeMs())
        .setIndex(held.index())
        .setRevision(held.answer().revision())
        .setBy(held.answer().by());
  }

  /** An organizer can answer only for a member who could do so herself, and across no block. */
  private SheetReply member(GroupRef group, Sheet sheet, String author) {
    String user = request.getMember();
    Community community = reads.community();
    Optional<SheetReply.Row.Builder> row =
        row(group, user)
            .filter(any ->
                community.groups().of(community.users().id(user), group.id()).role().isMember()
                    && community.standings().of(user).isMember()
                    && community.accounts().isProtected(user)
                    && !community.blocks().separate(user, author)
                    && !community.blocks().separate(user, name(visibility.callerId())));
    var claims = new SheetClaims(community, request.getIndex(), sheet, Optional.empty());
    Optional<Sheets.Held> held = sheets().answerOf(user, request.getIndex());
    SheetReply.Builder page = SheetReply.newBuilder();
    row.ifPresent(bare -> page.addRows(held.map(it -> with(it, claims, bare)).orElse(bare)));
    return page.build();
  }

  private SheetReply unanswered(GroupRef group, Sheet sheet) {
    List<Long> members =
        reads
            .community()
            .groups()
            .users(group.id(), GroupRole.MEMBER, Ints.saturatedCast(request.getFrom()))
            .limit(request.getLimit())
            .asLongStream()
            .boxed()
            .toList();
    long post = request.getIndex();
    List<Long> silent =
        members.stream()
            .filter(member ->
                member != visibility.callerId() && sheets().answerOf(name(member), post).isEmpty())
            .toList();
    SheetReply.Builder page = pageOver(members);
    for (long member : closing().isPresent() ? withoutStoredAnswer(silent) : silent) {
      row(group, name(member))
          .map(row -> row.addAllAbsences(Absences.on(reads.community(), sheet, row.getUser())))
          .ifPresent(page::addRows);
    }
    return page.build();
  }

  private List<Long> withoutStoredAnswer(List<Long> members) {
    long post = request.getIndex();
    long[] keys =
        members.stream().mapToLong(id -> PostingKind.MY_VOTES.mine(id.intValue(), post)).toArray();
    List<List<Long>> answers =
        new IndexRange(post, reads.appliedIndex(), false).lists(reads, keys, 1);
    return IntStream.range(0, keys.length)
        .filter(i -> answers.get(i).isEmpty())
        .mapToObj(members::get)
        .toList();
  }

  private String name(long user) {
    return reads.community().users().name((int) user);
  }

  /** Call this after reading the memory, which a release may have begun to empty. */
  private Optional<SheetAction.Closing> closing() {
    return new PollQuery(reads, visibility, reads.appliedIndex()).closing(request.getIndex());
  }

  private SheetReply.Builder pageOver(List<Long> positions) {
    int size = positions.size();
    return SheetReply.newBuilder()
        .setNext(size == request.getLimit() ? positions.get(size - 1) + 1 : 0);
  }

  /** Begins the row of a user whom the caller may read in a group. */
  Optional<SheetReply.Row.Builder> row(GroupRef group, String user) {
    int id = reads.community().users().id(user);
    if (id == Users.UNKNOWN || !visibility.mayRead(group.scope(), user)) {
      return Optional.empty();
    }
    String displayName = reads.community().accounts().packed(id).profile().displayName();
    return Optional.of(
        SheetReply.Row.newBuilder()
            .setUser(user)
            .setDisplayName(EntryCodec.unlessErased(displayName)));
  }

  private Sheets sheets() {
    return reads.community().sheets();
  }
}
