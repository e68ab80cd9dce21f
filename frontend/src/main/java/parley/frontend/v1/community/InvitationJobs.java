package parley.frontend.v1.community;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.Deed;
import parley.log.RecordKind;
import parley.proto.records.MailJob;
import parley.proto.store.CommunityReply;
import parley.proto.v1.Preferences;

/** Connects mailed links with their jobs. A job belongs to the inviter, and ends with its link. */
public final class InvitationJobs {
  private InvitationJobs() {}

  /** Returns the first 64 bits of the link's digest. */
  static long key(Call call, String code) {
    return CommunityReader.digest(call, code).asReadOnlyByteBuffer().getLong();
  }

  /**
   * Reads an inviter's unexpired jobs with a host's rights: sync and authorize the caller first.
   */
  static List<Job> of(Call call, String inviter) {
    if (Deed.isHost(inviter) || !call.services().sendsMail()) {
      return List.of();
    }
    List<Job> all = MailJobs.list(call, inviter);
    return all.stream().filter(job -> job.value().getKind() == MailJob.Kind.INVITATION).toList();
  }

  /** Finds the job of a link that works. The holder of the code may learn its address. */
  public static Optional<Job> ofLink(Call call, String code) {
    if (code.isEmpty() || !call.services().sendsMail()) {
      return Optional.empty();
    }
    long key = key(call, code);
    return CommunityReader.readAsHost(call, code)
        .ofLink()
        .flatMap(link -> of(call, link.getBy()).stream().filter(job -> job.key() == key).findAny());
  }

  /**
   * Selects the jobs whose links work, with their invitations.
   *
   * @param read returns the invitation at an index with its single links, if it exists
   */
  static Map<Job, CommunityReply.Invitation> working(
      List<Job> jobs, Function<Long, List<CommunityReply.Invitation>> read) {
    Map<Long, List<CommunityReply.Invitation>> byIndex = new HashMap<>();
    Map<Job, CommunityReply.Invitation> working = new HashMap<>();
    for (Job job : jobs) {
      for (var invitation : byIndex.computeIfAbsent(job.value().getInvitation(), read)) {
        if (works(invitation, job.value().getLink())) {
          working.put(job, invitation);
        }
      }
    }
    return working;
  }

  /** Tests the link with a number, from 1. */
  static boolean works(CommunityReply.Invitation invitation, int number) {
    CommunityReply.Link link = invitation.getSingleLinksList().get(number - 1);
    return !invitation.getFinished() && !link.getUsedUp() && !link.getWithdrawn();
  }

  /** Gives a new user the address and the language of the mail whose link they have used. */
  public static void adopt(Call call, Principal newUser, String name, Job job) {
    ByteString email = AddressBook.newRecord(job.value().getAddress()).toByteString();
    ByteString language =
        Preferences.newBuilder().setDeviceLocale(job.value().getLanguage()).build().toByteString();
    // The account exists, so no outcome may fail the sign-up. Settings shows a missing address.
    call.submit(
        Write.of(RecordKind.EMAIL.put(name, 0, email, Command.RecordWrite.NEW)).by(newUser));
    call.submit(
        Write.of(RecordKind.PREFERENCES.put(name, 0, language, Command.RecordWrite.NEW))
            .by(newUser));
  }
}
