package parley.frontend.v1.community;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Lists;
import com.google.common.collect.Table;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import parley.frontend.call.Audience;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.mail.AddressBook;
import parley.frontend.mail.MailJobs;
import parley.frontend.mail.MailJobs.Job;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.community.InviteeList.Recipient;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.proto.records.MailJob;
import parley.proto.store.CommunityReply;
import parley.proto.store.Profile;
import parley.proto.v1.AddInvitationsRequest;
import parley.proto.v1.AddInvitationsResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Invitation;
import parley.proto.v1.Invitee;
import parley.proto.v1.MailInvitationsRequest;
import parley.proto.v1.MailInvitationsResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers MailInvitations. It writes links before their jobs, so an interrupted call leaves at
 * worst links whose codes nobody has, and repeating it invites the remaining people.
 */
public record MailInvitationsMethod(InvitationMethods invitations, AddressBook addresses) {
  public static final List<Rpc<MailInvitationsMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getMailInvitationsMethod(),
                  "POST /v1/mail/invitations",
                  MailInvitationsMethod::invite)
              .allow(Audience.ADMINISTRATORS));

  private static final int ROWS_MAX = 1_000;
  private static final int GROUPS_MAX = 1_000;
  private static final int CELL_CHARS_MAX = 1_000;
  private static final int PROFILES_AT_ONCE = 100;

  private static final ApiError MANY_JOBS =
      new ApiError(
          ErrorReason.TOO_MANY_INVITATIONS,
          "more than %d of your mailed links would work at once: withdraw some first"
              .formatted(RecordKind.MAIL_JOB.limit()));

  private MailInvitationsResponse invite(Call call, MailInvitationsRequest request) {
    InvitationMethods.checkDays(request.getDays());
    checkSizes(request.getInviteesList());
    if (!(call.caller() instanceof Principal.SignedIn inviter)) {
      throw new ApiError(
          ErrorReason.WRONG_USER,
          "an operator's key can't send invitations: sign in as an administrator");
    }
    call.requireMail();
    call.sync();
    List<Job> jobs = new ArrayList<>();
    inviters(call).forEach(name -> jobs.addAll(InvitationJobs.of(call, name)));
    var working = InvitationJobs.working(jobs, index -> InvitationMethods.stored(call, index));
    InviteeList list =
        new InviteeList(
            existingGroups(call, request), owners(call, request), invitedGroups(working));
    MailInvitationsResponse.Builder response = MailInvitationsResponse.newBuilder();
    request.getInviteesList().forEach(row -> response.addResults(list.add(row)));

    List<Job> own = jobs.stream().filter(job -> job.owner().equals(inviter.name())).toList();
    List<Job> ended = own.stream().filter(job -> !working.containsKey(job)).toList();
    if (own.size() - ended.size() + list.mails() > RecordKind.MAIL_JOB.limit()) {
      throw MANY_JOBS;
    }
    if (!request.getValidateOnly()) {
      call.submitAll(
              Write.of(ended.stream().map(job -> MailJobs.cancel(job.owner(), job.key())).toList()))
          .forEach(result -> result.check());
      Table<String, Job, CommunityReply.Invitation> byAddress = HashBasedTable.create();
      working.forEach((job, invitation) ->
          byAddress.put(MailAddress.key(job.value().getAddress()), job, invitation));
      list.byGroups()
          .forEach((groups, people) ->
              queue(call, addLinks(call, request, groups, people), people, byAddress));
    }
    return response.build();
  }

  /** A former administrator who is staff may still have mailed links that work. */
  private static Set<String> inviters(Call call) {
    CommunityView community = call.ask(Queries.workingInvitations(""));
    Set<String> names = new TreeSet<>(community.reply().getAdministratorsList());
    community.reply().getInvitationsList().stream()
        .filter(invitation -> !invitation.getGroupsList().isEmpty())
        .forEach(invitation -> names.add(invitation.getBy()));
    return names;
  }

  /** Reads the accounts that have the request's addresses. */
  private Function<String, List<Profile>> owners(Call call, MailInvitationsRequest request) {
    AddressBook book = call.await(addresses::whenCurrent);
    Map<String, List<String>> byAddress = new HashMap<>();
    request
        .getInviteesList()
        .forEach(
            row -> byAddress.put(MailAddress.key(row.getAddress()), book.owners(row.getAddress())));
    List<String> names = byAddress.values().stream().flatMap(List::stream).toList();
    Map<String, Profile> profiles = new HashMap<>();
    for (List<String> part : Lists.partition(names, PROFILES_AT_ONCE)) {
      call.ask(Reader.HOST, Queries.profiles(part, ""))
          .forEach(one -> profiles.put(one.getName(), one));
    }
    return address ->
        byAddress.get(MailAddress.key(address)).stream()
            .filter(profiles::containsKey)
            .map(profiles::get)
            .toList();
  }

  private static void checkSizes(List<Invitee> rows) {
    if (rows.isEmpty()) {
      throw new InvalidInput("invitees", "there are no invitees: name at least one");
    }
    InputRules.checkCount("invitees", rows.size(), ROWS_MAX, "rows", "in one call");
    for (Invitee row : rows) {
      InputRules.checkChars("invitees.address", row.getAddress(), CELL_CHARS_MAX);
      InputRules.checkChars("invitees.name", row.getName(), CELL_CHARS_MAX);
      InputRules.checkChars("invitees.language", row.getLanguage(), CELL_CHARS_MAX);
      row.getGroupsList()
          .forEach(name -> InputRules.checkChars("invitees.groups", name, CELL_CHARS_MAX));
    }
  }

  private static List<String> existingGroups(Call call, MailInvitationsRequest request) {
    List<String> names =
        request.getInviteesList().stream()
            .flatMap(row -> row.getGroupsList().stream())
            .distinct()
            .toList();
    InputRules.checkCount("invitees", names.size(), GROUPS_MAX, "groups", "in one call");
    return call.ask(Queries.groups(names, List.of())).stream()
        .map(group -> group.ref().name())
        .toList();
  }

  /** Omits failed mails, so that another import retries them. */
  private static Map<String, Set<String>> invitedGroups(
      Map<Job, CommunityReply.Invitation> working) {
    Map<String, Set<String>> groups = new HashMap<>();
    working.forEach((job, invitation) -> {
      if (job.value().getState() != MailJob.State.FAILED) {
        groups
            .computeIfAbsent(MailAddress.key(job.value().getAddress()), key -> new HashSet<>())
            .addAll(invitation.getGroupsList());
      }
    });
    return groups;
  }

  private AddInvitationsResponse addLinks(
      Call call, MailInvitationsRequest request, Set<String> groups, List<Recipient> people) {
    AddInvitationsRequest.Builder links = AddInvitationsRequest.newBuilder().addAllGroups(groups);
    people.forEach(person -> links.addLabels(person.label()));
    if (request.hasDays()) {
      links.setDays(request.getDays());
    }
    return invitations.add(call, links.build());
  }

  private static void queue(
      Call call,
      AddInvitationsResponse links,
      List<Recipient> people,
      Table<String, Job, CommunityReply.Invitation> working) {
    Invitation invitation = links.getInvitation();
    Timestamp end = invitation.getEndTime();
    List<Command> commands = new ArrayList<>();
    for (int i = 0; i < people.size(); i++) {
      Recipient person = people.get(i);
      MailJob.Builder job =
          MailJob.newBuilder()
              .setKind(MailJob.Kind.INVITATION)
              .setAddress(person.address())
              .setLanguage(person.language().tag())
              .setCode(links.getCodes(i))
              .setUntilMs(Instant.ofEpochSecond(end.getSeconds(), end.getNanos()).toEpochMilli())
              .setInvitation(invitation.getIndex())
              .setLink(i + 1)
              .addAllEarlierLinks(
                  EarlierLinks.select(
                      working.row(MailAddress.key(person.address())), person.groups()));
      commands.add(
          MailJobs.queue(
              call.cluster(), invitation.getBy(), InvitationJobs.key(call, job.getCode()), job));
    }
    call.submitAll(Write.of(commands))
        .forEach(result -> result.failWith(MANY_JOBS, Outcome.TOO_MANY).check());
  }
}
