package parley.timelineservice.state.accounts;

import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Rule.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.SignUpPart;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/**
 * The rules for profiles and tokens. A new password also concerns other domains, see {@code
 * PasswordChange}. For the replica's loop.
 */
public record AccountRules(
    Users users, Standings standings, Accounts accounts, SecondFactors factors, Phones phones) {
  public Rule of(Command.SetProfile set, Context at) {
    String name = set.name();
    return Rule.of(
        () ->
            users.require(
                name,
                set.replaces() == Command.SetProfile.ANY
                    || set.replaces() == accounts.packed(users.id(name)).profileIndex(),
                Outcome.OUT_OF_SEQUENCE),
        () -> update(name, account -> account.withProfile(set.profile(), at.index()), at));
  }

  public Rule of(Command.AddToken add, Context at) {
    return Rule.of(
        () -> judge(add),
        () -> update(add.name(), it -> it.withToken(add.token(), at.index(), at.format()), at));
  }

  private Outcome judge(Command.AddToken add) {
    if (add.token().rights().isScript()
        && users.has(add.name())
        && !accounts.of(add.name()).hasRoomForScript()) {
      return Outcome.TOO_MANY;
    }
    boolean isProven = add.token().secondFactor() || factors.indexOf(add.name()) == 0;
    return users.require(add.name(), isProven, Outcome.NEEDS_SECOND_FACTOR);
  }

  public Rule of(Command.RenewToken renew, Context at) {
    return Rule.of(
        () -> judge(renew), () -> update(renew.name(), it -> it.after(renew, at.index()), at));
  }

  /** A delayed renewal must not revive a token that frontends have refused as expired. */
  private Outcome judge(Command.RenewToken renew) {
    Optional<Command.Token> token =
        accounts
            .of(renew.name())
            .tokenAt(renew.token())
            .filter(found -> found.expiresMs() > renew.timeMs());
    if (token.isEmpty()) {
      return Outcome.NO_SUCH_TOKEN;
    }
    if (renew.expiresMs() <= token.get().expiresMs()) {
      return Outcome.ALREADY_FOLLOWING;
    }
    return require(
        !standings.isOfficial(renew.name()) || renew.expiresMs() <= token.get().officialEndMs(),
        Outcome.OUT_OF_SEQUENCE);
  }

  public Rule of(Command.RemoveToken remove, Context at) {
    return Rule.of(
            () -> {
              Account account = accounts.of(remove.name());
              boolean isThere = remove.isForAll() || !account.without(remove).equals(account);
              return users.require(remove.name(), isThere, Outcome.NO_SUCH_TOKEN);
            },
            () -> update(remove.name(), account -> account.without(remove), at))
        .sentBy(Senders.NO_DEED, at.format() < EntryCodec.SCOPE_FORMAT);
  }

  /** Returns the changes that give a present user another account. */
  public List<Change> update(String name, UnaryOperator<Account> change, Context at) {
    int user = users.id(name);
    Account before = accounts.of(user);
    return replace(user, before, change.apply(before), at);
  }

  /** Does the same by id. The log loses the texts that the account no longer has. */
  public List<Change> replace(int user, Account before, Account after, Context at) {
    if (after.equals(before)) {
      return List.of();
    }
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.AccountStands(user, after));
    SortedSet<Long> needless = before.sources();
    needless.removeAll(after.sources());
    if (at.format() >= EntryCodec.ERASURE_FORMAT) {
      // A renewal has no text, and each start would have to read its removal.
      before.tokens().forEach(given -> needless.remove(given.renewalIndex()));
    }
    needless.forEach(source -> changes.add(new Change.TextRemoved(source)));
    if (needless.contains(before.profileIndex())) {
      changes.add(new Change.PicturesHidden(before.profileIndex()));
    }
    if (at.format() >= EntryCodec.ERASURE_FORMAT) {
      changes.addAll(replacedSignUpPart(before, after));
    }
    before.tokens().stream()
        .map(given -> given.token().id())
        .distinct()
        .filter(token -> !after.hasToken(token))
        .forEach(token -> changes.addAll(erased(phones.indexOf(users.name(user), token))));
    return changes;
  }

  /** Only a sign-up gives a profile and a password the same index. It has no picture. */
  private static List<Change> replacedSignUpPart(Account before, Account after) {
    long signUp = before.profileIndex();
    boolean keepsProfile = after.profileIndex() == signUp;
    boolean keepsPassword = after.passwordIndex() == signUp;
    if (signUp == 0 || signUp != before.passwordIndex() || keepsProfile == keepsPassword) {
      return List.of();
    }
    SignUpPart part = keepsProfile ? SignUpPart.PASSWORD : SignUpPart.PROFILE;
    return List.of(new Change.SignUpPartReplaced(signUp, part));
  }
}
