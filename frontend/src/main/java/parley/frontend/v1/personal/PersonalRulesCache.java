package parley.frontend.v1.personal;

import com.github.benmanes.caffeine.cache.Cache;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import parley.frontend.cache.Memo;
import parley.frontend.call.FrontendServices;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.error.Requester;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.timing.Wait;
import parley.log.RecordKind;
import parley.proto.store.RecordsReply;

/**
 * Keeps the {@link PersonalRules} of active users and groups, so that a page or a post needs no
 * replica call for them. The timeline invalidates an entry, so each result includes all changes up
 * to the applied index. It checks no permission. Owned by the loop.
 */
public final class PersonalRulesCache implements NoticeListener, AccessListener {
  private final FrontendServices services;
  private final Cache<String, PersonalRules> cached = Memo.newCache((user, rules) -> rules.bytes());
  private final Map<String, Load> loads = new HashMap<>();

  /** Create it before the listeners that read from it, so that it learns of each change first. */
  public PersonalRulesCache(FrontendServices services) {
    this.services = services;
    services.timeline().onNotices(this);
    services.timeline().onAccess(this);
  }

  /** Continues with a user's rules, at once if they are cached. An unknown user has none. */
  public void read(String user, Requester requester, Consumer<PersonalRules> then) {
    PersonalRules rules = cached.getIfPresent(user);
    if (rules != null) {
      then.accept(rules);
      return;
    }
    Load load = loads.computeIfAbsent(user, Load::new);
    load.waiting.add(new Waiter(requester, requester.timer().during(Wait.REPLICA, then)));
    if (load.waiting.size() == 1) {
      load.ask();
    }
  }

  /** Does the same as a query. */
  public Query<PersonalRules> of(String user) {
    return Query.step((requester, then) -> read(user, requester, then));
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    if (PersonalRules.KINDS.contains(kind)) {
      invalidate(owner);
    }
  }

  @Override
  public void onRemoved(String author, long post) {
    if (post == 0) {
      invalidate(author);
    }
  }

  /** Removing a password erases some records. */
  @Override
  public void onAccountChanged(String user, boolean hasNewPassword) {
    invalidate(user);
  }

  private void invalidate(String user) {
    cached.invalidate(user);
    Optional.ofNullable(loads.get(user))
        .ifPresent(load -> load.changedIndex = services.timeline().appliedIndex());
  }

  private record Waiter(Requester requester, Consumer<PersonalRules> onAnswer) {}

  /** One question to a replica, for all who need the same user's rules meanwhile. */
  private final class Load {
    final String user;
    final List<Waiter> waiting = new ArrayList<>();
    long changedIndex;

    Load(String user) {
      this.user = user;
    }

    void ask() {
      long asOf = services.timeline().appliedIndex();
      services.ask(
          Reader.HOST,
          Queries.records(user, PersonalRules.KINDS, List.of()),
          Requester.of(this::keepIfWanted, this::abort),
          records -> onAnswer(records, asOf));
    }

    void abort(Status why) {
      loads.remove(user, this);
      List.copyOf(waiting).forEach(one -> one.requester().abort(why));
    }

    boolean keepIfWanted() {
      waiting.removeIf(one -> !one.requester().isPending());
      if (waiting.isEmpty()) {
        loads.remove(user, this);
      }
      return !waiting.isEmpty();
    }

    void onAnswer(List<RecordsReply.Record> records, long asOf) {
      if (changedIndex > asOf) {
        ask();
      } else if (loads.remove(user, this)) {
        PersonalRules rules =
            records.isEmpty()
                ? PersonalRules.NONE
                : new PersonalRules(records, services.time()::nowMs);
        cached.put(user, rules);
        List.copyOf(waiting).stream()
            .filter(one -> one.requester().isPending())
            .forEach(one -> one.requester().guard(() -> one.onAnswer().accept(rules)));
      }
    }
  }
}
