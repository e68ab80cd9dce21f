package parley.client.cli.setup;

import static parley.client.v1.ParleyClient.await;

import java.util.Optional;
import java.util.UUID;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.UserError;
import parley.client.v1.Community;
import parley.client.v1.NewInvitation;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.SettingsChange;

/** Closes a new community, and hands it over to its first administrator. */
record FirstAdministrator(ParleyClient operator) {

  /** Appoints the administrator last, so a community that has one has been closed. */
  void create(String name) throws InterruptedException, ParleyException, UserError {
    refuseOtherUsers(name);
    await(
        operator
            .community()
            .update(
                SettingsChange.NONE
                    .withReaders(Community.Readers.MEMBERS)
                    .withJoiners(Community.Joiners.INVITED)));
    // Until now, users of this machine could sign up, even with the administrator's name.
    refuseOtherUsers(name);
    // An administrator must have a password. Nobody learns this one.
    String password = UUID.randomUUID().toString();
    if (!await(operator.accounts().create(name, password))) {
      await(operator.accounts().setPassword(name, "", password));
    }
    await(operator.community().setStanding(name, Community.Standing.ADMINISTRATOR, 0));
  }

  /** Fails if an operator has opened the community, so that setup never publishes an open one. */
  void requireClosed() throws InterruptedException, ParleyException, UserError {
    Community.Settings settings = await(operator.community().overview()).settings();
    if (!settings.isClosed() || settings.joiners() == Community.Joiners.EVERYBODY) {
      throw new UserError(
          "the community is open to strangers; first run: parley community --readers members"
              + " --joiners invited");
    }
  }

  /** Tells whether the administrator has signed in, or the community shows other signs of use. */
  boolean hasBegun(String name) throws InterruptedException, ParleyException {
    return otherUser(name).isPresent()
        || !await(operator.community().overview()).settings().name().isEmpty()
        || !await(operator.accounts().signIns(name)).isEmpty();
  }

  /** Revokes the links of earlier runs, and returns a new one. */
  String replaceLink(String name) throws InterruptedException, ParleyException {
    Community community = operator.community();
    for (Community.Invitation earlier : Pages.all(community::invitations)) {
      if (earlier.forUser().equals(name)) {
        await(community.withdraw(earlier.index()));
      }
    }
    // The fragment makes the web UI continue with /setup after the password.
    return await(community.invite(NewInvitation.forPasswordOf(name))).addresses().get(0) + "#setup";
  }

  private void refuseOtherUsers(String name)
      throws InterruptedException, ParleyException, UserError {
    Optional<String> other = otherUser(name);
    if (other.isPresent()) {
      throw new UserError(
          "the community has no administrator, but already has the user %1$s; delete that account with parley account %1$s --remove, or see Closing a community in administration.md"
              .formatted(other.get()));
    }
  }

  private Optional<String> otherUser(String name) throws InterruptedException, ParleyException {
    return Pages.<Community.Member>first(2, operator.community()::members).stream()
        .map(member -> member.account().name())
        .filter(other -> !other.equals(name))
        .findFirst();
  }
}
