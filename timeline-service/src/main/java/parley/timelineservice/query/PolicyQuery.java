package parley.timelineservice.query;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.More;
import parley.log.PolicyRule;
import parley.log.RecordKind;
import parley.proto.store.IndexedPost;
import parley.proto.store.Policy;
import parley.proto.store.PolicyChange;
import parley.proto.store.PostRules;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.moderation.ClosedThreads;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.records.Records;

/**
 * Finds the present policies of posts, and applies them to one user. A post has the policies with
 * which it was created, unless a record of its author replaces them.
 *
 * @param user empty for a visitor
 */
record PolicyQuery(TimelineReads reads, String user) {
  /** A post with its present policies. A deleted one has only those in its record. */
  private record Subject(String author, More more) {}

  /** Adds what a page shows of a post's rules. Reads no disk. */
  void describe(long index, String author, More more, IndexedPost.Builder page) {
    Optional<PolicyChange> change = change(index, author);
    change.ifPresent(page::setPolicyChange);
    Subject post = new Subject(author, change.map(more::withPlainFieldsOf).orElse(more));
    if (post.more.message().getQuotePolicy() != Policy.EVERYBODY) {
      page.setViewerMayQuote(mayQuote(post));
    }
    page.setThreadClosed(
        community().threads().closure(more.isReply() ? more.highestAncestor() : index).isPresent());
  }

  /** Returns the rules for a post, whose thread begins at {@code root}. */
  PostRules rules(long index, long root) {
    Subject post = read(index);
    Subject first = root == index ? post : read(root);
    Policy replies = first.more.message().getReplyPolicy();
    String closedBy = community().threads().closure(root).map(ClosedThreads.Closure::by).orElse("");
    return PostRules.newBuilder()
        .setRoot(root)
        .setRootAuthor(first.author)
        .setReplyPolicy(replies)
        .setClosedBy(closedBy)
        .setReplyDenied(!closedBy.isEmpty() || !admits(first, replies))
        .setQuoteDenied(!mayQuote(post))
        .build();
  }

  private boolean mayQuote(Subject post) {
    return admits(post, post.more.message().getQuotePolicy());
  }

  private boolean admits(Subject post, Policy policy) {
    Community community = reads.community();
    int id = community.users().id(user);
    int author = community.users().id(post.author);
    return PolicyRule.admits(
        policy,
        user.equals(post.author),
        post.more.mentions().contains(user),
        id != Users.UNKNOWN
            && author != Users.UNKNOWN
            && community.follows().since(id, author) != 0);
  }

  private Subject read(long index) {
    List<TimelineReads.IndexedEntry> found = reads.commands(new TreeSet<>(List.of(index)));
    Command command =
        (found.isEmpty() ? reads.withoutTexts(index) : found.get(0).entry()).command();
    More more = command instanceof Command.Post post ? More.decode(post.more()) : More.NONE;
    return new Subject(
        command.user(), change(index, command.user()).map(more::withPlainFieldsOf).orElse(more));
  }

  private Optional<PolicyChange> change(long index, String author) {
    return community()
        .records()
        .find(author, RecordKind.POST_POLICY, index)
        .flatMap(PolicyQuery::decode);
  }

  private static Optional<PolicyChange> decode(Records.Stored stored) {
    try {
      return Optional.of(PolicyChange.parseFrom(stored.put().value()));
    } catch (InvalidProtocolBufferException erased) {
      // A copied log has zeros in place of a value that a later command replaces.
      return Optional.empty();
    }
  }

  private Community community() {
    return reads.community();
  }
}
