package parley.frontend.v1.email;

import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import parley.frontend.error.ApiError;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.email.state.EmailRecords;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.proto.records.MailJob;
import parley.proto.records.StoredEmail;
import parley.proto.v1.ErrorReason;

/** Replaces or removes a verified address, and takes from the old one its access to the account. */
final class AddressChange {
  private static final SecureRandom RANDOM = new SecureRandom();

  private AddressChange() {}

  /** Stores an address, and ends a pause. The switches of a previous address remain. */
  static void set(EmailRecords records, String address, boolean isFromProvider) {
    replace(records, old -> withAddress(old, address, isFromProvider));
  }

  private static StoredEmail withAddress(StoredEmail old, String address, boolean isFromProvider) {
    StoredEmail.Builder email =
        AddressBook.newRecord(address).toBuilder().setFromProvider(isFromProvider);
    if (!old.getAddress().isEmpty()) {
      email
          .setAnnouncements(old.getAnnouncements())
          .setMessages(old.getMessages())
          .setMentions(old.getMentions());
    }
    if (isSame(old.getAddress(), address)) {
      email.setUnsubscribeSecret(old.getUnsubscribeSecret());
    }
    return email.build();
  }

  static void remove(EmailRecords records) {
    replace(records, old -> StoredEmail.newBuilder().setRemoved(true).build());
  }

  static boolean isSame(String address, String other) {
    return MailAddress.key(address).equals(MailAddress.key(other));
  }

  private static void replace(EmailRecords records, UnaryOperator<StoredEmail> change) {
    Set<String> notified = new HashSet<>();
    records.updateEmail(old -> {
      StoredEmail email = change.apply(old);
      boolean isFirstSignOn = old.getAddress().isEmpty() && email.getFromProvider();
      // The notices come first, so that a caller cannot avoid them by disconnecting.
      if (!isSame(old.getAddress(), email.getAddress())
          && !isFirstSignOn
          && notified.add(old.getAddress())) {
        notifyOwner(records, old.getAddress());
      }
      return email;
    });
    CommunityReader.withInvitationsAsHost(records.call(), records.user())
        .passwordLinksOf(records.user())
        .stream()
        .filter(link -> link.getBy().equals(Deed.MAIL_RESET))
        .forEach(link ->
            records.write(new Command.RemoveLinks(link.getIndex())).check(Outcome.NO_SUCH_POST));
  }

  private static void notifyOwner(EmailRecords records, String oldAddress) {
    Call call = records.call();
    long nowMs = call.services().time().nowMs();
    records.update(requests -> requests.setAddressChangedMs(nowMs));
    if (!oldAddress.isEmpty() && call.services().sendsMail()) {
      queue(records, RANDOM.nextLong(), records.changeNotice(oldAddress));
    }
  }

  static void queue(EmailRecords records, long key, MailJob.Builder job) {
    ApiError full =
        new ApiError(
            ErrorReason.LIMIT_REACHED,
            "you can have at most {limit} emails: withdraw some invitations first",
            RecordKind.MAIL_JOB.limit());
    records
        .write(MailJobs.queue(records.call().cluster(), records.user(), key, job))
        .failWith(full, Outcome.TOO_MANY)
        .check();
  }
}
