package parley.timelineservice.query;

import com.google.common.collect.Lists;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.PendingDeletion;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.log.RetentionPolicy;
import parley.log.RetentionPolicy.Rule;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.RetentionReply;
import parley.proto.store.RetentionRequest;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedEntry;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.retention.Retention;

/**
 * Answers one request for retention rules and pending deletions, or for a page of what has expired.
 * It applies no read rule to posts, because clients see only rules and totals. Throws a {@link
 * QueryException} if the request's index is not applied.
 */
public final class RetentionQuery {

  static final int DELETIONS_MAX = 100;

  /** A page of the community reads whole slots, and one of a group reads each post by itself. */
  private static final int COMMANDS_MAX = 10_000;

  private static final int GROUP_POSTS_MAX = 500;
  private static final int RUN_BYTES = 64 << 10;
  private static final long[] POLLS = {PostingKind.POLLS.key(PostingKind.EVERYBODY)};

  private final TimelineReads reads;
  private final Retention retention;
  private final long tickMs;
  private final ExpiredReply.Builder page = ExpiredReply.newBuilder();

  /** The post or message that has ended the page by being too young; 0 for none. */
  private long youngIndex;

  private RetentionQuery(int host, TimelineReads reads, long appliedIndex) {
    if (appliedIndex > reads.appliedIndex()) {
      throw QueryException.notApplied(host, appliedIndex, reads.appliedIndex());
    }
    this.reads = reads;
    retention = reads.community().retention();
    tickMs = retention.clock().last().timeMs();
  }

  public static RetentionReply answer(int host, TimelineReads reads, RetentionRequest request) {
    return new RetentionQuery(host, reads, request.getAppliedIndex()).rules(request);
  }

  public static ExpiredReply answer(int host, TimelineReads reads, ExpiredRequest request) {
    RetentionQuery query = new RetentionQuery(host, reads, request.getAppliedIndex());
    if (request.hasPreview()) {
      query.count(request.getPreview());
    } else if (request.getRule() == Command.MarkExpired.UNPINNED) {
      query.findPassedOver(request);
    } else {
      query.find(query.retention.ruleAt(request.getRule()));
    }
    return query.page.build();
  }

  private RetentionReply rules(RetentionRequest request) {
    RetentionPolicy policy =
        request.getAllGroups()
            ? retention.policy()
            : retention.policyIn(GroupRef.of(request.getGroup()));
    RetentionReply.Builder reply = RetentionReply.newBuilder();
    for (Rule rule : policy.rules()) {
      reply.addEntriesBuilder().setIndex(rule.index()).setEntry(message(rule.group(), rule.set()));
    }
    if (request.hasDeletions()) {
      RetentionRequest.Deletions which = request.getDeletions();
      deletionsFor(which.getCaller(), which.getScoped(), which.getAfterIndex())
          .filter(one ->
              !which.getOnlyDue() || one.isDue(policy.clock()) || retention.isErasing(one.name()))
          .limit(which.getLimit())
          .forEach(one -> reply.addDeletions(describe(one)));
    }
    return reply
        .setHasDeletions(policy.hasDeletions())
        .addEntries(
            parley.proto.store.IndexedEntry.newBuilder()
                .setIndex(policy.clock().index())
                .setEntry(message(GroupRef.NONE, policy.clock().last())))
        .build();
  }

  private Stream<PendingDeletion> deletionsFor(String caller, boolean isScoped, long afterIndex) {
    Community community = reads.community();
    Visibility visibility = Visibility.of(community, caller, "", 0, true).forToken(isScoped);
    if (visibility.administers()) {
      return retention.deletionsAfter(afterIndex);
    }
    return visibility.groupsWithHidden(visibility.callerId()).stream()
        .filter(own -> own.role() == GroupRole.MANAGER)
        .flatMap(own -> retention.deletionOf(own.group().name()).stream())
        .filter(one -> one.index() > afterIndex)
        .sorted(Comparator.comparingLong(PendingDeletion::index));
  }

