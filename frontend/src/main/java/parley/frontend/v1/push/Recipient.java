package parley.frontend.v1.push;

import parley.frontend.call.Principal;
import parley.frontend.i18n.Language;
import parley.frontend.push.Subscription;
import parley.frontend.replicas.PrivateAccount;
import parley.log.Command;
import parley.log.Standing;

/** A phone with its subscription, as one round has read it. */
record Recipient(
    String user,
    Language language,
    PrivateAccount.Subscribed subscribed,
    Subscription subscription,
    Phone phone) {

  /** Returns the user, signed in with this phone's token. */
  Principal principal(Standing standing) {
    Command.Token token = subscribed.token();
    return new Principal.SignedIn(user, token.digest(), standing).withGroups();
  }

  /** Returns the command that ends this subscription, and no newer one. */
  Command end() {
    return Command.SetPush.end(user, subscribed.token().digest(), subscribed.index());
  }
}
