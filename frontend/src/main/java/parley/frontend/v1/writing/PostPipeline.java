package parley.frontend.v1.writing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PostPlace;
import parley.frontend.replicas.PostReferences;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.ResentPosts;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.Handlers;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.RetentionPolicy;
import parley.log.SheetCommands.SheetWork;
import parley.proto.store.RetentionRequest;
import parley.proto.store.SheetAction;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Post;
import parley.proto.v1.Preferences;

/**
 * Takes a {@link Draft} to the log: validate, resolve the audience and the files, apply defaults,
 * check the size, submit, and recognize a retry. Streams, scheduled posts and messages use the
 * steps that apply to them. Every later change of a post goes through {@link #change} or {@link
 * #amendment}. Owned by the loop.
 *
 * <p>A plain post waits for no read and no thread. That is why a retry is recognized last, when the
 * log has seen its key. {@link PostReferences} resolves mentions and parents in the lane, which
 * keeps a stream's order.
 */
public record PostPipeline(
    FrontendServices services, PersonalRulesCache personal, Handlers handlers) {
  /** Overrides the fields that apply only to public posts. */
  private static final CreatePostRequest NOT_PUBLIC =
      CreatePostRequest.newBuilder()
          .setUnlisted(false)
          .setQuotePolicy(Post.Policy.EVERYBODY)
          .build();

  private static final Set<ErrorReason> PARENT_GONE =
      Set.of(ErrorReason.POST_NOT_FOUND, ErrorReason.POST_NOT_QUOTABLE);

  /** Publishes a draft, and ends the call with the post or an error. */
  public void publish(UnaryCall<?, Post> call, Draft draft) {
    DraftRules.validate(services.rules(), draft);
    if (draft.audience().isPublic() && draft.attachments().isEmpty()) {
      new Attempt(this, call, draft, new Destination(GroupRef.NONE, draft.audience().announce()), 1)
          .start();
    } else {
      handlers.run(call, draft.request(), false, steps -> resolve(call, steps, draft));
    }
  }

  private void resolve(UnaryCall<?, Post> call, Call steps, Draft draft) {
    try {
      Destination to = resolveAudience(steps, draft);
      Draft whole = resolveFiles(steps, draft, List.of());
      if (draft.attachments().poll().isPresent()) {
        steps.sync(); // A frontend that has just started does not know the cluster's time yet.
        checkRetention(steps, draft, to, services.time().nowMs());
      }
      new Attempt(this, call, whole, to, 1).start();
    } catch (ApiError e) {
      failUnlessResent(call, draft, e);
    }
  }

  /**
   * Finds who reads the post. The log checks memberships, locks and follows, so that a former
   * member's retry still finds its post.
   */
  public static Destination resolveAudience(Call call, Draft draft) {
    Draft.Audience wanted = draft.audience();
    if (wanted.isPublic()) {
      return new Destination(GroupRef.NONE, wanted.announce());
    } else if (wanted.followersOnly() && !wanted.group().isEmpty()) {
      throw new InvalidInput("group", "a post is for a group or for followers: choose one");
    } else if (wanted.followersOnly() && wanted.announce()) {
      throw new InvalidInput(
          "announce", "a followers-only post can't be an announcement: leave out 'announce'");
    }
    GroupAccess.requireReader(call, draft.author());
    return new Destination(
        wanted.followersOnly()
            ? followers(call, draft)
            : GroupAccess.find(call, wanted.group()).ref(),
        wanted.announce());
  }

  private static GroupRef followers(Call call, Draft draft) {
    call.sync();
    long replyTo = draft.more().replyTo();
    if (replyTo == 0) {
      return GroupRef.followers(call.actAs(draft.user()).id(), draft.author());
    }
    PostPlace parent = call.ask(new Lookup().command(replyTo)).post(replyTo);
    if (parent.isNone()) {
      throw CallError.noPost("reply_to", replyTo);
    }
    if (!parent.group().isFollowers()) {
      throw new InvalidInput(
          "reply_to",
          ErrorReason.REPLY_KEEPS_AUDIENCE,
          "post {index} is not followers-only, and a reply keeps its audience: send an ordinary"
              + " reply or a direct message",
          replyTo);
    }
    return parent.group();
  }

  /** Refuses a sheet from this cluster time on that retention would delete before its end. */
  public static void checkRetention(Call call, Draft draft, Destination to, long startMs) {
    long endsMs =
        draft
            .attachments()
            .poll()
            .map(it -> PollMapping.start(it, startMs).endsMs())
            .orElse(startMs);
    long seconds = TimeUnit.MILLISECONDS.toSeconds(endsMs - startMs);
    if (seconds <= Poll.DURATION_MAX.toSeconds()) {
      return;
    }
    // The log refuses an outsider, who must not learn the group's rule.
    boolean mayPost =
        PostingRights.predict(call, draft.author(), to, draft.more().isReply()) == Outcome.DONE;
    checkRetention(call, mayPost ? to.group() : GroupRef.NONE, seconds, "poll.duration_seconds");
  }

  /** Does the same for a sheet that lasts this long in a group of the caller. */
  public static void checkRetention(Call call, GroupRef group, long seconds, String field) {
    var rules = RetentionRequest.newBuilder().setGroup(group.message());
    long days =
        call.ask(Queries.retention(rules)).rules().stream()
            .mapToLong(rule -> rule.set().days())
            .filter(it -> it > 0)
            .min()
            .orElse(RetentionPolicy.DAYS_MAX);
    long limit = Math.max(days, Poll.DURATION_MAX.toDays());
    if (seconds > TimeUnit.DAYS.toSeconds(limit)) {
      throw new ApiError(
              ErrorReason.SHEET_TOO_LONG,
              "old posts are deleted here, so a sheet lasts at most {limit} days: let it end"
                  + " earlier",
              limit)
          .at(field);
    }
  }

  /** Adds the uploads that the draft names. An edited post's present pictures need no upload. */
  public static Draft resolveFiles(Call call, Draft draft, List<Picture> present) {
    Draft.Attachments wanted = draft.attachments();
    List<Picture> pictures =
        UploadedPictures.findShown(call, draft.user(), wanted.pictures(), present);
    List<Picture> documents = Documents.find(call, draft.user(), wanted.documents());
    return draft.with(draft.more().withPictures(pictures).withDocuments(documents));
  }

  /**
   * Creates the post, with its author's defaults for the fields that she has not set. Its poll
   * starts at this cluster time.
   */
  public static Command.Post assemble(Draft draft, Preferences defaults, long nowMs) {
    More more = draft.more();
    if (defaults.getSerializedSize() > 0) {
      more = more.withPlainFieldsOf(defaults).withPlainFieldsOf(draft.request());
    }
    if (!draft.audience().isPublic()) {
      more = more.withPlainFieldsOf(NOT_PUBLIC);
    }
    boolean isInGroup = !draft.audience().group().isEmpty();
    Optional<Poll> poll =
        draft
            .attachments()
            .poll()
            .map(it ->
                PollMapping.start(it, nowMs)
                    .with(sheet -> SheetMapping.addRules(sheet, it.getSheet(), isInGroup)));
    return draft.barePost().with(poll.map(more::withPoll).orElse(more));
  }

  /**
   * Returns the write for a command with a member's text. Submitting it checks its size and her
   * rate limit.
   */
  public static Write write(Command command) {
    return Write.of(command).sizedBy("text").asPost();
  }

  /**
   * Checks a member's present rights, and submits her change of a post. Blocks.
   *
   * @param user the author, or another organizer of the post's sheet, who cannot change its text
   * @return the committed command; empty if the post has changed since it was read
   */
  public static Optional<Command> change(
      Call call, String user, PublishedPost found, PostChange change) {
    CommandResult result =
        call.submit(permitted(call, user, found, change))
            .failWith(
                CallError.noPost("index", found.post().author(), found.index()),
                Outcome.NO_SUCH_POST,
                Outcome.INVALID_USER);
    return result.checkOrConflict() ? Optional.of(result.command()) : Optional.empty();
  }

  /** Does the same, but returns the write instead of submitting it. */
  public static Write permitted(Call call, String user, PublishedPost found, PostChange change) {
    String author = found.post().author();
    // Otherwise people could go on quarrelling in their old posts.
    Optional<Denial> denial =
        Denial.inThread(
                call.ask(call.readerAs(user), Lookup.rules(List.of(found.index())))
                    .rules(found.index()))
            .filter(why -> user.equals(author) || why == Denial.Rule.THREAD_CLOSED);
    if (change instanceof PostChange.End end) {
      More ended = found.more().withPoll(end.ended());
      boolean corrects = ended.isCorrected() || end.ended().isCancelled();
      return denial.isEmpty() && PostingRights.mayWriteIn(call, user, found.group())
          ? edit(call, user, found, found.post().text(), ended, corrects)
          : markedAmendment(call, found, ended);
    } else if (denial.isPresent()) {
      throw AudienceErrors.of("", denial.get());
    }
    return change instanceof PostChange.Edit edit
        ? edit(call, user, found, edit.text(), edit.more(), true)
        : step(call, user, found, change);
  }

  /**
   * The log checks the author's role, and the command's lane adds the mentions.
   *
   * @param corrects whether an announcement notifies again. An edit erases the correction before it
   */
  private static Write edit(
      Call call, String user, PublishedPost found, String text, More wanted, boolean corrects) {
    String author = found.post().author();
    if (!user.equals(author)) {
      return markedAmendment(call, found, wanted);
    }
    More more = wanted.withMentions(List.of());
    if (found.more().isAnnouncement()) {
      // A former administrator or manager may still edit, but no longer notifies everybody.
      Destination everybody = new Destination(found.group(), true);
      more =
          more.withAnnouncement(
              true,
              corrects && PostingRights.predict(call, author, everybody, false) == Outcome.DONE);
    }
    return write(new Command.EditPost(author, found.index(), text, more, found.readIndex()))
        .in(found.group());
  }

  /** Marks the post as edited for an organizer whose edit the log would refuse. */
  private static Write markedAmendment(Call call, PublishedPost found, More more) {
    long nowMs = call.services().time().nowMs();
    return write(
            Command.EditPost.amending(found.index(), found.post(), more, found.readIndex(), nowMs))
        .byFrontend()
        .in(found.group());
  }

  private static Write step(Call call, String user, PublishedPost found, PostChange change) {
    if (!PostingRights.mayWriteIn(call, user, found.group())) {
      throw AudienceErrors.notManager(found.group());
    }
    String author = found.post().author();
    SheetAction.Builder action = SheetAction.newBuilder();
    SheetWork step;
    if (change instanceof PostChange.AnswerRemoval removal) {
      action.getRemoveBuilder().setAnswer(removal.answer());
      step = new SheetWork(author, found.index(), action, 0).telling(List.of(removal.owner()));
    } else if (change instanceof PostChange.AnswerGiven given) {
      action.getAnsweredBuilder();
      step = new SheetWork(author, found.index(), action, 0).telling(List.of(given.owner()));
    } else {
      call.requireRoom("reminders");
      action.getRemindBuilder().setAskedMs(call.services().time().nowMs());
      step =
          new SheetWork(author, found.index(), action, ((PostChange.Reminder) change).replaces());
    }
    Write write = Write.of(step.causedBy(user)).in(found.group()).sizedBy("index");
    return user.equals(author) ? write : write.byFrontend();
  }

  /**
   * Returns the write for a change that adds no word of a member, and so needs no right to post.
   */
  public static Write amendment(PublishedPost found, More more) {
    return Write.of(Command.EditPost.amending(found.index(), found.post(), more, found.readIndex()))
        .byFrontend()
        .in(found.group());
  }

  /**
   * Submits a post with cached defaults. If the log has newer ones, the next attempt has the same
   * key.
   */
  private record Attempt(
      PostPipeline pipeline, UnaryCall<?, Post> call, Draft draft, Destination to, int number) {
    void start() {
      pipeline.personal.read(draft.author(), call, this::submit);
    }

    private void submit(PersonalRules rules) {
      Command.Post post = assemble(draft, rules.defaults(), call.services().time().nowMs());
      Write write = write(post).to(to).ifDefaultsAt(rules.defaultsIndex());
      Runnable send = () -> call.submit(write, this::answer);
      if (to.isDeed() && to.group().isNone()) {
        call.whenCurrent(send);
      } else {
        send.run();
      }
    }

    private void answer(CommandResult result) {
      Command.Post post = (Command.Post) result.command();
      boolean isKeyTaken = draft.hasContentKey() && result.kind() == CommandResult.Kind.DUPLICATE;
      if (result.succeeded() && !isKeyTaken) {
        reply(
            new LoggedPost(result.index(), to.isDeed() ? post.asAnnouncement() : post, to.group()));
      } else if (result.kind() == CommandResult.Kind.REFUSED) {
        failUnlessResent(call, draft, PostingRights.refusal("", result));
      } else if (number == CallError.CONFLICTS_MAX) {
        call.fail(CallError.tooManyConflicts());
      } else if (draft.hasContentKey()) {
        unlessRepeated(call, draft, this::retry);
      } else {
        call.whenCurrent(() -> retry(draft));
      }
    }

    private void retry(Draft next) {
      new Attempt(pipeline, call, next, to, number + 1).start();
    }

    /** Answers a retry with the first copy, or without an index if that is too old to find. */
    private void reply(LoggedPost sent) {
      if (sent.index() > 0) {
        call.reply(PostMapping.encode(sent));
        return;
      }
      Query<Post> first =
          ResentPosts.of(sent.post(), sent.group())
              .map(found -> found.orElseThrow(() -> CallError.noUser(draft.user())))
              .map(found -> PostMapping.encode(found.getOrDefault(draft.key().sequence(), sent)));
      call.whenCurrent(() -> call.ask(call.reader(), first, call::reply));
    }
  }

  /** Answers with the post that a draft repeats, or else continues with the writer's next key. */
  private static void unlessRepeated(UnaryCall<?, Post> call, Draft draft, Consumer<Draft> then) {
    Consumer<ContentKeys.Earlier> answer =
        earlier ->
            earlier
                .first()
                .flatMap(found -> found.logged(found.commands().firstKey()))
                .ifPresentOrElse(
                    first -> call.reply(PostMapping.encode(first)),
                    () -> then.accept(earlier.next()));
    call.whenCurrent(
        () -> call.ask(call.reader(), ContentKeys.earlier(call, draft, ResentPosts::at), answer));
  }

  /**
   * A reply has its parent's audience. Once the parent is gone, a retry must look in all audiences.
   */
  private static void failUnlessResent(UnaryCall<?, Post> call, Draft draft, ApiError error) {
    Principal caller = call.caller();
    if (draft.hasContentKey() && caller.proves(draft.author())) {
      unlessRepeated(call, draft, next -> call.fail(error));
      return;
    }
    if (!draft.more().isReply()
        || !caller.readsGroups()
        || !caller.proves(draft.author())
        || !PARENT_GONE.contains(error.reason())) {
      call.fail(error);
      return;
    }
    Consumer<Optional<LoggedPost>> answer =
        first -> call.reply(PostMapping.encode(first.orElseThrow(() -> error)));
    ReadBarrier.whenAdmitted(
        call,
        draft.user(),
        own -> call.ask(call.reader(), ResentPosts.notPublic(own.id(), draft.key()), answer));
  }
}
