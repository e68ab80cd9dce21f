package parley.client.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import parley.client.cli.community.CommunityCommand;
import parley.client.cli.community.DeletionsCommand;
import parley.client.cli.community.InviteCommand;
import parley.client.cli.community.MemberCommand;
import parley.client.cli.community.PushKeyCommand;
import parley.client.cli.community.RetentionCommand;
import parley.client.cli.grow.ChangeCommand;
import parley.client.cli.grow.GrowCommand;
import parley.client.cli.grow.JoinCommand;
import parley.client.cli.load.LoadCommand;
import parley.client.cli.load.ReplayCommand;
import parley.client.cli.setup.DestinationCommand;
import parley.client.cli.setup.DrillCommand;
import parley.client.cli.setup.SetupCommand;
import parley.client.cli.shell.ShellCommand;
import parley.client.cli.status.CheckCommand;
import parley.client.cli.status.StatusCommand;
import parley.client.cli.status.WaitCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists all commands, under the headings of {@code parley --help}. */
final class Commands {

  private sealed interface Entry {
    String name();

    String summary();
  }

  private record ClientCommand(String name, Class<?> type) implements Entry {
    @Override
    public String summary() {
      Command about = type.getAnnotation(Command.class);
      return about.header().length > 0 ? about.header()[0] : about.description()[0];
    }
  }

  /**
   * A command of another module, which {@code scripts/parley} starts with another main class.
   *
   * @param className the class that declares its options; empty for a shell script
   */
  private record HostCommand(String name, String className, String summary) implements Entry {}

  private record Section(String heading, List<Entry> entries) {}

  private static final String BACKUPS = "parley.timelineservice.backup.";

  private static final List<Section> SECTIONS =
      List.of(
          section(
              "Posting",
              new ClientCommand("shell", ShellCommand.class),
              new ClientCommand("post", PostCommand.class),
              new ClientCommand("edit", EditCommand.class),
              new ClientCommand("remove", RemoveCommand.class),
              new ClientCommand("message", MessageCommand.class),
              new ClientCommand("like", ReactionCommand.Like.class),
              new ClientCommand("boost", ReactionCommand.Boost.class),
              new ClientCommand("bookmark", ReactionCommand.Bookmark.class)),
          section(
              "Reading",
              new ClientCommand("timeline", TimelineCommand.class),
              new ClientCommand("thread", ThreadCommand.class),
              new ClientCommand("notifications", NotificationsCommand.class),
              new ClientCommand("search", SearchCommand.class)),
          section(
              "Accounts, people and groups",
              new ClientCommand("account", AccountCommand.class),
              new ClientCommand("users", UsersCommand.class),
              new ClientCommand("follow", FollowCommand.Follow.class),
              new ClientCommand("unfollow", FollowCommand.Unfollow.class),
              new ClientCommand("mute", MuteCommand.class),
              new ClientCommand("block", BlockCommand.class),
              new ClientCommand("group", GroupCommand.class)),
          section(
              "Administration",
              new ClientCommand("community", CommunityCommand.class),
              new ClientCommand("member", MemberCommand.class),
              new ClientCommand("invite", InviteCommand.class),
              new ClientCommand("retention", RetentionCommand.class),
              new ClientCommand("deletions", DeletionsCommand.class)),
          section(
              "Setting up hosts",
              new ClientCommand("setup", SetupCommand.class),
              new ClientCommand("certs", CertsCommand.class),
              new ClientCommand("push-key", PushKeyCommand.class),
              new HostCommand(
                  "mail",
                  "parley.frontend.app.MailCommand",
                  "Tests the mail server (parley mail test ADDRESS)."),
              new ClientCommand("grow", GrowCommand.class),
              new ClientCommand("replace", ChangeCommand.Replace.class),
              new ClientCommand("observer", ChangeCommand.Observer.class),
              new ClientCommand("join", JoinCommand.class)),
          section(
              "Monitoring",
              new ClientCommand("status", StatusCommand.class),
              new ClientCommand("check", CheckCommand.class),
              new ClientCommand("wait", WaitCommand.class),
              new HostCommand("report", "", "Packs logs and status of this host."),
              new HostCommand(
                  "sql",
                  "parley.timelineservice.sql.SqlMain",
                  "Reads the posts of one host with SQL.")),
          section(
              "Backups and recovery",
              new HostCommand(
                  "backup",
                  BACKUPS + "saving.BackupCommand",
                  "Saves all data to a file while the hosts keep running."),
              new ClientCommand("destination", DestinationCommand.class),
              new HostCommand(
                  "verify",
                  BACKUPS + "restoring.VerifyCommand",
                  "Shows what a backup contains, and whether it is complete."),
              new ClientCommand("drill", DrillCommand.class),
              new HostCommand(
                  "restore",
                  BACKUPS + "restoring.RestoreCommand",
                  "Restores a host's data from a backup."),
              new HostCommand(
                  "recover",
                  BACKUPS + "restoring.RecoverCommand",
                  "Continues with one host after most others are lost for good."),
              new HostCommand(
                  "repair",
                  BACKUPS + "restoring.RepairCommand",
                  "Repairs a damaged log from a backup, and keeps later writes.")),
          section(
              "Development and testing",
              new ClientCommand("call", CallCommand.class),
              new ClientCommand("demo", DemoCommand.class),
              new ClientCommand("load", LoadCommand.class),
              new ClientCommand("replay", ReplayCommand.class)),
          section(
              "Help",
              new ClientCommand("help", CommandLine.HelpCommand.class),
              new ClientCommand("completion", CompletionCommand.class)));

  private Commands() {}

  private static Section section(String heading, Entry... entries) {
    return new Section(heading, List.of(entries));
  }

  /** Returns the classes of this module's commands, by name. */
  static Map<String, Class<?>> ofClient() {
    Map<String, Class<?>> commands = new LinkedHashMap<>();
    for (Entry entry : entries()) {
      if (entry instanceof ClientCommand command) {
        commands.put(command.name(), command.type());
      }
    }
    return commands;
  }

  /** Returns the class names of the other commands, by name. A shell script has an empty one. */
  static Map<String, String> ofHosts() {
    Map<String, String> commands = new LinkedHashMap<>();
    for (Entry entry : entries()) {
      if (entry instanceof HostCommand command) {
        commands.put(command.name(), command.className());
      }
    }
    return commands;
  }

  static List<String> names() {
    return entries().stream().map(Entry::name).toList();
  }

  private static List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    for (Section section : SECTIONS) {
      entries.addAll(section.entries());
    }
    return entries;
  }

  /** Replaces picocli's flat list of commands in a help text. */
  static void listIn(UsageMessageSpec help) {
    help.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new Listing());
  }

  /** No lambda, because the class archive cannot hold those with picocli's types. */
  private static final class Listing implements IHelpSectionRenderer {
    @Override
    public String render(Help help) {
      String padded = "%-" + names().stream().mapToInt(String::length).max().orElseThrow() + "s";
      StringBuilder text = new StringBuilder();
      for (Section section : SECTIONS) {
        Map<String, String> rows = new LinkedHashMap<>();
        section
            .entries()
            .forEach(entry -> rows.put(padded.formatted(entry.name()), entry.summary()));
        text.append(help.createHeading("%n@|bold %s:|@%n", section.heading()))
            .append(help.createTextTable(rows));
      }
      return text.toString();
    }
  }
}
