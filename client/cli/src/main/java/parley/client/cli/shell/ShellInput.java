package parley.client.cli.shell;

import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.Receipts;
import parley.client.v1.Reaction;
import parley.common.terminal.Utf8Input;

/** The meaning of a typed line. */
sealed interface ShellInput {

  /** The commands before CHAT. */
  String COMMANDS =
      "Commands: JOIN user (follow), LEAVE user (unfollow), LIST, CHAT (post and receive), HELP,"
          + " QUIT";

  /** The commands after CHAT. */
  String COMMANDS_IN_CHAT = "Commands: /join user, /leave user, /list, /help, /quit";

  /** The commands about conversations, which only the help lists. */
  String MORE_COMMANDS =
      "With the index of a post (parley shell -i shows it): LIKE, BOOST, BOOKMARK, THREAD; after"
          + " CHAT, /reply index text. Also: MUTE user, NOTIFICATIONS. UNLIKE, UNMUTE and so on"
          + " take it back";

  /** The commands about conversations after CHAT. */
  String MORE_COMMANDS_IN_CHAT =
      "With the index of a post (parley shell -i shows it): /reply index text, /like, /boost,"
          + " /bookmark, /thread. Also: /mute user, /notifications. /unlike, /unmute and so on take"
          + " it back";

  /** Begins the opposite of some commands. */
  String UNDO = "UN";

  /** Also matches spaces that don't break a line. Text from web pages has them. */
  Pattern SPACES = Pattern.compile("(?U)\\s+");

  Pattern OUTER_SPACES = Pattern.compile("(?U)^\\s+|\\s+$");

  /** Begins a command after CHAT. */
  String SLASH = "/";

  record Join(String user) implements ShellInput {}

  record Leave(String user) implements ShellInput {}

  record ListUsers() implements ShellInput {}

  /** Begins or ends a reaction to a post. */
  record React(Reaction reaction, long post, boolean ends) implements ShellInput {}

  record Mute(String user, boolean ends) implements ShellInput {}

  record ShowThread(long post) implements ShellInput {}

  record ListNotifications() implements ShellInput {}

  record OpenChat() implements ShellInput {}

  record Quit() implements ShellInput {}

  /** Shows the lists of commands. */
  record Help(List<String> commands) implements ShellInput {}

  /** Posts a text. Only possible after CHAT. */
  record Post(String text) implements ShellInput {}

  /** Posts a text as an answer to another post. Only possible after CHAT. */
  record Reply(long post, String text) implements ShellInput {}

  record Nothing() implements ShellInput {}

  /**
   * The line is no valid command.
   *
   * @param problem describes the mistake for people
   */
  record Mistake(String problem) implements ShellInput {}

  /** Parses a command, in small or capital letters. It may begin with a slash, as after CHAT. */
  static ShellInput parse(String line) {
    if (!Utf8Input.isText(line)) {
      return new Mistake("this is not UTF-8 text");
    }
    String[] words = SPACES.split(OUTER_SPACES.matcher(line).replaceAll(""), 2);
    String verb = words[0];
    String argument = words.length > 1 ? words[1] : "";
    String command = command(verb);
    return switch (command) {
      case "" -> new Nothing();
      case "JOIN" -> argument.isEmpty() ? userMissing(verb) : new Join(argument);
      case "LEAVE" -> argument.isEmpty() ? userMissing(verb) : new Leave(argument);
      case "LIST" -> argument.isEmpty() ? new ListUsers() : tooMuch(verb, argument);
      case "CHAT" -> argument.isEmpty() ? new OpenChat() : tooMuch(verb, argument);
      case "QUIT" -> argument.isEmpty() ? new Quit() : tooMuch(verb, argument);
      case "LIKE", "BOOST", "BOOKMARK", "UNLIKE", "UNBOOST", "UNBOOKMARK" -> {
        boolean ends = command.startsWith(UNDO);
        Reaction reaction = Reaction.valueOf(ends ? command.substring(UNDO.length()) : command);
        yield withIndex(verb, argument, post -> new React(reaction, post, ends));
      }
      case "THREAD" -> withIndex(verb, argument, ShowThread::new);
      case "MUTE", "UNMUTE" ->
          argument.isEmpty() ? userMissing(verb) : new Mute(argument, command.startsWith(UNDO));
      case "NOTIFICATIONS" ->
          argument.isEmpty() ? new ListNotifications() : tooMuch(verb, argument);
      case "HELP", "?" -> new Help(List.of(COMMANDS, MORE_COMMANDS));
      case "REPLY" ->
          new Mistake(
              verb + " works only after CHAT. Type CHAT, then for example /reply 4711 I have");
      default -> new Mistake("'" + verb + "' is not a command. " + COMMANDS);
    };
  }

  /**
   * Parses a line that a person has typed after CHAT. A line that begins with a slash is a command.
   */
  static ShellInput parseInChat(String line) {
    String typed = line.stripLeading();
    if (!typed.startsWith(SLASH)) {
      return new Post(line);
    }
    String[] words = typed.split("\\s", 2);
    ShellInput shellInput =
        switch (command(words[0])) {
          case "JOIN", "LEAVE", "LIST", "QUIT" -> parse(typed);
          case "LIKE", "BOOST", "BOOKMARK", "UNLIKE", "UNBOOST", "UNBOOKMARK" -> parse(typed);
          case "THREAD", "MUTE", "UNMUTE", "NOTIFICATIONS" -> parse(typed);
          case "POST" -> new Post(words.length > 1 ? words[1] : "");
          case "REPLY" -> reply(words[0], words.length > 1 ? words[1] : "");
          case "HELP", "?", "" -> new Help(List.of(COMMANDS_IN_CHAT, MORE_COMMANDS_IN_CHAT));
          default -> new Mistake("'" + words[0] + "' is not a command.");
        };
    return shellInput instanceof Mistake mistake
        ? new Mistake(
            mistake.problem() + " To post this line, put /post before it. " + COMMANDS_IN_CHAT)
        : shellInput;
  }

  private static String command(String verb) {
    return (verb.startsWith(SLASH) ? verb.substring(SLASH.length()) : verb)
        .toUpperCase(Locale.ROOT);
  }

  private static ShellInput reply(String verb, String argument) {
    String[] words = argument.stripLeading().split("\\s", 2);
    return withIndex(
        verb,
        words[0],
        post ->
            words.length > 1 && !Receipts.isBlank(words[1])
                ? new Reply(post, words[1])
                : new Mistake(verb + " needs a text, as in: " + verb + " 4711 I have."));
  }

  private static ShellInput withIndex(
      String verb, String argument, LongFunction<ShellInput> command) {
    return PostIndex.isIndex(argument)
        ? command.apply(Long.parseLong(argument))
        : new Mistake(verb + " needs the index of a post, as in: " + verb + " 4711.");
  }

  private static Mistake userMissing(String verb) {
    return new Mistake(verb + " needs a user name, as in: " + verb + " bob.");
  }

  private static Mistake tooMuch(String verb, String argument) {
    return new Mistake("Unexpected text '" + argument + "' after " + verb + ".");
  }
}
