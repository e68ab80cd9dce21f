package parley.frontend.v1.community;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import parley.frontend.background.HostSteps;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.mail.JobComposer;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.replicas.Queries;
import parley.proto.records.MailJob;
import parley.proto.store.CommunityReply;

/** Writes the mail of an invitation, unless its link has ended. Runs on the sender's thread. */
public final class InvitationMails implements JobComposer {
  @Override
  public Optional<Content> compose(HostSteps host, Job job) {
    return Optional.ofNullable(InvitationJobs.working(List.of(job), host::invitation).get(job))
        .map(invitation -> content(host, job.value(), invitation));
  }

  @Override
  public List<Job> obsolete(HostSteps host, List<Job> jobs) {
    Set<Job> working = InvitationJobs.working(jobs, host::invitation).keySet();
    return jobs.stream().filter(job -> !working.contains(job)).toList();
  }

  private static Content content(
      HostSteps host, MailJob job, CommunityReply.Invitation invitation) {
    Language language = Language.accepted(job.getLanguage());
    String inviter = host.named(invitation.getBy()).map(user -> user.getDisplayName()).orElse("");
    String groups =
        host
            .ask(
                Queries.groups(
                    EarlierLinks.of(job, host::invitation).groupsAfter(invitation.getGroupsList()),
                    List.of()))
            .stream()
            .map(group -> orElse(group.reply().getDisplayName(), group.ref().name()))
            .collect(Collectors.joining(", "));
    List<Text> paragraphs = new ArrayList<>();
    paragraphs.add(Text.of("{user} invites you to join.", orElse(inviter, invitation.getBy())));
    if (!groups.isEmpty()) {
      paragraphs.add(Text.of("Your groups: {groups}", groups));
    }
    paragraphs.add(Text.of("Open this link to join. It works for one person."));
    paragraphs.add(Text.verbatim(host.services().thisHost().page() + "/invite/" + job.getCode()));
    if (job.getUntilMs() != 0) {
      paragraphs.add(Text.of("The link expires on {date}.", date(job.getUntilMs(), language)));
    }
    paragraphs.add(Text.of("If you don’t want to join, ignore this email."));
    String community = orElse(host.onLoop(host.services()::settings).name(), "Parley");
    return new Content(
        Text.of("Your invitation to {community}", community).in(language),
        paragraphs.stream()
            .map(text -> text.in(language))
            .collect(Collectors.joining("\n\n", "", "\n")));
  }

  /** Uses UTC, because the recipient's time zone is unknown. */
  private static String date(long timeMs, Language language) {
    return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.LONG, FormatStyle.SHORT)
            .withLocale(Locale.forLanguageTag(language.tag()))
            .format(Instant.ofEpochMilli(timeMs).atZone(ZoneOffset.UTC))
        + " UTC";
  }

  private static String orElse(String name, String fallback) {
    return name.isEmpty() ? fallback : name;
  }
}
