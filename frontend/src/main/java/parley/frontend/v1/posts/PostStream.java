package parley.frontend.v1.posts;

import io.grpc.Status;
import java.util.List;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.ResentPosts;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpeningStream;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PostingRights;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.TokenScope;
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
public final class PostStream extends OpeningStream<StreamPostsRequest, StreamPostsResponse> {
  public static final List<Rpc<Rpc.Opener<StreamPostsRequest, StreamPostsResponse>>> CALLS =
      List.of(
          Rpc.stream(
                  ParleyGrpc.getStreamPostsMethod(),
                  "POST /v1/users/{author}/posts:stream",
                  ParleyGrpc.getStreamPostsMethod().getResponseMarshaller())
              .fromAnywhere()
              .needs(TokenScope.WRITE_STATUSES));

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
        services.writer().send(Write.of().by(caller()).via(client.host()), this, this::onResult);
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
    whenCurrent(() ->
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
    if (state() == State.REFUSING) {
      return;
    }
    Draft draft = DraftRules.validate(services.rules(), Draft.of(post, author, writer));
    Command.Post command = PostPipeline.assemble(draft, defaults, services.time().nowMs());
    // Each format and each valid batch.bytes.max allow a bare text.
    if (!command.more().isEmpty()) {
      services.writer().check(Write.of(command).by(caller()).sizedBy("post.text"));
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

  private void onResult(CommandResult result) {
    Command.Post post = (Command.Post) result.command();
    long sequence = post.key().sequence();
    client().onPostDecided(result);
    services.budget().release(post);
    if (state() != State.OPEN) {
      return;
    }
    if (result.index() > 0) {
      acknowledgements.addPlaced(sequence, result.index());
    } else if (result.succeeded()) {
      acknowledgements.addEarlier(sequence);
    } else {
      refusal = result.isConflict() ? CallError.outOfSequence(SEQUENCE, sequence) : refusal(result);
      become(State.REFUSING);
    }
    loop.atEndOfTurn(acknowledge);
  }

  /**
   * Reports a rule like a missing post. A copy may have passed another host before the rule
   * changed, and only NOT_FOUND keeps released libraries from giving its sequence to their next
   * post.
   */
  private ApiError refusal(CommandResult result) {
    if (result.is(Outcome.INVALID_USER)) {
      return CallError.noUser(new NamedUser("opening.author", author));
    }
    ApiError error = PostingRights.refusal("post.", result);
    return result.verdict() instanceof Denial.Rule rule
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

  private void take(Command.Post post) {
    underWay++;
    services.budget().take(post);
    services.fairRateLimit().takePost(author, client().address());
    client().onPostTaken();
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
      whenCurrent(() -> find(upTo));
    }
  }

  private void find(long upTo) {
    // Without this limit, the stream's own new posts could hide the earlier ones.
    ask(
        reader(),
        ResentPosts.ofWriter(author, writer, acknowledgements.mustFindBefore()),
        found -> {
          acknowledgements.onFound(
              found.orElseThrow(() -> CallError.noUser(new NamedUser("author", author))), upTo);
          loop.atEndOfTurn(acknowledge);
        });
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
