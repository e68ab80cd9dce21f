package parley.frontend.v1.retention;

import java.util.List;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.Audience;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.RetentionPolicy;
import parley.log.RetentionPolicy.Clock;
import parley.log.RetentionPolicy.Rule;
import parley.log.TokenScope;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.RetentionRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetRetentionPreviewRequest;
import parley.proto.v1.GetRetentionRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.ResumeRetentionRequest;
import parley.proto.v1.Retention;
import parley.proto.v1.RetentionPreview;
import parley.proto.v1.SetRetentionRequest;

/** Answers GetRetention, GetRetentionPreview, SetRetention and ResumeRetention. */
public record RetentionMethods() {

  public static final List<Rpc<RetentionMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetRetentionMethod(), "GET /v1/retention", RetentionMethods::get)
              .needs(GetRetentionRequest.class, RetentionMethods::scopes)
              .allowIf(
                  Audience.ANYBODY, GetRetentionRequest.class, asked -> asked.getGroup().isEmpty()),
          Rpc.of(
                  ParleyGrpc.getGetRetentionPreviewMethod(),
                  "GET /v1/retention/preview",
                  RetentionMethods::preview)
              .allow(Audience.ADMINISTRATORS),
          Rpc.of(ParleyGrpc.getSetRetentionMethod(), "PUT /v1/retention", RetentionMethods::set)
              .allow(Audience.ADMINISTRATORS),
          Rpc.of(
                  ParleyGrpc.getResumeRetentionMethod(),
                  "POST /v1/retention/resume",
                  RetentionMethods::resume)
              .allow(Audience.ADMINISTRATORS));

  /** A preview stops counting after this time. */
  private static final long PREVIEW_NANOS = TimeUnit.SECONDS.toNanos(3);

  private Retention get(Call call, GetRetentionRequest request) {
    return current(call, group(call, request.getGroup()));
  }

  private RetentionPreview preview(Call call, GetRetentionPreviewRequest request) {
    int days = checkDays(request.getDays(), 1);
    GroupRef group = group(call, request.getGroup());
    call.sync();
    RetentionPreview.Builder sum =
        RetentionPreview.newBuilder().setNow(PostMapping.time(call.services().time().nowMs()));
    long startNanos = call.services().platform().nanoTime();
    ExpiredReply page = ExpiredReply.newBuilder().setMore(true).build();
    while (page.getMore() && call.services().platform().nanoTime() - startNanos < PREVIEW_NANOS) {
      ExpiredRequest.Builder which = ExpiredRequest.newBuilder();
      which
          .getPreviewBuilder()
          .setGroup(group.message())
          .setDays(days)
          .setAfterIndex(page.getThroughIndex())
          .setNowMs(call.services().time().nowMs());
      page = call.ask(Queries.expired(which));
      sum.setPosts(sum.getPosts() + page.getPosts())
          .setMessages(sum.getMessages() + page.getMessages())
          .setFiles(sum.getFiles() + page.getFiles())
          .setPinnedPosts(sum.getPinnedPosts() + page.getPinned());
    }
    return sum.setIncomplete(page.getMore()).build();
  }

  private Retention set(Call call, SetRetentionRequest request) {
    int days = checkDays(request.getDays(), 0);
    GroupRef group = group(call, request.getGroup());
    ApiError tooMany =
        new ApiError(
            ErrorReason.LIMIT_REACHED,
            "at most {limit} retention rules can exist: turn off that of another group first",
            RetentionPolicy.RULES_MAX);
    RetentionPolicy policy = policy(call, group);
    while (policy.ruleOf(group).set().days() != days) {
      Command change = policy.ruleOf(group).changeTo(days, policy.clock());
      boolean isSet =
          call.submit(Write.of(change).moderating(group).sizedBy("days"))
              .asAdministrator()
              .failWith(tooMany, Outcome.TOO_MANY)
              .checkOrConflict();
      if (isSet) {
        break;
      }
      policy = policy(call, group);
    }
    if (days != 0 && policy.clock().index() == 0) {
      startClock(call);
    }
    return current(call, group);
  }

  /** The worker would start it a little later, and miss a jump until then. Either start will do. */
  static void startClock(Call call) {
    call.submit(Write.of(ClockKeeper.start(call.cluster())).byFrontend());
  }

  private Retention resume(Call call, ResumeRetentionRequest request) {
    Clock clock = policy(call, GroupRef.NONE).clock();
    while (clock.last().isSuspended()) {
      Command resume =
          new Command.SetRetentionClock(
              clock.last().tick(), call.cluster(), false, false, clock.index(), 0);
      if (call.submit(resume).asAdministrator().checkOrConflict()) {
        break;
      }
      clock = policy(call, GroupRef.NONE).clock();
    }
    return current(call, GroupRef.NONE);
  }

  private static int checkDays(int days, int min) {
    if (days < min || days > RetentionPolicy.DAYS_MAX) {
      throw new InvalidInput(
          "days",
          "days is %d; it must be from %d to %d".formatted(days, min, RetentionPolicy.DAYS_MAX));
    }
    return days;
  }

  private static GroupRef group(Call call, String name) {
    return name.isEmpty() ? GroupRef.NONE : GroupAccess.find(call, name).ref();
  }

  static RetentionPolicy policy(Call call, GroupRef group) {
    call.sync();
    return call.ask(Queries.retention(RetentionRequest.newBuilder().setGroup(group.message())));
  }

  private static Retention current(Call call, GroupRef group) {
    RetentionPolicy policy = policy(call, group);
    Clock clock = policy.clock();
    Retention.Builder retention =
        Retention.newBuilder().setCommunity(encode(policy.ruleOf(GroupRef.NONE), clock));
    if (!group.isNone()) {
      retention.setGroup(encode(policy.ruleOf(group), clock));
    }
    return retention.setSuspension(suspension(clock)).build();
  }

  static Retention.Suspension suspension(Clock clock) {
    if (clock.last().restored()) {
      return Retention.Suspension.RESTORE;
    }
    return clock.last().jumped()
        ? Retention.Suspension.CLOCK_JUMP
        : Retention.Suspension.SUSPENSION_UNSPECIFIED;
  }

  private static Retention.Rule.Builder encode(Rule rule, Clock clock) {
    long ticks = rule.ticksToWait(clock);
    return Retention.Rule.newBuilder()
        .setDays(rule.daysAt(clock))
        .setPendingDays(ticks == 0 ? 0 : rule.set().days())
        .setPendingMinutes((int) RetentionPolicy.TICK.multipliedBy(ticks).toMinutes());
  }

  private static List<TokenScope> scopes(GetRetentionRequest request) {
    return List.of(request.getGroup().isEmpty() ? TokenScope.ANY : TokenScope.READ_ACCOUNTS);
  }
}
