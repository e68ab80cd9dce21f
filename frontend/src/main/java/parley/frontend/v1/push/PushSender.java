package parley.frontend.v1.push;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import parley.frontend.background.PrimaryRole;
import parley.frontend.call.FrontendServices;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.push.PushSettings;
import parley.frontend.push.PushTransport;
import parley.frontend.v1.notifications.NotificationMethods;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.log.GroupRef;
import parley.log.RecordKind;

/**
 * Sends push notifications while this host is the primary, with one {@link Shift} for each term. If
 * two terms overlap, a notification may repeat. It ignores removals, because each round reads its
 * news again. Owned by the loop.
 */
public final class PushSender implements PrimaryRole.Work, NoticeListener, AutoCloseable {
  private static final int NAMED_SERVICES_MAX = 3;

  private final FrontendLoop loop;
  private final FrontendServices services;
  private final PrimaryRole role;
  private final PushSettings settings;
  private final PushTransport client;
  private Optional<Shift> shift = Optional.empty();
  private Supplier<Shift> shifts;

  /** Creates a sender that does nothing yet. */
  public PushSender(
      FrontendLoop loop,
      FrontendServices services,
      PrimaryRole role,
      PushSettings settings,
      PushTransport client) {
    this.loop = loop;
    this.services = services;
    this.role = role;
    this.settings = settings;
    this.client = client;
  }

  /** Begins to listen, unless push is off. Call it before the loop starts, or on the loop. */
  public void start(NotificationMethods notifications, PersonalRulesCache personal) {
    if (settings.isOn()) {
      services.timeline().onNotices(this);
      shifts = () -> new Shift(loop, services, personal, notifications, settings, client);
      role.run(this);
    }
  }

  @Override
  public void beginTerm() {
    shift = Optional.of(shifts.get());
    shift.get().begin();
  }

  @Override
  public void tick() {
    if (role.isServing() && shift.orElseThrow().isAheadOfItsTime()) {
      endTerm();
      beginTerm();
    }
    shift.orElseThrow().tick();
  }

  @Override
  public void endTerm() {
    shift.orElseThrow().end();
    shift = Optional.empty();
  }

  /** Returns why phones stay silent, in one line for operators; empty if nothing is wrong. */
  public String problem() {
    return shift
        .flatMap(Shift::lostService)
        .map(this::unreachable)
        .or(() ->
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

  /** Ends all connections to push services. Call it after the loop has ended. */
  @Override
  public void close() {
    client.close();
  }
}
