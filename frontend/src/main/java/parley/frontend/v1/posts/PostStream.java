package parley.frontend.v1.posts;

import io.grpc.Status;
import java.util.List;
import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Refusals;
import parley.frontend.call.StreamCall;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpeningStream;
import parley.frontend.v1.steps.PostingRights;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.StreamPostsRequest.NewPost;
import parley.proto.v1.StreamPostsRequest.Opening;
import parley.proto.v1.StreamPostsResponse;

/**
 * Serves one StreamPosts. Owned by the loop.
 *
 * <p>A post is under way from its arrival until its acknowledgement is sent. So a client that does
 * not read acknowledgements cannot send further posts. The text is kept only until the post has an
 * index. Posts that were taken are committed, even if the stream breaks.
 */
public final class PostStream extends OpeningStream<StreamPostsRequest, StreamPostsResponse>
    implements OutcomeListener {
  public static final List<Rpc<Rpc.Opener<StreamPostsRequest, StreamPostsResponse>>> CALLS =
      List.of(
          Rpc.stream(
              ParleyGrpc.getStreamPostsMethod(),
              "POST /v1/users/{author}/posts:stream",
              ParleyGrpc.getStreamPostsMethod().getResponseMarshaller()));

  private static final String SEQUENCE = "post.sequence";

  private final PersonalRulesCache personal;
  private final FrontendLoop loop;
  private final CommandLane commands;
  private final Acknowledgements acknowledgements = new Acknowledgements();
  private final Runnable acknowledge = () -> guard(this::acknowledge);
  private String author;
  private long writer;
  private Preferences defaults = Preferences.getDefaultInstance();

  /** While REFUSING: the error that ends the stream, after all earlier posts are acknowledged. */
  private ApiError refusal;

  /** How many messages the client may still send. */
  private int requested;

  /** How many posts were taken and not acknowledged. */
  private int underWay;

  public PostStream(
      PersonalRulesCache personal,
      UserNames userNames,
      FrontendLoop loop,
      StreamCall<StreamPostsRequest, StreamPostsResponse> client) {
    super(userNames, client);
    this.personal = personal;
    this.loop = loop;
    this.commands =
        services
            .commands(client.caller(), client.host(), Destination.COMMUNITY, this)
            .ownedBy(client);
    services.budget().addStream();
    request(1);
  }

  @Override
  protected void onFirst(StreamPostsRequest message) {
    requested--;
    if (!message.hasOpening()) {
      throw new InvalidInput("opening", "the first message must have an opening");
    }
    Opening opening = message.getOpening();
    services.rules().checkAsked("opening.author", opening.getAuthor());
    if (opening.getWriter() == 0) {
      throw new InvalidInput(
          "opening.writer", "the opening.writer can't be 0: choose a random number");
    }
    author = opening.getAuthor();
    writer = opening.getWriter();
    whenCurrent(
        () ->
            enter(
                new NamedUser("opening.author", author),
                account -> personal.read(author, this, this::open)));
  }

  @Override
  protected void onFurther(StreamPostsRequest message) {
    requested--;
    if (!message.hasPost()) {
      throw new InvalidInput("post", "each message after the first must have a post");
    }
    NewPost post = message.getPost();
    if (post.getSequence() < 1) {
      throw new InvalidInput(
          SEQUENCE,
          "the post.sequence is %d; the first post of a writer has 1"
              .formatted(post.getSequence()));
    }
    services.rules().checkPost("post.", post.getText(), post.getWarning());
    if (state() == State.REFUSING) {
      return;
    }
    More more = PostMapping.withDefaults(PostMapping.readMore("post.", post), post, defaults);
    if (post.hasPoll()) {
      PollMapping.check("post.poll", post.getPoll());
      more = more.withPoll(PollMapping.start(post.getPoll(), services.time().nowMs()));
    }
    Command.Post command =
        PostMapping.command(
                author,
                post.getText(),
                "post.author_time",
                post.getAuthorTime(),
                post.hasAuthorTime(),
                writer,
                post.getSequence())
            .with(more);
    if (!services.knows(more.format())) {
      fail(FrontendServices.notYet(more.format()));
      return;
    }
    if (post.hasPoll()) {
      services.checkFits("post.text", caller(), command);
    }
    take(command);
    maybeRequest();
  }

  @Override
  protected void onLast() {
    maybeEnd();
  }

  @Override
  public void onReady() {
    loop.atEndOfTurn(acknowledge);
  }

  @Override
  public void onOutcome(Command command, Outcome outcome, long index) {
    Command.Post post = (Command.Post) command;
    services.budget().release(post);
    if (state() != State.OPEN) {
      return;
    }
    switch (outcome) {
      case DONE -> {
        if (index > 0) {
          acknowledgements.addPlaced(post.key().sequence(), index);
        } else {
          acknowledgements.addEarlier(post.key().sequence());
        }
      }
      case ALREADY_POSTED -> acknowledgements.addEarlier(post.key().sequence());
      case INVALID_USER -> refuse(CallError.noUser(new NamedUser("opening.author", author)));
      case NOT_PROVEN -> refuse(CallError.mayNotActAs(caller(), author));
      case NOT_STAFF -> refuse(Refusals.postReserved());
      case NO_SUCH_POST -> refuse(CallError.noReferredPost("post.", post));
      case OUT_OF_SEQUENCE -> refuse(CallError.outOfSequence(SEQUENCE, post.key().sequence()));
      default -> refuse(CallError.unexpected(outcome));
    }
    loop.atEndOfTurn(acknowledge);
  }

  @Override
  public void onDenied(Command command, Denial why) {
    services.budget().release((Command.Post) command);
    if (state() == State.OPEN) {
      refuse(refusal(why));
      loop.atEndOfTurn(acknowledge);
    }
  }

  /**
   * Reports a rule like a missing post. A copy may have passed another host before the rule
   * changed, and only NOT_FOUND keeps released libraries from giving its sequence to their next
   * post.
   */
  private static ApiError refusal(Denial why) {
    ApiError error = PostingRights.refusal("post.", why);
    return why instanceof Denial.Rule rule
        ? new ApiError(ErrorReason.POST_NOT_FOUND, error.status().getDescription())
            .at(rule == Denial.Rule.QUOTES_LIMITED ? "post.quote_of" : "post.reply_to")
        : error;
  }

  @Override
  protected void onEnd() {
    services.budget().removeStream();
  }

  private void open(PersonalRules own) {
    defaults = own.defaults();
    become(State.OPEN);
    maybeRequest();
    maybeEnd();
  }

  private void refuse(ApiError error) {
    refusal = error;
    become(State.REFUSING);
  }

  private void take(Command.Post post) {
    underWay++;
    services.budget().take(post);
    services.fairRateLimit().takePost(author, client().address());
    commands.add(post);
  }

  private void acknowledge() {
    if (!client().isReady()) {
      return;
    }
    StreamPostsResponse response = acknowledgements.poll();
    if (response.getAcknowledgementsCount() > 0) {
      client().send(response);
      underWay -= response.getAcknowledgementsCount();
      maybeRequest();
    }
    maybeFind();
    maybeEnd();
  }

  /**
   * Searches for posts that were committed before. One search mostly finds everything that a client
   * sends again.
   */
  private void maybeFind() {
    if (acknowledgements.maybeSearch()) {
      long upTo = acknowledgements.mustFindUpTo();
      new ResentPostLookup(this, author, GroupRef.NONE, writer)
          .find(
              // Without this limit, the stream's own new posts could hide the earlier ones.
              acknowledgements::mustFindBefore,
              found -> {
                acknowledgements.onFound(found, upTo);
                loop.atEndOfTurn(acknowledge);
              });
    }
  }

  private void maybeRequest() {
    if (state() == State.OPEN) {
      client().inTurn(author, () -> request(services.budget().grant(underWay, requested)));
    }
  }

  private void request(int messages) {
    if (messages > 0) {
      requested += messages;
      client().request(messages);
    }
  }

  private void maybeEnd() {
    if (state() == State.REFUSING && acknowledgements.isEmpty()) {
      fail(refusal);
    } else if (state() == State.OPEN && client().isHalfClosed() && underWay == 0) {
      end(Status.OK);
    }
  }
}
