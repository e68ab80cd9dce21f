package parley.client.cli.community;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.UserError;
import parley.client.v1.Community;
import parley.client.v1.Community.Member;
import parley.client.v1.Community.Standing;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;

/** Finds the users that the commands of this package are about. */
final class Members {

  private Members() {}

  static Member named(Community community, String name)
      throws InterruptedException, ParleyException, UserError {
    return ParleyClient.await(community.member(name))
        .orElseThrow(() -> new UserError("there is no user named '" + name + "'"));
  }

  /** Returns the administrators and staff who have neither a second factor nor single sign-on. */
  static List<String> officialsWithoutSecondFactor(Community community)
      throws InterruptedException, ParleyException {
    List<Member> administrators =
        Pages.all(page -> community.members(Standing.ADMINISTRATOR, page));
    return Stream.concat(administrators.stream(), Pages.<Member>all(community::staff).stream())
        .filter(member -> !member.hasSecondFactor() && !member.account().singleSignOn())
        .map(member -> member.account().name())
        .distinct()
        .toList();
  }

  /** Returns the users who can read in a closed community, oldest first. */
  static List<Member> readers(Community community) throws InterruptedException, ParleyException {
    return Pages.<Member>all(community::members).stream()
        .filter(member -> member.account().hasPassword())
        .filter(member -> member.standing() != Standing.SUSPENDED)
        .toList();
  }

  /** Returns whether a member can be made to wait, because nobody has appointed her. */
  static boolean mayWait(Member member) {
    return member.standing() == Standing.MEMBER && !member.staff();
  }

  static String names(List<Member> members) {
    return members.stream().map(one -> one.account().name()).collect(Collectors.joining(", "));
  }

  /** Returns the names that nobody can use in a closed community, oldest first. */
  static List<String> withoutPassword(Community community)
      throws InterruptedException, ParleyException {
    List<String> names = new ArrayList<>();
    Pages.<Member>forEach(
        community::members,
        member -> {
          if (!member.account().hasPassword()) {
            names.add(member.account().name());
          }
          return true;
        });
    return names;
  }
}
