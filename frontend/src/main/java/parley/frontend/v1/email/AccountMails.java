package parley.frontend.v1.email;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.InvitationCode;
import parley.frontend.background.HostSteps;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.JobComposer.Content;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.MailSender;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PreferenceMethods;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.MailJob;
import parley.proto.records.StoredEmail;
import parley.proto.store.RecordsReply;

/** Writes the mails about an account, in its owner's language. Runs on the sender's thread. */
public final class AccountMails {
  private static final Text IGNORE = Text.of("If you didn’t ask for this, ignore this email.");

  private final HostSteps host;
  private final String user;
  private final MailJob job;

  private AccountMails(HostSteps host, MailJobs.Job job) {
    this.host = host;
    this.user = job.owner();
    this.job = job.value();
  }

  /** Lets the sender compose verifications, resets, and notices of changes to an account. */
  public static void register(MailSender sender) {
    sender.composeWith(
        MailJob.Kind.VERIFICATION, (host, job) -> new AccountMails(host, job).verification());
    sender.composeWith(
        MailJob.Kind.RESET, (host, job) -> new AccountMails(host, job).reset(sender.origin()));
    sender.composeWith(
        MailJob.Kind.ADDRESS_CHANGED, (host, job) -> new AccountMails(host, job).addressChanged());
    sender.composeWith(
        MailJob.Kind.SECOND_FACTORS_RESET,
        (host, job) -> new AccountMails(host, job).secondFactorsReset());
  }

  /** Returns the verified address, or an empty text. */
  static String addressOf(HostSteps host, String user) {
    return host.record(user, RecordKind.EMAIL, 0)
        .map(AddressBook::decode)
        .map(StoredEmail::getAddress)
        .orElse("");
  }

  /**
   * Returns the paragraphs that explain why an account gets no link; none if it gets one. A link
   * would end single sign-on, and so readmit a leaver.
   */
  static List<Text> refusal(String user, PrivateAccount account) {
    if (account.isLinked()) {
      return List.of(
          Text.of(
              "This account uses single sign-on, so it has no password. Ask an administrator if you"
                  + " need one."));
    } else if (account.standing() == Standing.ADMINISTRATOR) {
      return List.of(
          Text.of(
              "Administrators can’t reset their password by email. Ask the server’s operator to run"
                  + " this command:"),
          Text.verbatim("parley invite --for " + user));
    }
    return List.of();
  }

  private Optional<Content> verification() {
    return content(
        Text.of("Your code for {community}", community()),
        List.of(
            Text.of("Enter this code in Settings to confirm your address. It works for one hour."),
            Text.verbatim(job.getCode()),
            IGNORE));
  }

  private Optional<Content> reset(String origin) {
    if (!addressOf(host, user).equals(job.getAddress())) {
      return Optional.empty();
    }
    Text subject = Text.of("Your password for {community}", community());
    List<Text> refusal = refusal(user, host.accountOrBlank(user));
    if (!refusal.isEmpty()) {
      return content(subject, refusal);
    }
    if (!CommunityReader.isLinkFor(
        user, host.ask(Queries.community(CommunityReader.digest(host.cluster(), job.getCode()))))) {
      return Optional.empty();
    }
    return content(
        subject,
        List.of(
            Text.of("Open this link to choose a new password. It works once, for one hour."),
            Text.verbatim(origin + "/invite/" + job.getCode() + InvitationCode.RESET_MARK),
            IGNORE));
  }

  private Optional<Content> addressChanged() {
    return content(
        Text.of("Your email address for {community} has changed", community()),
        List.of(
            Text.of("Your account no longer uses this address."),
            Text.of("If this wasn’t you, tell an administrator at once.")));
  }

  private Optional<Content> secondFactorsReset() {
    return content(
        Text.of("Your second factor for {community} was removed", community()),
        List.of(
            Text.of(
                "An administrator removed your second factor. Your password alone now signs you in."
                    + " Add a new second factor in Settings."),
            Text.of(
                "If you didn’t ask for this, change your password and tell an administrator at"
                    + " once.")));
  }

  private String community() {
    String name = host.community().settings().name();
    return name.isEmpty() ? "Parley" : name;
  }

  /** Begins with the username, because several accounts may share an address. */
  private Optional<Content> content(Text subject, List<Text> paragraphs) {
    Language language =
        PersonalRules.language(
            PreferenceMethods.PREFERENCES.decode(
                host.record(user, RecordKind.PREFERENCES, 0)
                    .map(RecordsReply.Record::getValue)
                    .orElse(ByteString.EMPTY)));
    String text =
        Stream.concat(Stream.of(Text.of("Your username: {name}", user)), paragraphs.stream())
            .map(paragraph -> paragraph.in(language))
            .collect(Collectors.joining("\n\n", "", "\n"));
    return Optional.of(new Content(subject.in(language), text));
  }
}
