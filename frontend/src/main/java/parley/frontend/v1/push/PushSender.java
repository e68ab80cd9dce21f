package parley.frontend.v1.push;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import parley.frontend.call.FrontendServices;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.push.PushSettings;
import parley.frontend.push.PushTransport;
import parley.frontend.replicas.Replicas;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.RecordKind;

/**
 * Lets phones ring while this host is the primary. It has one {@link Shift} for each epoch in which
 * its host serves. A shift goes on until another one can begin. If two hosts both believe that they
 * lead, phones ring twice. Owned by the loop.
 */
public final class PushSender implements NoticeListener, AutoCloseable {
  private static final int TICK_MS = 200;
  private static final int NAMED_SERVICES_MAX = 3;

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final Replicas replicas;
  private final PushSettings settings;
  private final PushTransport client;
  private Optional<Shift> shift = Optional.empty();

  /** The newest epoch in which a primary has served. */
  private long epoch;

  /** Creates a sender that does nothing yet. */
  public PushSender(
      FrontendLoop loop,
      FrontendServices services,
      Replicas replicas,
      PushSettings settings,
      PushTransport client) {
    this.loop = loop;
    this.services = services;
    this.replicas = replicas;
    this.settings = settings;
    this.client = client;
  }

  /** Begins to listen, unless push is off. Call it before the loop starts, or on the loop. */
  public void start(NotificationPages pages, PersonalRulesCache personal) {
    if (settings.isOn()) {
      services.timeline().onNotices(this);
      loop.every(
          TICK_MS, () -> tick(() -> new Shift(loop, services, personal, pages, settings, client)));
    }
  }

  private void tick(Supplier<Shift> shifts) {
    if (services.timeline().isStarted() && services.knows(EntryCodec.TALK_FORMAT)) {
      replicas
          .primary()
          .filter(primary -> primary.serving() && needsNewShift(primary))
          .ifPresent(primary -> changeShift(primary, shifts));
      shift.ifPresent(Shift::tick);
    }
  }

  private boolean needsNewShift(Replicas.Primary primary) {
    return primary.epoch() > epoch || shift.filter(Shift::isAheadOfItsTime).isPresent();
  }

  private void changeShift(Replicas.Primary primary, Supplier<Shift> shifts) {
    epoch = primary.epoch();
    shift.ifPresent(Shift::end);
    shift = Optional.empty();
    if (primary.host() == replicas.ownHost()) {
      shift = Optional.of(shifts.get());
      shift.get().begin();
    }
  }

  /** Returns why phones stay silent, in one line for operators; empty if nothing is wrong. */
  public String problem() {
    return shift
        .flatMap(Shift::lostService)
        .map(this::unreachable)
        .or(
            () ->
                shift.map(Shift::refusingServices).filter(all -> !all.isEmpty()).map(this::refused))
        .orElse("");
  }

  /** Quotes no reason, because strangers read the status and users choose the services. */
  private String refused(List<Refusals.Refusing> all) {
    String named =
        all.stream()
            .limit(NAMED_SERVICES_MAX)
            .map(one -> "%s (status %d)".formatted(one.service(), one.status()))
            .collect(Collectors.joining(", ", "", all.size() > NAMED_SERVICES_MAX ? ", …" : ""));
    boolean mayNeedContact =
        settings.contact().isEmpty()
            && all.stream().anyMatch(one -> one.status() == 401 || one.status() == 403);
    return "all push notifications are refused by %s; this host's frontend log has the reason%s"
        .formatted(named, mayNeedContact ? "; try push.contact in parley.conf" : "");
  }

  private String unreachable(String service) {
    // No proxy stands before the operator's own service.
    String advice =
        settings.isLocal(service)
            ? "check that it runs, and that Java trusts its certificate if it has one"
            : "name a proxy, or set push=no";
    return "phones stay silent: this host can't reach %s; %s".formatted(service, advice);
  }

  @Override
  public void onNoticed(String user) {
    shift.ifPresent(present -> present.onNews(user));
  }

  @Override
  public void onTalkChanged(String user) {
    onNoticed(user);
  }

  @Override
  public void onAnnounced(long index, GroupRef group) {
    shift.ifPresent(present -> present.onAnnounced(index, group));
  }

  @Override
  public void onPushChanged(String user) {
    shift.ifPresent(present -> present.onPushChanged(user));
  }

  @Override
  public void onPosted(int source) {
    shift.ifPresent(present -> present.onPosted(source));
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    if (kind == RecordKind.POST_ALERT) {
      onNoticed(owner);
    }
  }

  /** Needs to do nothing, because each round reads its news again. */
  @Override
  public void onRemoved(String author, long post) {}

  /** Ends all connections to push services. Call it after the loop has ended. */
  @Override
  public void close() {
    client.close();
  }
}
