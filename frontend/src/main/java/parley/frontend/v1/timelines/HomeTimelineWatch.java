package parley.frontend.v1.timelines;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import parley.frontend.call.EncodedMarshaller;
import parley.frontend.call.Principal;
import parley.frontend.call.StreamCall;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.delivery.Destinations;
import parley.frontend.delivery.Fanout;
import parley.frontend.delivery.Followees;
import parley.frontend.delivery.NoticeRouter;
import parley.frontend.delivery.Selection;
import parley.frontend.delivery.Subscriber;
import parley.frontend.delivery.Subscription;
import parley.frontend.delivery.TimelineEvent;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.notifications.KnownKinds;
import parley.frontend.v1.notifications.UnreadCount;
import parley.frontend.v1.pages.EditedPostReader;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.posts.PollWatches;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpeningStream;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.frontend.v1.talks.TalkReader;
import parley.log.GroupRef;
import parley.log.ReadRule;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse.WatchedPoll;

/**
 * Serves one WatchHomeTimeline: a subscription that begins behind a cursor. It keeps at most one
 * edited post. Posts that a slow client cannot take are read again later. Owned by the loop.
 */
public final class HomeTimelineWatch extends OpeningStream<WatchHomeTimelineRequest, byte[]>
    implements Subscriber, PollWatches.Watcher {
  public static final List<Rpc<Rpc.Opener<WatchHomeTimelineRequest, byte[]>>> CALLS =
      List.of(
          Rpc.stream(
                  ParleyGrpc.getWatchHomeTimelineMethod(),
                  "GET /v1/users/{user}/home/events",
                  new EncodedMarshaller())
              .needs(TokenScope.READ_STATUSES));

  private final CatchUpBuffer buffer;
  private final LiveFilters filters;
  private final OpenWatches openWatches;
  private final PollWatches polls;
  private final Inboxes inboxes;
  private final NoticeRouter notices;
  private final TalkReader talks;
  private final EditedPostReader editedPosts;

  /** The user whom the request names. */
  private NamedUser user;

  /** Null until the stream is open. */
  private Subscription subscription;

  private Runnable unregister = () -> {};
  private boolean sentLately;

  /** Whether the client keeps its inbox, and the subscription has never been live. */
  private boolean mayHaveMissedNews;

  /** The kinds of posts that the client wants. */
  private Selection selection;

  /** Null until the client has sent its request. */
  private WatchHomeTimelineRequest wanted;

  private UnreadCount.Owner inboxOwner;

  /** The notice of an edit that all later events wait for; null if there is none. */
  private byte[] editNotice;

  /** The post for that notice; null until it has been read. */
  private EditedPostReader.Result editedPost;

  /** The user as a reader of messages; null unless the client has proved to be this user. */
  private Reader ofTalks;

  /** The newest state of the inbox that the client has not got yet; null if there is none. */
  private byte[] inbox;

  /** The index of the newest announcement that the client has not got yet; 0 if there is none. */
  private long announcementIndex;

  public HomeTimelineWatch(
      PersonalRulesCache personal,
      UserNames userNames,
      OpenWatches openWatches,
      PollWatches polls,
      Inboxes inboxes,
      NoticeRouter notices,
      TalkReader talks,
      EditedPostReader editedPosts,
      StreamCall<WatchHomeTimelineRequest, byte[]> client) {
    super(userNames, client);
    this.buffer = new CatchUpBuffer(client);
    this.filters = new LiveFilters(personal, this);
    this.openWatches = openWatches;
    this.polls = polls;
    this.inboxes = inboxes;
    this.notices = notices;
    this.talks = talks;
    this.editedPosts = editedPosts;
    client.request(1);
  }

  @Override
  protected void onFirst(WatchHomeTimelineRequest request) {
    user = NamedUser.checked(services.rules(), "user", request.getUser());
    selection =
        new Selection(
            false,
            request.getFewerReplies(),
            request.getWithBoosts(),
            request.getWithOwn(),
            request.getWithMessages(),
            request.getWithLists());
    wanted = request;
    openWatches.setOpening(this, true);
    inboxOwner =
        new UnreadCount.Owner(
            user.name(),
            request.getWithMessages(),
            KnownKinds.of(request),
            readerAs(user.name()).readsGroups(),
            request.getCountAnnouncements());
    if (!request.getCursor().isEmpty()) {
      ResumeToken.Place cursor = ResumeToken.CURSOR.read("cursor", request.getCursor());
      long index = cursor.numbers()[0];
      ReadBarrier.whenReached(
          this, cursor.field(), cursor.cluster(), index, () -> admit(() -> index));
    } else if (client().isConfirmed()) {
      admit(this::indexAtArrival);
    } else {
      whenCurrent(() -> admit(this::indexAtArrival));
    }
  }

  private long indexAtArrival() {
    AppliedTimeline timeline = services.timeline();
    return client()
        .arrival()
        .map(arrival ->
            timeline.indexBeforePostsSince(arrival.index(), arrival.timeMs(), arrival.queuedMs()))
        .orElseGet(timeline::appliedIndex);
  }

  @Override
  protected void onEnd() {
    openWatches.setOpening(this, false);
    unregister.run();
    polls.remove(this);
    if (subscription != null) {
      fanout().close(subscription);
      notices.remove(user.name(), subscription);
      inboxes.close(inboxOwner, this);
    }
  }

  @Override
  public void onReady() {
    buffer.releaseIfEmpty();
    maybeSendEdit();
    maybeSendInbox();
    if (subscription != null) {
      notices.onReady(subscription);
      fanout().onReady(subscription);
    }
  }

  @Override
  public boolean isReady() {
    return editNotice == null && canSend();
  }

  private boolean canSend() {
    return buffer.isReady() && !isInDoubt() && !filters.isLoading();
  }

  @Override
  public void deliver(long index, TimelineEvent.Posted post, Destinations to) {
    send(
        filters.mark(
            HomeTimelineMessages.addressed(HomeTimelineMessages.post(cluster(), index, post), to)));
  }

  @Override
  public void deliverBoost(
      long index, TimelineEvent.Boosted boost, TimelineEvent.Posted post, Destinations to) {
    send(
        filters.mark(
            HomeTimelineMessages.addressed(
                HomeTimelineMessages.boost(cluster(), index, boost, post), to)));
  }

  @Override
  public void deliverNotice(long index, byte[] notice) {
    send(HomeTimelineMessages.notice(cluster(), notice, index));
  }

  @Override
  public void deliverEdit(long index, TimelineEvent.Edited edit) {
    if (!wanted.getWithFilters() || !wanted.getWithEditedPosts()) {
      deliverNotice(index, edit.notice());
      return;
    }
    editNotice = HomeTimelineMessages.notice(cluster(), edit.notice(), index);
    editedPosts.read(
        this,
        user.name(),
        edit.post(),
        result -> {
          editedPost = result;
          onReady();
        });
  }

  private void maybeSendEdit() {
    if (editedPost == null || !isPending() || !canSend()) {
      return;
    }
    if (editedPost instanceof EditedPostReader.Shown shown) {
      send(
          HomeTimelineMessages.editWith(
              editNotice, filters.mark(shown.post(), shown.root()), shown.followsAuthor()));
    }
    editNotice = null;
    editedPost = null;
  }

  @Override
  public void deliverMessage(long index, TimelineEvent.Messaged message, List<String> others) {
    send(
        filters.mark(
            HomeTimelineMessages.messageWith(cluster(), message.encoded(), index, others)));
  }

  @Override
  public void deliverGroupsChanged(long index) {
    send(HomeTimelineMessages.groupsChanged(cluster(), index));
  }

  @Override
  public void deliverPoll(WatchedPoll poll) {
    send(HomeTimelineMessages.poll(cluster(), poll, fanout().position(subscription)));
  }

  @Override
  public void readSeat(long talk, Consumer<Boolean> then) {
    ask(ofTalks, new Lookup().talk(talk), found -> then.accept(found.reply().getTalksCount() > 0));
  }

  @Override
  public boolean supervisesTalks() {
    return caller() instanceof Principal.SignedIn reader
        && ReadRule.supervisesTalks(services.settings(), reader.isOfficial());
  }

  @Override
  public void whenCurrent(Runnable then) {
    super.whenCurrent(then);
  }

  @Override
  public void onCaughtUp() {
    if (mayHaveMissedNews) {
      mayHaveMissedNews = false;
      guard(() -> inboxes.onCaughtUp(inboxOwner, this, subscription));
    }
  }

  @Override
  public void hold(long bytes) {
    client().hold(bytes);
  }

  @Override
  public void onBacklogDamaged() {
    abort(DATA_LOSS);
  }

  @Override
  public void onDeliveryFailed(RuntimeException why) {
    onThrown(why);
  }

  @Override
  public void onUserRemoved() {
    fail(CallError.noUser(user));
  }

  @Override
  public void onRecordChanged(RecordKind kind, long key) {
    guard(() -> filters.onRecordChanged(kind, key));
  }

  /** Sends the number of unread notifications as soon as the client can take it. */
  void deliverInbox(byte[] message) {
    inbox = message;
    maybeSendInbox();
  }

  /** Keeps an announcement for {@link #maybeSendInbox}. Returns whether the client wants it. */
  boolean noteAnnouncement(long index, GroupRef group) {
    boolean isWanted = wanted.getWithAnnouncements() && isIn(group);
    if (isWanted) {
      announcementIndex = index;
    }
    return isWanted;
  }

  /** Returns whether the client reads in a group, or outside groups. */
  boolean isIn(GroupRef group) {
    return group.isNone() || subscription.isIn(group.id());
  }

  boolean isInEvenHidden(GroupRef group) {
    return subscription.isInEvenHidden(group.id());
  }

  void maybeSendInbox() {
    if (isReady()) {
      filters.reportChange(buffer::send);
    }
    if (announcementIndex != 0 && isReady()) {
      buffer.send(HomeTimelineMessages.announcement(announcementIndex));
      announcementIndex = 0;
    }
    if (inbox != null && isReady()) {
      buffer.send(inbox);
      inbox = null;
    }
  }

  /**
   * Moves the client's cursor, if nothing else has since the last call. Call it regularly. A client
   * that comes back later then needs less of the log.
   */
  private void tick() {
    if (!sentLately && isReady()) {
      buffer.send(HomeTimelineMessages.cursor(cluster(), fanout().position(subscription)));
    }
    sentLately = false;
  }

  /**
   * @param start returns the index behind which the stream begins
   */
  private void admit(LongSupplier start) {
    Consumer<Reader> proven =
        reader -> {
          ofTalks = reader;
          endWithToken();
          readFollowees(start.getAsLong());
        };
    enterCached(
        user,
        account -> {
          if (account.isProtected() && inboxOwner.withGroups()) {
            selection =
                selection.with(
                    wanted.getWithHiddenGroups() ? Selection.Groups.ALL : Selection.Groups.IN_HOME);
            // This also covers the removal of the password, which ends all memberships.
            endWithToken();
          }
          if (selection.withMessages()) {
            talks.ifProven(this, user, account, proven);
          } else {
            readFollowees(start.getAsLong());
          }
        });
  }

  private void readFollowees(long index) {
    if (wanted.getWithFilters()) {
      filters.prefetch(user.name());
    }
    services
        .replicas()
        .readFollowees(
            readerAs(user.name()),
            this,
            followees -> open(followees, index),
            () -> fail(CallError.noUser(user)));
  }

  private void open(Followees followees, long index) {
    if (!isPending()) {
      return;
    }
    become(State.OPEN);
    openWatches.setOpening(this, false);
    subscription = fanout().subscribeFrom(index, followees, selection, this);
    send(
        wanted.getWithStartIndex()
            ? HomeTimelineMessages.start(cluster(), index)
            : HomeTimelineMessages.cursor(cluster(), index));
    unregister =
        openWatches.add(user.name(), fanout().blocksOf(subscription), () -> guard(this::tick));
    if (wanted.getWithFilters()) {
      filters.start(user.name());
    }
    boolean fewerNotices = wanted.getWithBoosts() && wanted.getFewerNotices();
    if (fewerNotices) {
      notices.add(user.name(), subscription);
    }
    // A flag of its own would make hosts of release 1.5 refuse the stream.
    if (fewerNotices && selection.withGroups()) {
      polls.add(this);
    }
    fanout().start(subscription);
    if (wanted.getWithInbox()) {
      mayHaveMissedNews = wanted.getKeepsInbox() && !wanted.getCursor().isEmpty();
      inboxes.open(inboxOwner, this, mayHaveMissedNews);
    }
    if (fewerNotices && !wanted.getCursor().isEmpty()) {
      notices.onResumed(subscription);
    }
  }

  /** Sends a message that moves the client's cursor. */
  private void send(byte[] message) {
    buffer.send(message);
    sentLately = true;
  }

  private long cluster() {
    return services.timeline().cluster();
  }

  private Fanout fanout() {
    return services.timeline().fanout();
  }
}
