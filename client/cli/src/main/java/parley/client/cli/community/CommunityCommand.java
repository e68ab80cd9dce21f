package parley.client.cli.community;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.UserError;
import parley.client.v1.Community;
import parley.client.v1.Community.Deed;
import parley.client.v1.Community.Joiners;
import parley.client.v1.Community.Member;
import parley.client.v1.Community.Overview;
import parley.client.v1.Community.Readers;
import parley.client.v1.Community.Settings;
import parley.client.v1.Community.Standing;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.SettingsChange;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Shows and changes the settings of the community, and shows reports and what administrators did.
 */
@Command(
    name = "community",
    description = {
      "Shows or changes who reads and who joins, and the name and the rules.",
      "Changes need an operator on a host, or an administrator who is signed in. They also see what"
          + " the host lacks to keep a closed community secret.",
      "Asks before it closes the community, or lets everybody join a closed one. Only an operator"
          + " can open it again, and must type the number of posts."
    },
    footer = {
      "",
      "Examples:",
      "  parley community --name 'Class 3b' --rules rules.txt --contact 'Alice, 555 0100'",
      "  parley community --readers members --joiners invited",
      "  parley community --log"
    },
    mixinStandardHelpOptions = true)
public final class CommunityCommand implements Callable<Integer> {

  private static final int DEEDS = 100;

  /** The values of the options that can reserve something for staff. */
  enum Permitted {
    MEMBERS,
    STAFF
  }

  /** The values of {@code --calendars}. */
  enum Calendars {
    ON,
    OFF
  }

  /** The values of {@code --staff-second-factor}. */
  enum Need {
    OPTIONAL,
    REQUIRED
  }

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Option(names = "--name", paramLabel = "TEXT", description = "The name of the community.")
  private String name;

  @Option(names = "--about", paramLabel = "TEXT", description = "A text that strangers see, too.")
  private String about;

  @Option(
      names = "--rules",
      paramLabel = "FILE",
      description =
          "Replace all rules: one a line, with or without numbers. To give up a rule, number the"
              + " lines and leave out its number. With an empty file, asks before it removes all"
              + " rules.")
  private Path rules;

  @Option(
      names = "--contact",
      paramLabel = "TEXT",
      description = "How people reach the administrators.")
  private String contact;

  @Option(
      names = "--readers",
      paramLabel = "READERS",
      description = "Who may read: everybody, or members, which closes the community.")
  private Readers readers;

  @Option(
      names = "--joiners",
      paramLabel = "JOINERS",
      description =
          "Who may join: everybody, approved (by an administrator), or invited (with a link).")
  private Joiners joiners;

  @Option(
      names = "--group-creators",
      paramLabel = "CREATORS",
      description = "Who may create groups: members, or staff (and administrators).")
  private Permitted groupCreators;

  @Option(
      names = "--posters",
      paramLabel = "POSTERS",
      description = "Who may start posts outside groups: members, or staff (and administrators).")
  private Permitted posters;

  @Option(
      names = "--messages",
      paramLabel = "RULE",
      description = "Direct messages: allowed, with_staff (in each conversation), or off.")
  private Community.MessageRule messages;

  @Option(
      names = "--staff-second-factor",
      paramLabel = "NEED",
      description = "Whether administrators and staff need a second factor: required or optional.")
  private Need staffSecondFactor;

  @Option(
      names = "--calendars",
      paramLabel = "STATE",
      description = "Whether members' calendar addresses work: on or off.")
  private Calendars calendars;

  @Option(
      names = "--review-members",
      description =
          "In a closed community, or while closing it: let all members wait for approval, except"
              + " administrators and staff.")
  private boolean reviewMembers;

  @Option(names = "--yes", description = "Confirm all changes, except opening.")
  private boolean yes;

  @Option(
      names = "--log",
      description = "Show what administrators and hosts did. The newest line is last.")
  private boolean log;

  @Option(
      names = {"-n", "--newest"},
      paramLabel = "N",
      description = "With --log: show at most this many lines (" + DEEDS + ").")
  private Integer newest;

  @Option(
      names = "--reports",
      description = "Show the open reports, with the reported posts and messages.")
  private boolean reports;

  @Option(
      names = "--close-report",
      paramLabel = "INDEX",
      description = "Close a report, which erases its text and its copies of posts.")
  private Long closedReport;

  @Option(
      names = "--result",
      paramLabel = "RESULT",
      description = "With --close-report: action_taken or no_action, for the log and the reporter.")
  private Community.ReportResult result;

  @Option(
      names = "--json",
      description = "Print an object, or one for each report or line of the log.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    boolean changes =
        Stream.of(
                    name,
                    about,
                    rules,
                    contact,
                    readers,
                    joiners,
                    groupCreators,
                    posters,
                    messages,
                    staffSecondFactor,
                    calendars)
                .anyMatch(Objects::nonNull)
            || reviewMembers;
    if (Collections.frequency(List.of(changes, log, reports, closedReport != null), true) > 1) {
      throw new ParameterException(
          spec.commandLine(),
          "--log, --reports and --close-report can't be used with a change, or with each other");
    }
    if (newest != null && (!log || newest < 0)) {
      throw new ParameterException(spec.commandLine(), "-n needs --log, and must be 0 or more");
    }
    if (result != null && closedReport == null) {
      throw new ParameterException(spec.commandLine(), "--result needs --close-report");
    }
    if (log) {
      showLog();
    } else if (reports || closedReport != null) {
      onReports();
    } else {
      print(changes ? update() : read());
    }
    return ExitCode.OK;
  }

