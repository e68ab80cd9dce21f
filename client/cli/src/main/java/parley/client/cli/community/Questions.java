package parley.client.cli.community;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.UserError;
import parley.client.v1.Community;
import parley.client.v1.Community.Member;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;

/**
 * Explains changes that are hard to undo, and asks before them. It writes to standard error, and
 * reads each answer from a line of standard input. Any answer but the right one to a confirmation
 * ends the command with a {@link UserError}.
 */
final class Questions {

  private static final int NAMES_MAX = 20;

  private final PrintWriter err;
  private final boolean saysYes;
  private LineQueue answers;

  /**
   * @param saysYes whether the caller has agreed to all but opening the community
   */
  Questions(PrintWriter err, boolean saysYes) {
    this.err = err;
    this.saysYes = saysYes;
  }

  /**
   * @param warnings what the host lacks to keep a closed community secret
   * @param membersWait whether the caller has already chosen to let members wait
   * @return whether members must wait for approval
   */
  boolean beforeClosing(
      Community community, List<String> warnings, boolean everybodyJoins, boolean membersWait)
      throws IOException, InterruptedException, ParleyException, UserError {
    warnings.forEach(this::tell);
    List<String> names = Members.withoutPassword(community);
    if (!names.isEmpty()) {
      tell(
          "%s no password, and could not sign in any more: %s%s"
              .formatted(
                  names.size() == 1 ? "This user has" : "These " + names.size() + " users have",
                  String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size()))),
                  names.size() > NAMES_MAX ? ", …" : ""));
      tell("Make links for them with: parley invite --without-password");
    }
    List<Member> staying = Members.readers(community);
    if (!staying.isEmpty()) {
      tell("These users stay, and can read everything: " + Members.names(staying));
    }
    if (everybodyJoins) {
      warnOfJoiners();
    }
    confirm("Only members can read from now on. Close the community?");
    if (membersWait || staying.stream().noneMatch(Members::mayWait)) {
      return membersWait;
    }
    if (saysYes) {
      tell("To let them wait for approval: parley community --review-members");
      return false;
    }
    return isYes("Let them wait for approval, except administrators and staff?");
  }

  void beforeReview(Community community)
      throws IOException, InterruptedException, ParleyException, UserError {
    List<Member> plain = Members.readers(community).stream().filter(Members::mayWait).toList();
    if (!plain.isEmpty()) {
      tell("These users could not read or post until they are approved: " + Members.names(plain));
      confirm("Let them wait for approval?");
    }
  }

  void beforeEverybodyJoins() throws IOException, InterruptedException, UserError {
    warnOfJoiners();
    confirm("Let everybody join?");
  }

  void beforeRequiringSecondFactors(Community community)
      throws IOException, InterruptedException, ParleyException, UserError {
    List<String> names = Members.officialsWithoutSecondFactor(community);
    if (!names.isEmpty()) {
      tell("Without a second factor: " + String.join(", ", names));
      tell("They can't use the community, and their apps stop, until they add one.");
      confirm("Require a second factor?");
    }
  }

  void beforeNewPushKey() throws IOException, InterruptedException, UserError {
    tell("With a new key, no device gets notifications until it subscribes again.");
    tell("Browsers do that when their user next opens Parley. Some apps need a new sign-in.");
    confirm("Replace the push key?");
  }

  private void warnOfJoiners() {
    tell("Everybody could sign up, and then read all that was written for members.");
    tell("To prevent that, use --joiners approved or --joiners invited.");
  }

  /** Asks for a number, so that neither a habit nor {@code yes} opens the community. */
  void beforeOpening(long posts) throws IOException, InterruptedException, UserError {
    tell(
        "Everybody could then read %s, also what was written for members. Nobody can take back what strangers have read."
            .formatted(Words.count(posts, "post")));
    if (!ask("To open the community, type the number of posts:").equals(Long.toString(posts))) {
      throw new UserError("the answer was not %d; nothing was changed".formatted(posts));
    }
  }

  /**
   * Tells which numbers get another meaning. It asks if a rule moves, because that happens by
   * mistake when a line is added to a file without numbers, or removed from it. It also asks before
   * it removes all rules, because a file may be empty by mistake.
   *
   * @param wanted has at least as many places as {@code present}
   */
  void beforeNewRules(List<String> present, List<String> wanted)
      throws IOException, InterruptedException, UserError {
    boolean anyMoves = false;
    for (int i = 0; i < present.size(); i++) {
      String rule = present.get(i);
      if (rule.isEmpty() && !wanted.get(i).isEmpty()) {
        tell("Rule %d was given up, and its number gets a new rule.".formatted(i + 1));
      } else if (wanted.contains(rule) && !wanted.get(i).equals(rule)) {
        tell("Rule %d would become rule %d: %s".formatted(i + 1, wanted.indexOf(rule) + 1, rule));
        anyMoves = true;
      } else if (!wanted.get(i).equals(rule)) {
        String fate = wanted.get(i).isEmpty() ? "is given up" : "gets another text";
        tell("Rule %d %s. It was: %s".formatted(i + 1, fate, rule));
      }
    }
    if (anyMoves) {
      tell(
          "Earlier reasons name rules by their numbers. To keep these, number the lines: 1. 3. 4.");
      confirm("Change the numbers?");
    }
    if (wanted.stream().allMatch(String::isEmpty) && !present.stream().allMatch(String::isEmpty)) {
      confirm("The file has no rules. Remove all rules?");
    }
  }

  void confirm(String question) throws IOException, InterruptedException, UserError {
    if (!saysYes && !isYes(question)) {
      throw new UserError("nothing was changed; to go on, answer y or add --yes");
    }
  }

  private boolean isYes(String question) throws IOException, InterruptedException {
    return List.of("y", "yes").contains(ask(question + " [y/N]"));
  }

  private String ask(String question) throws IOException, InterruptedException {
    err.print(question + " ");
    err.flush();
    if (answers == null) {
      answers = new LineQueue(Utf8Input.reader(System.in));
    }
    String answer = answers.next();
    if (answer == null || !Terminals.isIn()) {
      // Nobody has ended the line with the Enter key.
      err.println();
    }
    return answer == null ? "" : answer.strip().toLowerCase(Locale.ROOT);
  }

  void tell(String line) {
    err.println(Printable.of(line));
  }
}
