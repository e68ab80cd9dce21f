package parley.frontend.mail;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import parley.frontend.background.HostSteps;
import parley.frontend.call.FrontendServices;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.error.Requester;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.RecordPage;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.records.StoredEmail;
import parley.proto.store.RecordsReply;

/**
 * Indexes the verified addresses in memory, because no stored key may derive from one. It loads at
 * the first {@link #whenCurrent}, and then follows the log with a short lag. Owned by the loop.
 */
public final class AddressBook implements NoticeListener {
  private record Entry(String address, String owner) {}

  private final FrontendServices services;
  private final Map<String, Entry> byOwner = new HashMap<>();
  private final NavigableSet<Entry> byAddress =
      new TreeSet<>(Comparator.comparing(Entry::address).thenComparing(Entry::owner));
  private final NavigableSet<String> subscribers = new TreeSet<>();

  /** Reads and waiting callers, in order. One read runs at a time, so none overtakes another. */
  private final Queue<Runnable> steps = new ArrayDeque<>();

  private final Set<String> queuedOwners = new HashSet<>();
  private boolean isFollowing;
  private boolean isReading;

  AddressBook(FrontendServices services) {
    this.services = services;
  }

  /** Creates the record of a verified address, with all notifications on and a new secret. */
  public static StoredEmail newRecord(String address) {
    return StoredEmail.newBuilder()
        .setAddress(address)
        .setAnnouncements(true)
        .setMessages(true)
        .setMentions(true)
        .setUnsubscribeSecret(UUID.randomUUID().toString())
        .build();
  }

  /** Decodes an {@link RecordKind#EMAIL} record. An erased one has no address. */
  public static StoredEmail decode(RecordsReply.Record stored) {
    return StoredValues.decode(StoredEmail.parser(), stored.getValue());
  }

  /** Calls back once the book has every change that this frontend has applied. Sync first. */
  public void whenCurrent(Consumer<AddressBook> then) {
    if (!isFollowing) {
      isFollowing = true;
      load("");
    }
    steps.add(() -> then.accept(this));
    advance();
  }

  /** Does the same on a blocking thread, and returns what a function reads from the book. */
  public <T> T read(HostSteps host, Function<AddressBook, T> read) {
    return host.await(result ->
        whenCurrent(book -> Requester.of(result).guard(() -> result.complete(read.apply(book)))));
  }

  /** Returns the users with this address, ordered by name. Includes suspended ones. */
  public List<String> owners(String address) {
    String key = MailAddress.key(address);
    // No address sorts between these two.
    return byAddress.subSet(new Entry(key, ""), new Entry(key + '\0', "")).stream()
        .map(Entry::owner)
        .toList();
  }

  /** Returns the first users after a name for whom {@link #isSubscriber} holds. */
  List<String> subscribersAfter(String user, int limit) {
    return ImmutableList.copyOf(Iterables.limit(subscribers.tailSet(user, false), limit));
  }

  int subscriberCount() {
    return subscribers.size();
  }

  /** Returns whether a user wants any notifications, at an address that is not paused. */
  boolean isSubscriber(String user) {
    return subscribers.contains(user);
  }

  @Override
  public void onRecordChanged(String owner, RecordKind kind, long key) {
    if (kind == RecordKind.EMAIL && isFollowing) {
      queueRead(owner);
      advance();
    }
  }

  @Override
  public void onRemoved(String author, long post) {
    if (post == 0) {
      onRecordChanged(author, RecordKind.EMAIL, 0);
    }
  }

  private void load(String afterOwner) {
    isReading = true;
    services.ask(
        Reader.HOST,
        Queries.recordPage(RecordKind.EMAIL, 0, afterOwner),
        Requester.essential(),
        this::onPage);
  }

  private void onPage(RecordPage page) {
    page.byOwner().forEach(this::add);
    page.resumeAfter().ifPresentOrElse(this::load, this::endRead);
  }

  private void queueRead(String owner) {
    if (queuedOwners.add(owner)) {
      steps.add(() -> read(owner));
    }
  }

  private void advance() {
    while (!isReading && !steps.isEmpty()) {
      steps.remove().run();
    }
  }

  private void read(String owner) {
    queuedOwners.remove(owner);
    isReading = true;
    services.ask(
        Reader.HOST,
        Queries.records(owner, List.of(RecordKind.EMAIL), List.of()),
        Requester.essential(),
        found -> update(owner, found));
  }

  private void update(String owner, List<RecordsReply.Record> records) {
    Optional.ofNullable(byOwner.remove(owner)).ifPresent(byAddress::remove);
    subscribers.remove(owner);
    records.forEach(stored -> add(owner, stored));
    endRead();
  }

  private void add(String owner, RecordsReply.Record stored) {
    StoredEmail email = decode(stored);
    if (email.getAddress().isEmpty()) {
      return;
    }
    Entry entry = new Entry(MailAddress.key(email.getAddress()), owner);
    byOwner.put(owner, entry);
    byAddress.add(entry);
    if (!email.getPaused()
        && (email.getAnnouncements() || email.getMessages() || email.getMentions())) {
      subscribers.add(owner);
    }
  }

  private void endRead() {
    isReading = false;
    advance();
  }
}
