package parley.frontend.v1.email;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.InvitationCode;
import parley.common.host.UserHandle;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.error.Bugs;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.Verifications;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.email.state.EmailRecords;
import parley.log.Command;
import parley.log.Deed;
import parley.log.RecordKind;
import parley.proto.records.MailJob;
import parley.proto.records.MailRequests;
import parley.proto.store.Profile;
import parley.proto.store.RecordsReply;

/**
 * Creates password links and queues their mails. It works in the background, so neither the answer
 * to a request nor its duration depends on which accounts exist.
 */
final class PasswordResets {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordResets.class);
  private static final int QUEUED_MAX = 1_000;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final HostSteps host;
  private final AddressBook addresses;
  private final Executor pool;

  PasswordResets(HostSteps host, AddressBook addresses) {
    this.host = host;
    this.addresses = addresses;
    this.pool = host.services().platform().newBlockingPool("password-reset", 1, QUEUED_MAX);
  }

  /** Returns at once. Sync first. */
  void start(String nameOrAddress) {
    try {
      pool.execute(() -> run(nameOrAddress));
    } catch (RejectedExecutionException e) {
      throw ApiError.of(OpenCalls.TOO_MANY);
    }
  }

  private void run(String nameOrAddress) {
    try {
      find(nameOrAddress).forEach(this::reset);
    } catch (StatusRuntimeException e) {
      LOG.warn("A password reset has failed, and must be requested again: {}", e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      Bugs.report("A password reset", e);
    }
  }

  /**
   * {@code uma@talk.example.org} is both a username and an address. Preferring the address would
   * tell the user uma whether somebody has it.
   */
  private List<String> find(String nameOrAddress) {
    List<String> owners = addresses.read(host, book -> book.owners(nameOrAddress));
    Optional<String> named = host.named(UserHandle.name(nameOrAddress)).map(Profile::getName);
    return Stream.concat(owners.stream(), named.stream()).distinct().toList();
  }

  private void reset(String user) {
    String address = AccountMails.addressOf(host, user);
    if (address.isEmpty() || !count(user)) {
      return;
    }
    String code = InvitationCode.generate(RANDOM);
    ByteString digest = CommunityReader.digest(host.cluster(), code);
    long untilMs = host.nowMs() + MailLimits.CODE_MS;
    MailJob.Builder job =
        MailJob.newBuilder().setKind(MailJob.Kind.RESET).setAddress(address).setUntilMs(untilMs);
    if (AccountMails.refusal(user, host.accountOrBlank(user)).isEmpty()) {
      if (!submit(user, new Command.AddLinks(List.of(digest), user, 1, untilMs, host.cluster()))) {
        return;
      }
      job.setCode(code);
    }
    submit(user, MailJobs.queue(host.cluster(), user, RANDOM.nextLong(), job));
  }

  /** Returns false above the account's limit, and if the log refuses a suspended user's record. */
  private boolean count(String user) {
    while (true) {
      Optional<RecordsReply.Record> stored =
          host.record(user, RecordKind.MAIL_STATE, Verifications.REQUESTS_KEY);
      MailRequests old = Verifications.decode(stored);
      if (MailLimits.waitMs(old.getResetMsList(), host.nowMs()) > 0) {
        return false;
      }
      List<Long> timesMs = MailLimits.withRequest(old.getResetMsList(), host.nowMs());
      MailRequests counted = old.toBuilder().clearResetMs().addAllResetMs(timesMs).build();
      CommandResult result =
          host.submit(
              Write.of(EmailRecords.replace(user, stored, counted)).byHost(Deed.MAIL_RESET));
      if (!result.isConflict()) {
        return result.isDone();
      }
      host.sync();
    }
  }

  private boolean submit(String user, Command command) {
    CommandResult result = host.submit(Write.of(command).byHost(Deed.MAIL_RESET));
    if (!result.isDone()) {
      LOG.warn(
          "The password reset for {} has failed: {} has the outcome {}",
          user,
          command.getClass().getSimpleName(),
          result.outcome());
    }
    return result.isDone();
  }
}
