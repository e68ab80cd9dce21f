package parley.frontend.mail;

import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import parley.frontend.call.FrontendServices;
import parley.frontend.delivery.NoticeListener;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReaderQuestions;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserRecord;
import parley.log.EntryCodec;
import parley.log.RecordKind;
import parley.proto.records.StoredEmail;

/**
 * Indexes the verified addresses in memory, because no stored key may derive from one. It loads at
 * the first {@link #whenCurrent}, and then follows the log with a short lag. Owned by the loop.
 */
public final class AddressBook implements NoticeListener {
  private final FrontendServices services;
  private final Map<String, StoredEmail> byOwner = new HashMap<>();
  private final SetMultimap<String, String> byAddress =
      MultimapBuilder.hashKeys().treeSetValues().build();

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
  public static StoredEmail decode(UserRecord stored) {
    try {
      return StoredEmail.parseFrom(stored.value());
    } catch (InvalidProtocolBufferException partlyErased) {
      return StoredEmail.getDefaultInstance();
    }
  }

  /** Calls back once the book has every change that this frontend has applied. Sync first. */
  public void whenCurrent(Consumer<AddressBook> then) {
    if (!isFollowing && services.knows(EntryCodec.MAIL_FORMAT)) {
      isFollowing = true;
      asHost().recordOwners(RecordKind.EMAIL, 0, asOf(), beginRead(this::loadFirst));
    }
    steps.add(() -> then.accept(this));
    advance();
  }

  /** Returns the users with this address, ordered by name. Includes suspended ones. */
  public List<String> owners(String address) {
    return List.copyOf(byAddress.get(MailAddress.key(address)));
  }

  /** Returns a user's record, if it has an address. */
  public Optional<StoredEmail> of(String owner) {
    return Optional.ofNullable(byOwner.get(owner));
  }

  /** Returns the users for whom {@link #isSubscriber} holds, ordered by name. */
  public List<String> subscribers() {
    return byOwner.keySet().stream().filter(this::isSubscriber).sorted().toList();
  }

  /** Returns whether a user wants any notifications, at an address that is not paused. */
  public boolean isSubscriber(String user) {
    return of(user)
        .filter(email -> !email.getPaused())
        .filter(email -> email.getAnnouncements() || email.getMessages() || email.getMentions())
        .isPresent();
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

  private void loadFirst(List<String> owners) {
    List<Runnable> waiting = List.copyOf(steps);
    steps.clear();
    owners.forEach(owner -> steps.add(() -> read(owner)));
    steps.addAll(waiting);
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
    asHost()
        .records(
            owner,
            List.of(RecordKind.EMAIL),
            List.of(),
            asOf(),
            beginRead(found -> update(owner, found)));
  }

  private void update(String owner, List<UserRecord> records) {
    of(owner).ifPresent(old -> byAddress.remove(MailAddress.key(old.getAddress()), owner));
    byOwner.remove(owner);
    for (UserRecord stored : records) {
      StoredEmail email = decode(stored);
      if (!email.getAddress().isEmpty()) {
        byOwner.put(owner, email);
        byAddress.put(MailAddress.key(email.getAddress()), owner);
      }
    }
  }

  private <T> ReplicaCallback<List<T>> beginRead(Consumer<List<T>> onAnswer) {
    isReading = true;
    Consumer<List<T>> finish =
        answer -> {
          onAnswer.accept(answer);
          isReading = false;
          advance();
        };
    return new ReplicaCallback<>(() -> true, finish, () -> finish.accept(List.of()));
  }

  private ReaderQuestions asHost() {
    return services.replicas().as(Reader.HOST);
  }

  private long asOf() {
    return services.timeline().appliedIndex();
  }
}
