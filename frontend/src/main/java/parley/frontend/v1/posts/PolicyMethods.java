package parley.frontend.v1.posts;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.InputRules;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.DraftRules;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.log.WriteRule;
import parley.proto.store.PolicyChange;
import parley.proto.store.PostRules;
import parley.proto.v1.CloseThreadRequest;
import parley.proto.v1.CloseThreadResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetReplyRuleRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.ReplyRule;
import parley.proto.v1.UpdatePostPolicyRequest;

/** Reads and changes who may reply and quote. {@code PostReferences} enforces it. */
public record PolicyMethods(Pages pages) {
  public static final List<Rpc<PolicyMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getUpdatePostPolicyMethod(),
                  "PATCH /v1/users/{author}/posts/{index}/policy",
                  PolicyMethods::update)
              .fromAnywhere()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getGetReplyRuleMethod(),
                  "GET /v1/users/{user}/reply-rules/{index}",
                  PolicyMethods::replyRule)
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getCloseThreadMethod(),
                  "PUT /v1/posts/{index}/closure",
                  PolicyMethods::close)
              .needs(TokenScope.ACCOUNT));

  private static final OwnRecords.Type<PolicyChange> CHANGES =
      new OwnRecords.Type<>(
          RecordKind.POST_POLICY, PolicyChange.parser(), "posts with changed policies");

  /** This many posts of any length fit into one answer of a replica. */
  private static final int POSTS_AT_ONCE = 100;

  private static final ApiError OWN_THREAD =
      new ApiError(
          ErrorReason.OWN_THREAD_CLOSED,
          "you began this thread, so another manager or administrator must reopen it");

  private Post update(Call call, UpdatePostPolicyRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    DraftRules.checkPlainFields("", More.NONE.withPlainFieldsOf(request));
    OwnRecords<PolicyChange> changes = CHANGES.open(call, author);
    LoggedPost found =
        call.ask(call.readerAs(author.name()), Lookup.post(index))
            .filter(it -> it.post().author().equals(author.name()))
            .orElseThrow(() -> CallError.noPost("index", author.name(), index));
    DraftRules.checkPlainFields("", More.decode(found.post().more()).withPlainFieldsOf(request));
    PolicyChange change = change(request, found.group().isNone());
    if (change.getSerializedSize() > 0) {
      changes.makeRoom(index, all -> deleted(call, all.keySet()));
      changes.update(
          index, "index", old -> old.orElse(change).toBuilder().mergeFrom(change).build());
      call.sync();
    }
    return pages
        .detailed(call, Viewer.find(call, author.name()), List.of(PostMapping.encode(found)))
        .get(0);
  }

  private static PolicyChange change(UpdatePostPolicyRequest request, boolean isPublic) {
    PolicyChange.Builder change = PolicyChange.newBuilder();
    if (request.hasReplyPolicy()) {
      change.setReplyPolicyValue(request.getReplyPolicyValue());
    }
    if (request.hasQuotePolicy() && isPublic) {
      change.setQuotePolicyValue(request.getQuotePolicyValue());
    }
    return change.build();
  }

  /** Reads as the host, so that the posts in a former group keep their policies. */
  private static Stream<Long> deleted(Call call, Set<Long> ownPosts) {
    return Lists.partition(List.copyOf(ownPosts), POSTS_AT_ONCE).stream()
        .flatMap(some -> {
          Map<Long, Command> remaining = call.commands(Reader.HOST.withGroups(), some);
          return some.stream().filter(index -> !remaining.containsKey(index));
        });
  }

  private ReplyRule replyRule(Call call, GetReplyRuleRequest request) {
    NamedUser user = call.user("user", request.getUser());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.sync();
    call.requireActingAs(user);
    Lookup.Found found = find(call, call.readerAs(user.name()), index);
    PostRules rules = found.rules(index);
    return ReplyRule.newBuilder()
        .setPolicyValue(rules.getReplyPolicyValue())
        .setClosed(!rules.getClosedBy().isEmpty())
        .setMayReply(!rules.getReplyDenied())
        .setMayModerate(
            moderates(call, groupOf(found, index))
                && WriteRule.mayModerateThread(
                    user.name(), rules.getRootAuthor(), rules.getClosedBy()))
        .build();
  }

  private static boolean moderates(Call call, GroupRef group) {
    return call.caller().administers()
        || !group.isNone()
            && call.ask(Queries.group(group.id())).filter(GroupView::isManager).isPresent();
  }

  private CloseThreadResponse close(Call call, CloseThreadRequest request) {
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.requireRule(request.getRule());
    call.sync();
    Lookup.Found found = find(call, call.reader(), index);
    GroupRef group = groupOf(found, index);
    if (!moderates(call, group)) {
      throw group.isNone()
          ? CallError.notAdministrator(call.caller())
          : AudienceErrors.notManager(group);
    }
    if (!request.getReopen() && !call.caller().administers()) {
      call.requireRoom("closed threads");
    }
    PostRules rules = found.rules(index);
    Command close =
        new Command.CloseThread(rules.getRootAuthor(), rules.getRoot(), !request.getReopen());
    call.submit(Write.of(close).moderating(group).underRule(request.getRule()))
        .failWith(OWN_THREAD, Outcome.INVALID_USER)
        .asAdministrator()
        .check();
    return CloseThreadResponse.getDefaultInstance();
  }

  private static Lookup.Found find(Call call, Reader reader, long index) {
    Lookup.Found found = call.ask(reader, Lookup.rules(List.of(index)));
    if (found.post(index).isNone()) {
      throw CallError.noPost("index", index);
    }
    return found;
  }

  /** A thread for followers has no managers, like a public one. */
  private static GroupRef groupOf(Lookup.Found found, long index) {
    return found.group(index).isFollowers() ? GroupRef.NONE : found.group(index);
  }
}
