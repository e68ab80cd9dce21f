package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.FollowersAudience;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.Handlers;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.PostingRights;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.RequestIds;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.store.HistoryReply;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.DeletePostResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Creates and deletes posts. Each request_id stands for a writer that posts only once. */
public record PostMethods(
    FrontendServices services, PersonalRulesCache personal, Handlers handlers, PostSender sender) {
  public static final List<Rpc<PostMethods>> CALLS =
      List.of(
          Rpc.onLoop(
              ParleyGrpc.getCreatePostMethod(),
              "POST /v1/users/{author}/posts",
              PostMethods::create),
          Rpc.onLoop(
                  ParleyGrpc.getCreateGroupPostMethod(),
                  "POST /v1/groups/{group}/posts",
                  PostMethods::createInGroup)
              .since(EntryCodec.GROUP_FORMAT),
          Rpc.onLoop(
                  ParleyGrpc.getCreateFollowersPostMethod(),
                  "POST /v1/users/{author}/followers-posts",
                  PostMethods::createForFollowers)
              .since(EntryCodec.PROTECTED_FORMAT),
          Rpc.of(
              ParleyGrpc.getDeletePostMethod(),
              "DELETE /v1/users/{author}/posts/{index}",
              PostMethods::delete));

  private static final long SEQUENCE = 1;

  void create(UnaryCall<?, Post> call, CreatePostRequest request) {
    create(call, request, Optional.empty());
  }

  private void createInGroup(UnaryCall<?, Post> call, CreateGroupPostRequest request) {
    services.rules().checkAsked("group", request.getGroup());
    if (!request.hasPost()) {
      throw new InvalidInput("post", ErrorReason.FIELD_EMPTY, "the request has no post");
    }
    create(
        call,
        notPublic(request.getPost()),
        Optional.of(
            blocking -> {
              // The log checks the membership, so that a former member's retry still finds its
              // post.
              GroupAccess.requireReader(blocking, request.getPost().getAuthor());
              return GroupAccess.find(blocking, request.getGroup()).ref();
            }));
  }

  private void createForFollowers(UnaryCall<?, Post> call, CreatePostRequest request) {
    create(
        call,
        notPublic(request),
        Optional.of(blocking -> FollowersAudience.find(blocking, request)));
  }

  private void create(
      UnaryCall<?, Post> call,
      CreatePostRequest request,
      Optional<Function<Call, GroupRef>> audience) {
    Command.Post post = check(services.rules(), request);
    More more = More.decode(post.more());
    if (request.getPicturesCount() == 0
        && request.getDocumentsCount() == 0
        && !request.hasPoll()
        && audience.isEmpty()) {
      submit(call, new Destination(GroupRef.NONE, request.getAnnounce()), post, more, request, 0);
      return;
    }
    NamedUser author = new NamedUser("author", post.author());
    handlers.run(
        call,
        request,
        false,
        blocking -> {
          GroupRef group = audience.map(find -> find.apply(blocking)).orElse(GroupRef.NONE);
          Destination to = new Destination(group, request.getAnnounce());
          List<Picture> shown =
              UploadedPictures.findShown(blocking, author, request.getPicturesList(), List.of());
          More whole =
              more.withPictures(shown)
                  .withDocuments(Documents.find(blocking, author, request.getDocumentsList()));
          if (request.hasPoll()) {
            // A frontend that has just started does not know the cluster's time yet.
            blocking.sync();
            whole = whole.withPoll(PollMapping.start(request.getPoll(), services.time().nowMs()));
          }
          if (audience.isPresent() || whole.format() >= EntryCodec.POLL_FORMAT) {
            services.checkFits("text", call.caller(), to, post.with(whole));
          }
          submit(call, to, post, whole, request, 0);
        });
  }

  /** Overrides the fields and the defaults that apply only to public posts. */
  public static CreatePostRequest notPublic(CreatePostRequest request) {
    PostMapping.readMore("", request); // Refuses a bad value before it is overridden.
    return request.toBuilder().setUnlisted(false).setQuotePolicy(Post.Policy.EVERYBODY).build();
  }

  /** Validates a request, and returns its post without files and poll. */
  public static Command.Post check(InputRules rules, CreatePostRequest request) {
    rules.checkAsked("author", request.getAuthor());
    rules.checkPost("", request.getText(), request.getWarning());
    RequestIds.check(request.getRequestId());
    More more = PostMapping.readMore("", request);
    Command.Post post =
        PostMapping.command(
            request.getAuthor(),
            request.getText(),
            "author_time",
            request.getAuthorTime(),
            request.hasAuthorTime(),
            RequestIds.writer(request.getRequestId()),
            SEQUENCE);
    if (request.hasPoll()) {
      PollMapping.check("poll", request.getPoll());
    }
    UploadedPictures.checkShown(request.getPicturesList());
    Documents.check(request.getDocumentsList());
    return post.with(more);
  }

  /**
   * Takes the defaults from the cache, so a post waits for no read. If the log has newer ones, it
   * refuses the post, which is then sent again with the same key.
   */
  private void submit(
      UnaryCall<?, Post> call,
      Destination to,
      Command.Post bare,
      More more,
      CreatePostRequest request,
      int conflicts) {
    OutcomeListener answer =
        (sent, outcome, index) -> {
          if (outcome != Outcome.OUT_OF_SEQUENCE) {
            onOutcome(call, to, sent, outcome, index);
          } else if (conflicts + 1 == CallError.CONFLICTS_MAX) {
            call.fail(CallError.tooManyConflicts());
          } else {
            call.whenCurrent(() -> submit(call, to, bare, more, request, conflicts + 1));
          }
        };
    personal.read(
        bare.author(),
        call,
        rules -> {
          More whole = PostMapping.withDefaults(more, request, rules.defaults());
          whenPossible(
              call,
              to,
              whole,
              () -> sender.send(call, to, bare.with(whole), rules.defaultsIndex(), answer));
        });
  }

  private void whenPossible(UnaryCall<?, Post> call, Destination to, More more, Runnable send) {
    if (to.isDeed() && to.group().isNone()) {
      ReadBarrier.whenCurrent(call, EntryCodec.TALK_FORMAT, send);
    } else {
      ReadBarrier.whenKnown(call, more.format(), send);
    }
  }

  private void onOutcome(
      UnaryCall<?, Post> call, Destination to, Command sent, Outcome outcome, long index) {
    GroupRef group = to.group();
    Command.Post command = (Command.Post) sent;
    LoggedPost post =
        new LoggedPost(index, to.isDeed() ? command.asAnnouncement() : command, group);
    if (outcome != Outcome.DONE && outcome != Outcome.ALREADY_POSTED) {
      call.fail(PostingRights.refusal(call.caller(), to, command, outcome));
    } else if (post.index() > 0) {
      call.reply(PostMapping.encode(post));
    } else {
      replyWithOriginal(call, post);
    }
  }

  /**
   * @param unplaced the reply if the original post can no longer be found
   */
  private void replyWithOriginal(UnaryCall<?, Post> call, LoggedPost unplaced) {
    Command.Post post = unplaced.post();
    new ResentPostLookup(call, post.author(), unplaced.group(), post.key().writer())
        .findSingle(
            found -> call.reply(PostMapping.encode(found.getOrDefault(SEQUENCE, unplaced))));
  }

  /** Reads the post before it removes it, because the state machine does not know who wrote it. */
  private DeletePostResponse delete(Call call, DeletePostRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.requireRule(request.getRule());
    call.sync();
    ApiError gone = CallError.noPost("index", author.name(), index);
    if (index > call.asOf()) {
      throw gone;
    }
    LoggedPost found =
        findInGroup(call, author, index)
            .or(() -> findPublic(call, author, index))
            .orElseThrow(() -> gone);
    Command.Post post = found.post();
    boolean moderates =
        found.group().isNone()
            ? call.caller().administers() && !call.caller().mayActAs(post.author())
            : !call.caller().proves(post.author());
    List<Command> commands = new ArrayList<>();
    if (request.getKeepPictures() && !moderates) {
      commands.addAll(UploadedPictures.renewals(post));
    }
    commands.add(
        Command.RemovePost.of(post, index, !commands.isEmpty(), services.logFormat().getAsInt()));
    call.submitAll(new Destination(found.group(), moderates), commands, request.getRule())
        .get(commands.size() - 1)
        .failWith(gone, Outcome.NO_SUCH_POST, Outcome.INVALID_USER)
        .in(found.group())
        .check();
    return DeletePostResponse.getDefaultInstance();
  }

  private static Optional<LoggedPost> findPublic(Call call, NamedUser author, long index) {
    Reader reader = call.caller().administers() ? Reader.HOST : call.reader();
    HistoryReply newest =
        call.ask(reader, Queries.newestPosts(author.name(), GroupRef.NONE, index, 1));
    author.requireKnown(newest.getUnknownUser());
    return LoggedPost.all(newest).stream().filter(post -> post.index() == index).findFirst();
  }

  /**
   * Finds a group's post for its author, for a manager, and for an administrator if an open report
   * has it. Fails for other members who can read it.
   */
  private static Optional<LoggedPost> findInGroup(Call call, NamedUser author, long index) {
    Principal caller = call.caller();
    if (!caller.readsGroups() && !caller.administers()) {
      return Optional.empty();
    }
    return call.ask(Reader.HOST.withGroups(), Lookup.post(index))
        .filter(found -> !found.group().isNone() && found.post().author().equals(author.name()))
        .filter(found -> mayDelete(call, found));
  }

  private static boolean mayDelete(Call call, LoggedPost found) {
    Principal caller = call.caller();
    GroupRef group = found.group();
    boolean isAuthor = caller.readsGroups() && caller.proves(found.post().author());
    boolean hasRole =
        caller.readsGroups()
            && call.ask(Queries.group(group.id()))
                .filter(it -> it.isManager() || it.isMember() && isAuthor)
                .isPresent();
    if (!hasRole && isAuthor) {
      call.requireFormat(EntryCodec.STRICT_FORMAT);
    }
    if (hasRole || isAuthor || caller.administers() && call.isReported(found.index())) {
      return true;
    }
    if (!group.isFollowers() && call.ask(Lookup.post(found.index())).isPresent()) {
      throw GroupAccess.notManager(group);
    }
    return false;
  }
}