  private RetentionReply.Deletion.Builder describe(PendingDeletion deletion) {
    Community community = reads.community();
    String displayName =
        community
            .groups()
            .findEvenHidden(deletion.entry().group().id())
            .map(group -> group.settings().displayName())
            .orElseGet(() ->
                community
                    .accounts()
                    .packed(community.users().id(deletion.name()))
                    .profile()
                    .displayName());
    return RetentionReply.Deletion.newBuilder()
        .setIndex(deletion.index())
        .setEntry(EntryCodec.message(deletion.entry()))
        .setErasing(retention.isErasing(deletion.name()))
        .setDisplayName(EntryCodec.unlessErased(displayName));
  }

  private void count(ExpiredRequest.Preview preview) {
    GroupRef group = GroupRef.of(preview.getGroup());
    scan(
        group,
        Math.max(preview.getAfterIndex(), retention.examinedIndex(retention.ruleOf(group))),
        new AgeSearch(reads, preview.getNowMs()),
        preview.getDays(),
        found -> {
          Command command = found.entry().command();
          if (isPinned(found)) {
            page.setPinned(page.getPinned() + 1);
            return true;
          } else if (isOpenPoll(found, preview.getNowMs())) {
            return true;
          }
          page.setFiles(page.getFiles() + Picture.shownBy(command).size());
          if (command instanceof Command.Post) {
            page.setPosts(page.getPosts() + 1);
          } else if (command instanceof Command.TalkMessage) {
            page.setMessages(page.getMessages() + 1);
          }
          return true;
        });
  }

  private void find(Rule rule) {
    int days = rule.daysAt(retention.clock());
    if (days == 0) {
      return;
    }
    scan(
        rule.group(),
        retention.examinedIndex(rule),
        new AgeSearch(reads, 0),
        days,
        found -> {
          maybeDelete(found, rule);
          return page.getDeletionsCount() < DELETIONS_MAX;
        });
  }

  /**
   * Finds the posts that a rule has kept because of a pin or an open poll, and needs to keep no
   * longer. A post that no rule has passed over needs nothing: a later page will find it.
   */
  private void findPassedOver(ExpiredRequest request) {
    TreeSet<Long> posts = nextUnpinned();
    if (request.hasPollsAfterIndex()) {
      posts.addAll(nextPolls(request.getPollsAfterIndex(), DELETIONS_MAX - posts.size()));
    }
    for (IndexedEntry found : reads.commands(posts)) {
      if (page.hasPolls() && page.getPolls().getFirstOpenIndex() == 0 && isOpenPoll(found)) {
        page.getPollsBuilder().setFirstOpenIndex(found.index());
      }
      Stream.of(GroupRef.NONE, found.entry().group())
          .map(retention::ruleOf)
          .filter(rule -> found.index() <= retention.examinedIndex(rule))
          .findFirst()
          .ifPresent(rule -> maybeDelete(found, rule));
    }
  }

  private TreeSet<Long> nextUnpinned() {
    List<Retention.Unpinned> ends = retention.unpinned(DELETIONS_MAX);
    TreeSet<Long> posts = new TreeSet<>();
    for (Retention.Unpinned end : ends) {
      if (end.index() <= reads.appliedIndex()) {
        posts.add(end.post());
        page.setThroughIndex(end.index());
      }
    }
    page.setMore(ends.size() == DELETIONS_MAX);
    return posts;
  }

  private List<Long> nextPolls(long afterIndex, int limit) {
    long upToIndex = Math.min(retention.examinedIndex(), reads.appliedIndex());
    ExpiredReply.Polls.Builder range = page.getPollsBuilder().setThroughIndex(afterIndex);
    if (limit == 0 || afterIndex >= upToIndex) {
      range.setMore(afterIndex < upToIndex);
      return List.of();
    }
    List<Long> polls =
        reads.lists(new TimelineReads.Lists(POLLS, afterIndex, upToIndex, limit, true)).get(0);
    boolean isFull = polls.size() == limit;
    range.setMore(isFull).setThroughIndex(isFull ? polls.get(limit - 1) : upToIndex);
    return polls;
  }

