package parley.frontend.v1.email.state;

import static parley.frontend.mail.Verifications.REQUESTS_KEY;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Write;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.Verifications;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.MailJob;
import parley.proto.records.MailRequests;
import parley.proto.records.StoredEmail;
import parley.proto.store.RecordsReply;
import parley.proto.v1.Community;

/**
 * Reads and writes a user's email records in a blocking handler. It has a host's rights, because
 * users must not read their verification code: sync and authorize the caller first.
 */
public record EmailRecords(Call call, String user) {

  private static final long NOTICE_MS = TimeUnit.DAYS.toMillis(14);
  private static final long NOTICE_MAIL_MS = TimeUnit.DAYS.toMillis(2);

  /** Returns a record without an address if there is none. */
  public StoredEmail email() {
    return read(RecordKind.EMAIL, 0)
        .map(AddressBook::decode)
        .orElse(StoredEmail.getDefaultInstance());
  }

  public MailRequests requests() {
    return Verifications.decode(read(RecordKind.MAIL_STATE, REQUESTS_KEY));
  }

  /** Returns the command that replaces this record, unless it has changed since it was read. */
  public static Command replace(
      String user, Optional<RecordsReply.Record> stored, MailRequests value) {
    long replaces = stored.map(RecordsReply.Record::getIndex).orElse(Command.RecordWrite.NEW);
    return RecordKind.MAIL_STATE.put(user, REQUESTS_KEY, value.toByteString(), replaces);
  }

  /**
   * Changes the requests atomically, and returns them.
   *
   * @param change may throw an {@code ApiError}. It runs again if another call has written
   *     meanwhile
   */
  public MailRequests update(UnaryOperator<MailRequests.Builder> change) {
    while (true) {
      Optional<RecordsReply.Record> stored = read(RecordKind.MAIL_STATE, REQUESTS_KEY);
      MailRequests old = Verifications.decode(stored);
      MailRequests value = change.apply(old.toBuilder()).build();
      if (value.equals(old) || write(replace(user, stored, value)).checkOrConflict()) {
        return value;
      }
    }
  }

  /**
   * Changes the address and its switches atomically.
   *
   * @param change runs again if another call has written meanwhile
   */
  public void updateEmail(UnaryOperator<StoredEmail> change) {
    Command put;
    do {
      Optional<RecordsReply.Record> stored = read(RecordKind.EMAIL, 0);
      StoredEmail email =
          change.apply(stored.map(AddressBook::decode).orElse(StoredEmail.getDefaultInstance()));
      put =
          RecordKind.EMAIL.put(
              user,
              0,
              email.toByteString(),
              stored.map(RecordsReply.Record::getIndex).orElse(Command.RecordWrite.NEW));
    } while (!write(put).checkOrConflict());
  }

  /** Submits a command, and waits until reads reflect it. */
  public CommandResult write(Command command) {
    CommandResult result = call.submit(Write.of(command).byHost(Deed.MAIL_RESET));
    call.sync();
    return result.failWith(CallError.noUser(new NamedUser("user", user)), Outcome.INVALID_USER);
  }

  /**
   * Records a new password of staff or an administrator. Call it before the change, so that a
   * caller cannot avoid the notice by disconnecting.
   */
  public void notePasswordChange() {
    if (call.services().sendsMail()
        && call.profile(Reader.HOST, user, "")
            .filter(found ->
                found.getStaff() || Standing.of(found.getStandingValue()) == Standing.ADMINISTRATOR)
            .isPresent()) {
      update(requests -> requests.setPasswordChangedMs(call.services().time().nowMs()));
    }
  }

  /**
   * Queues the mail that an administrator has removed the user's second factors. Call it before the
   * removal, so that a caller cannot avoid the mail by disconnecting.
   *
   * @param factorsIndex the job's key, so that a retry replaces the job
   */
  public void noteSecondFactorReset(long factorsIndex) {
    String address = call.services().sendsMail() ? email().getAddress() : "";
    if (!address.isEmpty()) {
      // Every outcome is fine: a full queue must not prevent the removal.
      write(
          MailJobs.queue(
              call.cluster(),
              user,
              factorsIndex,
              notice(MailJob.Kind.SECOND_FACTORS_RESET, address)));
    }
  }

  /** Returns the job that tells an address that the account no longer uses it. */
  public MailJob.Builder changeNotice(String oldAddress) {
    return notice(MailJob.Kind.ADDRESS_CHANGED, oldAddress);
  }

  private MailJob.Builder notice(MailJob.Kind kind, String address) {
    return MailJob.newBuilder()
        .setKind(kind)
        .setAddress(address)
        .setUntilMs(call.services().time().nowMs() + NOTICE_MAIL_MS);
  }

  /**
   * Removes the address when an administrator or an operator hands the account over. Otherwise its
   * previous holder could take it back with a reset.
   */
  public void revokeAddress() {
    String address = email().getAddress();
    if (address.isEmpty()) {
      return;
    }
    if (call.services().sendsMail()) {
      // Every outcome is fine: a suspension or a full queue must not prevent the new password.
      write(MailJobs.queue(call.cluster(), user, call.asOf(), changeNotice(address)));
    }
    write(RecordKind.EMAIL.drop(user, 0, Command.RecordWrite.ANY)).check();
  }

  /** Returns the changes of the last 14 days, if there are any. */
  public Optional<Community.AccountChanges> recentChanges() {
    MailRequests requests = requests();
    long sinceMs = Math.max(0, call.services().time().nowMs() - NOTICE_MS);
    Community.AccountChanges.Builder changes = Community.AccountChanges.newBuilder();
    if (requests.getAddressChangedMs() > sinceMs) {
      changes.setAddressTime(PostMapping.time(requests.getAddressChangedMs()));
    }
    if (requests.getPasswordChangedMs() > sinceMs) {
      changes.setPasswordTime(PostMapping.time(requests.getPasswordChangedMs()));
    }
    return Optional.of(changes.build()).filter(it -> it.hasAddressTime() || it.hasPasswordTime());
  }

  private Optional<RecordsReply.Record> read(RecordKind kind, long key) {
    List<RecordsReply.Record> found =
        call.ask(Reader.HOST, Queries.records(user, List.of(kind), List.of(key)));
    return found.stream().findFirst();
  }
}