  private SettingsChange texts() {
    SettingsChange change = SettingsChange.NONE;
    change = name == null ? change : change.withName(name);
    change = about == null ? change : change.withAbout(about);
    return contact == null ? change : change.withContact(contact);
  }

  private Overview read() throws IOException, InterruptedException, ParleyException {
    Optional<ParleyClient> administrator = callers.findAdministrator();
    try (ParleyClient client = administrator.isPresent() ? administrator.get() : callers.reader()) {
      return ParleyClient.await(client.community().overview());
    }
  }

  private Overview update() throws IOException, InterruptedException, ParleyException, UserError {
    List<String> wanted = new ArrayList<>(rules == null ? List.of() : RulesFile.read(rules));
    Questions questions = new Questions(spec.commandLine().getErr(), yes);
    try (ParleyClient client = callers.administrator()) {
      Community community = client.community();
      Overview present = ParleyClient.await(community.overview());
      Settings settings = present.settings();
      SettingsChange change = texts();
      if (rules != null) {
        // Rules at the end keep their numbers, too, when they are given up.
        int givenUp = Math.max(0, settings.rules().size() - wanted.size());
        wanted.addAll(Collections.nCopies(givenUp, ""));
        questions.beforeNewRules(settings.rules(), wanted);
        change = change.withRules(wanted);
      }
      boolean membersWait = askAboutSwitches(questions, community, present);
      // A switch that looked right must not undo, without a question, what somebody did meanwhile.
      if (readers != null && readers != settings.readers()) {
        change = change.withReaders(readers);
      }
      if (joiners != null && joiners != settings.joiners()) {
        change = change.withJoiners(joiners);
      }
      if (groupCreators != null) {
        change = change.withOnlyStaffCreateGroups(groupCreators == Permitted.STAFF);
      }
      if (posters != null) {
        change = change.withOnlyStaffStartPosts(posters == Permitted.STAFF);
      }
      if (calendars != null) {
        change = change.withCalendarsOff(calendars == Calendars.OFF);
      }
      if (messages != null) {
        change = change.withMessages(messages);
      }
      if (staffSecondFactor != null) {
        change = change.withStaffNeedSecondFactor(staffSecondFactor == Need.REQUIRED);
      }
      Overview changed = ParleyClient.await(community.update(change));
      if (!membersWait) {
        return changed;
      }
      requireApproval(questions, community);
      return ParleyClient.await(community.overview());
    }
  }

  /** Reads the members again, because more may have signed up before the community closed. */
  private static void requireApproval(Questions questions, Community community)
      throws InterruptedException, UserError {
    try {
      for (Member member : Members.readers(community)) {
        if (Members.mayWait(member)) {
          ParleyClient.await(community.setStanding(member.account().name(), Standing.WAITING, 0));
        }
      }
    } catch (ParleyException e) {
      throw new UserError(
          "the community is closed, but not all members wait (%s); to finish: parley community --review-members"
              .formatted(e.getMessage()));
    }
    questions.tell("Approve each user with: parley member NAME --approve");
  }

  /** Returns whether members must wait for approval. */
  private boolean askAboutSwitches(Questions questions, Community community, Overview present)
      throws IOException, InterruptedException, ParleyException, UserError {
    Settings settings = present.settings();
    if (reviewMembers && (readers == null ? settings.readers() : readers) != Readers.MEMBERS) {
      throw new UserError("--review-members needs a closed community: add --readers members");
    }
    if (staffSecondFactor == Need.REQUIRED && !settings.staffNeedSecondFactor()) {
      questions.beforeRequiringSecondFactors(community);
    }
    boolean everybodyJoins = (joiners == null ? settings.joiners() : joiners) == Joiners.EVERYBODY;
    if (!settings.isClosed()) {
      if (readers == Readers.MEMBERS) {
        return questions.beforeClosing(
            community, present.warnings(), everybodyJoins, reviewMembers);
      }
    } else if (readers == Readers.EVERYBODY) {
      if (!callers.isOperator()) {
        throw new UserError(
            "only an operator can open the community, because that publishes what was written for"
                + " members. "
                + callers.cluster().whyNoKey());
      }
      questions.beforeOpening(ParleyClient.await(community.postCount()));
    } else if (everybodyJoins && settings.joiners() != Joiners.EVERYBODY) {
      questions.beforeEverybodyJoins();
    }
    if (reviewMembers) {
      questions.beforeReview(community);
    }
    return reviewMembers;
  }

  private void print(Overview overview) {
    PrintWriter out = spec.commandLine().getOut();
    (json ? List.of(OverviewPrinter.json(overview)) : OverviewPrinter.lines(overview))
        .forEach(out::println);
  }

  private void onReports() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = callers.administrator()) {
      OpenReports open =
          new OpenReports(
              client.community(), spec.commandLine().getOut(), ErrorOutput.of(spec), json);
      if (reports) {
        open.show();
      } else {
        open.close(closedReport, Optional.ofNullable(result));
      }
    }
  }

  private void showLog() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = callers.administrator()) {
      int count = newest == null ? DEEDS : newest;
      List<Deed> deeds = Pages.first(count, client.community()::deeds);
      if (deeds.isEmpty() && count > 0) {
        ErrorOutput.of(spec).notice("administrators have done nothing yet");
      }
      Collections.reverse(deeds);
      deeds.forEach(deed -> spec.commandLine().getOut().println(json ? Json.of(deed) : line(deed)));
    }
  }

  private static String line(Deed deed) {
    return Printable.of(
        "[%s] %s %s%s"
            .formatted(
                Words.of(deed.time()), deed.by(), deed.text(), Words.becauseOf(deed.rule())));
  }
}