  /** Offers the next posts and messages of an age, until the visitor returns false. */
  private void scan(
      GroupRef group, long afterIndex, AgeSearch ages, int days, Predicate<IndexedEntry> visitor) {
    long upToIndex = ages.lastOlderThan(days);
    if (afterIndex >= upToIndex) {
      return;
    }
    Predicate<IndexedEntry> whileOld =
        found -> {
          youngIndex = ages.isYoungerThan(days, found.entry().command()) ? found.index() : 0;
          return youngIndex == 0 && visitor.test(found);
        };
    long through =
        group.isNone()
            ? scanLog(afterIndex, Math.min(upToIndex, afterIndex + COMMANDS_MAX), whileOld)
            : scanGroup(group, afterIndex, upToIndex, whileOld);
    // A rule never returns to what it has passed, so it would miss a post that a repair brings
    // back.
    reads.requireListed(afterIndex, through);
    page.setThroughIndex(youngIndex == 0 ? through : youngIndex - 1)
        .setMore(youngIndex == 0 && through < upToIndex);
  }

  private long scanLog(long afterIndex, long upToIndex, Predicate<IndexedEntry> visitor) {
    long index = afterIndex;
    while (index < upToIndex) {
      Cancellation.check();
      for (Entry entry : EntryCodec.decode(reads.run(index + 1, RUN_BYTES).entries())) {
        index++;
        boolean hasText =
            entry.command() instanceof Command.Post
                || entry.command() instanceof Command.TalkMessage message && !message.removed()
                || RecordKind.ANSWER_NAME.isStoredBy(entry.command())
                    && reads.community().inForce().has(index);
        if (hasText && !visitor.test(new IndexedEntry(index, entry)) || index == upToIndex) {
          return index;
        }
      }
    }
    return index;
  }

  private long scanGroup(
      GroupRef group, long afterIndex, long upToIndex, Predicate<IndexedEntry> visitor) {
    long[] key = {PostingKind.GROUP.key(group.id())};
    List<Long> posts =
        reads
            .lists(new TimelineReads.Lists(key, afterIndex, upToIndex, GROUP_POSTS_MAX, true))
            .get(0);
    for (List<Long> some : Lists.partition(posts, LookupQuery.READ_AT_ONCE)) {
      for (IndexedEntry found : reads.commands(new TreeSet<>(some))) {
        if (!visitor.test(found)) {
          return found.index();
        }
      }
    }
    return posts.size() < GROUP_POSTS_MAX ? upToIndex : posts.get(posts.size() - 1);
  }

  private void maybeDelete(IndexedEntry found, Rule rule) {
    long index = found.index();
    Command command = found.entry().command();
    if (command instanceof Command.TalkMessage message) {
      page.addDeletions(
          message(
              GroupRef.NONE,
              new Command.RemoveMessage(
                  message.author(), index, message.talkAt(index), message.others(), rule.index())));
    } else if (command instanceof Command.Put name) {
      page.addDeletions(
          message(GroupRef.NONE, RecordKind.ANSWER_NAME.drop(name.owner(), name.key(), index)));
    } else if (command instanceof Command.Post post && !isPinned(found) && !isOpenPoll(found)) {
      long parent = Command.RemovePost.of(post, index, false).parent();
      page.addDeletions(
          message(
              found.entry().group().at(index),
              new Command.RemovePost(post.author(), index, false, parent, rule.index())));
    }
  }

  /** Judges by the time of the last tick, because a jump of that time suspends retention. */
  private boolean isOpenPoll(IndexedEntry found) {
    return isOpenPoll(found, tickMs);
  }

  private static boolean isOpenPoll(IndexedEntry found, long nowMs) {
    Command post = found.entry().command();
    // A sheet from before a rule must not outlast it by a year.
    boolean isYoung = nowMs < post.timeMs() + Poll.DURATION_MAX.toMillis();
    return Poll.in(post)
        .filter(poll ->
            poll.sheet().isEmpty() ? !poll.hasEnded(nowMs) : isYoung && nowMs < poll.closesMs())
        .isPresent();
  }

  private boolean isPinned(IndexedEntry found) {
    Entry entry = found.entry();
    return reads
        .community()
        .records()
        .isPinned(found.index(), entry.command().user(), entry.group());
  }

  private static parley.proto.store.Entry message(GroupRef group, Command command) {
    return EntryCodec.message(new Entry(0, 0, false, Deed.NONE, group, command));
  }
}
