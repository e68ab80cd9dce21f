package parley.frontend.v1.email;

import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.frontend.background.HostSteps;
import parley.frontend.call.Audience;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.Verifications;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.v1.accounts.Passwords;
import parley.frontend.v1.email.state.EmailRecords;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.records.MailJob;
import parley.proto.records.MailRequests;
import parley.proto.records.StoredEmail;
import parley.proto.v1.CancelEmailCodeRequest;
import parley.proto.v1.DeleteEmailRequest;
import parley.proto.v1.Email;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetEmailRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RequestPasswordResetRequest;
import parley.proto.v1.RequestPasswordResetResponse;
import parley.proto.v1.SendEmailCodeRequest;
import parley.proto.v1.UpdateEmailRequest;
import parley.proto.v1.VerifyEmailRequest;

/**
 * Answers the calls about a member's email address, and accepts requests for a password reset. No
 * error repeats an address or a code.
 */
public final class EmailMethods {
  public static final List<Rpc<EmailMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getGetEmailMethod(), "GET /v1/users/{user}/email", EmailMethods::get)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getSendEmailCodeMethod(),
                  "POST /v1/users/{user}/email/verification",
                  EmailMethods::sendCode)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getCancelEmailCodeMethod(),
                  "DELETE /v1/users/{user}/email/verification",
                  EmailMethods::cancelCode)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getVerifyEmailMethod(),
                  "PUT /v1/users/{user}/email",
                  EmailMethods::verify)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getUpdateEmailMethod(),
                  "PATCH /v1/users/{user}/email",
                  EmailMethods::update)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getDeleteEmailMethod(),
                  "DELETE /v1/users/{user}/email",
                  EmailMethods::delete)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getRequestPasswordResetMethod(),
                  "POST /v1/password-resets",
                  EmailMethods::requestReset)
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY));

  private static final OwnRecords.Type<StoredEmail> EMAIL =
      new OwnRecords.Type<>(RecordKind.EMAIL, StoredEmail.parser(), "email addresses");

  /** With one key, a new code replaces a mail that is still queued. */
  private static final long VERIFICATION_JOB = 1;

  private static final int CODE_DIGITS = 8;
  private static final int ATTEMPTS_MAX = 5;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Passwords passwords;
  private final PasswordResets resets;
  private final MailLimits limits = new MailLimits();

  public EmailMethods(Passwords passwords, HostSteps host, AddressBook addresses) {
    this.passwords = passwords;
    this.resets = new PasswordResets(host, addresses);
  }

  private Email get(Call call, GetEmailRequest request) {
    return encode(open(call, request.getUser()));
  }

  private Email sendCode(Call call, SendEmailCodeRequest request) {
    NamedUser user = call.user("user", request.getUser());
    String address = request.getAddress().strip();
    if (!MailAddress.isValid(address)) {
      throw new InvalidInput(
          "address",
          ErrorReason.INVALID_EMAIL_ADDRESS,
          "the address is not valid: use one such as ann@example.org");
    }
    passwords.confirm(call, user, request.getPassword());
    limits.admit(call);
    call.requireRoom(EMAIL.plural());
    long nowMs = call.services().time().nowMs();
    MailJob.Builder job =
        MailJob.newBuilder()
            .setKind(MailJob.Kind.VERIFICATION)
            .setCluster(call.cluster())
            .setAddress(address)
            .setCode(text(RANDOM.ints(CODE_DIGITS, 0, 10)))
            .setUntilMs(nowMs + MailLimits.CODE_MS);
    EmailRecords records = new EmailRecords(call, user.name());
    records.update(requests -> countVerification(requests, nowMs).setPending(job).clearAttempts());
    AddressChange.queue(records, VERIFICATION_JOB, job);
    return encode(records);
  }

  private static MailRequests.Builder countVerification(MailRequests.Builder requests, long nowMs) {
    long waitMs = MailLimits.waitMs(requests.getVerificationMsList(), nowMs);
    if (waitMs > 0) {
      throw MailLimits.refusal("for this account", waitMs);
    }
    List<Long> timesMs = MailLimits.withRequest(requests.getVerificationMsList(), nowMs);
    return requests.clearVerificationMs().addAllVerificationMs(timesMs);
  }

  private Email cancelCode(Call call, CancelEmailCodeRequest request) {
    EmailRecords records = open(call, request.getUser());
    endVerification(records);
    return encode(records);
  }

  private Email verify(Call call, VerifyEmailRequest request) {
    EmailRecords records = open(call, request.getUser());
    // People paste spaces, and some keyboards have other digits.
    String code =
        text(
            request
                .getCode()
                .codePoints()
                .filter(Character::isDigit)
                .map(c -> Character.digit(c, 10)));
    if (code.length() != CODE_DIGITS) {
      throw wrongCode();
    }
    // The attempt counts before the comparison, so concurrent guesses cannot exceed the limit.
    MailJob pending = records.update(requests -> countAttempt(call, requests)).getPending();
    if (!pending.getCode().equals(code)) {
      throw wrongCode();
    }
    AddressChange.set(records, pending.getAddress(), false);
    records.update(MailRequests.Builder::clearSuggestedAddress);
    endVerification(records);
    return encode(records);
  }

  private static MailRequests.Builder countAttempt(Call call, MailRequests.Builder requests) {
    if (!awaitsCode(call, requests.build())) {
      throw new ApiError(
          ErrorReason.EMAIL_CODE_ENDED,
          "the code has expired, was used, or was wrong too often: request a new one");
    }
    return requests.setAttempts(requests.getAttempts() + 1);
  }

  private static boolean awaitsCode(Call call, MailRequests requests) {
    return requests.getAttempts() < ATTEMPTS_MAX && isLive(call, requests);
  }

  private static boolean isLive(Call call, MailRequests requests) {
    return Verifications.isLive(requests, call.cluster(), call.services().time().nowMs());
  }

  private static void endVerification(EmailRecords records) {
    records.update(requests -> requests.clearPending().clearAttempts());
    records.write(MailJobs.cancel(records.user(), VERIFICATION_JOB)).check();
  }

  private static InvalidInput wrongCode() {
    return new InvalidInput(
        "code",
        ErrorReason.WRONG_EMAIL_CODE,
        "the code is wrong: enter the eight digits from the newest email");
  }

  private static String text(IntStream digits) {
    return digits.mapToObj(Integer::toString).collect(Collectors.joining());
  }

  private Email update(Call call, UpdateEmailRequest request) {
    NamedUser user = call.user("user", request.getUser());
    OwnRecords<StoredEmail> own = EMAIL.open(call, user);
    if (own.get(0).isPresent()) {
      own.update(0, "user", old -> switched(old.orElse(StoredEmail.getDefaultInstance()), request));
      call.sync();
    }
    return encode(new EmailRecords(call, user.name()));
  }

  private static StoredEmail switched(StoredEmail old, UpdateEmailRequest request) {
    if (old.getAddress().isEmpty()) {
      return old;
    }
    return old.toBuilder()
        .setAnnouncements(
            request.hasAnnouncements() ? request.getAnnouncements() : old.getAnnouncements())
        .setMessages(request.hasMessages() ? request.getMessages() : old.getMessages())
        .setMentions(request.hasMentions() ? request.getMentions() : old.getMentions())
        .build();
  }

  private Email delete(Call call, DeleteEmailRequest request) {
    EmailRecords records = open(call, request.getUser());
    AddressChange.remove(records);
    records.update(MailRequests.Builder::clearSuggestedAddress);
    endVerification(records);
    return Email.getDefaultInstance();
  }

  private RequestPasswordResetResponse requestReset(
      Call call, RequestPasswordResetRequest request) {
    String account = request.getAccount().strip();
    if (account.isEmpty() || account.length() > MailAddress.LENGTH_MAX) {
      throw new InvalidInput(
          "account",
          "the account has %d characters: use a username or an email address"
              .formatted(account.length()));
    }
    limits.admit(call);
    call.sync(); // Without a primary, the caller must learn that no mail will come.
    resets.start(account);
    return RequestPasswordResetResponse.getDefaultInstance();
  }

  private static EmailRecords open(Call call, String name) {
    NamedUser user = call.user("user", name);
    call.sync();
    call.actAs(user);
    return new EmailRecords(call, user.name());
  }

  private static Email encode(EmailRecords records) {
    // Anybody can act as a user who has removed their password, but must not learn the address.
    if (!records.call().caller().mayActAs(records.user())) {
      return Email.getDefaultInstance();
    }
    StoredEmail email = records.email();
    MailRequests requests = records.requests();
    String pending = isLive(records.call(), requests) ? requests.getPending().getAddress() : "";
    boolean awaitsCode = awaitsCode(records.call(), requests);
    return Email.newBuilder()
        .setAddress(email.getAddress())
        .setAnnouncements(email.getAnnouncements())
        .setMessages(email.getMessages())
        .setMentions(email.getMentions())
        .setPaused(email.getPaused())
        .setPendingAddress(awaitsCode ? pending : "")
        .setCodeEnded(requests.hasPending() && !awaitsCode)
        .setSuggestedAddress(pending.isEmpty() ? requests.getSuggestedAddress() : pending)
        .build();
  }
}
