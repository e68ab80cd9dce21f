package parley.timelineservice.state.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.TokenDigest;
import parley.log.TokenRights;

/**
 * The part of a user that only some users have: a profile, a password, tokens, and how far it has
 * read. Each text comes with the index of its command. On the disk only the log holds the text,
 * since it can be erased there.
 *
 * @param profileIndex 0 without a profile
 * @param password as bcrypt writes it; empty for none
 * @param passwordIndex 0 for none
 * @param identity from the same command as the password
 * @param tokens in order of their creation
 */
public record Account(
    Command.Profile profile,
    long profileIndex,
    String password,
    long passwordIndex,
    Identity identity,
    List<GivenToken> tokens,
    ReadMarks read) {

  /** The account of a user who has none. */
  public static final Account NONE =
      new Account(Command.Profile.EMPTY, 0, "", 0, Identity.NONE, List.of(), ReadMarks.NONE);

  /** The most sign-ins of a user. One more ends another. Tokens for scripts do not count. */
  public static final int TOKENS_MAX = 20;

  public Account {
    tokens = List.copyOf(tokens);
  }

  /**
   * A token, and the index of the command that created it.
   *
   * @param renewalIndex that of the command from which it has its end; 0 if it was never renewed
   */
  public record GivenToken(Command.Token token, long index, long renewalIndex) {
    /** Returns the same token after a renewal. */
    public GivenToken renewed(long expiresMs, long at) {
      return new GivenToken(token.until(expiresMs), index, at);
    }

    /** Passes on the indexes of its commands, in log order. */
    public void forEachSource(LongConsumer source) {
      source.accept(index);
      if (renewalIndex != 0) {
        source.accept(renewalIndex);
      }
    }
  }

  /**
   * The indexes up to which the user has read; 0 for nothing yet.
   *
   * @param timeline the home timeline
   * @param cleared notifications up to this index are hidden
   */
  public record ReadMarks(long timeline, long notifications, long cleared) {
    public static final ReadMarks NONE = new ReadMarks(0, 0, 0);
  }

  /**
   * Returns whether the user has a password or uses single sign-on. Otherwise anybody may act in
   * the name.
   */
  public boolean isProtected() {
    return !password.isEmpty();
  }

  /** Returns whether the user uses single sign-on. */
  public boolean isLinked() {
    return !identity.isNone();
  }

  public boolean hasToken(TokenDigest digest) {
    return tokens.stream().anyMatch(given -> given.token().id().equals(digest));
  }

  public Account withProfile(Command.Profile told, long index) {
    long from = told.equals(Command.Profile.EMPTY) ? 0 : index;
    return new Account(told, from, password, passwordIndex, identity, tokens, read);
  }

  /** Sets the password, and ends all tokens. Somebody who knew the old password may have one. */
  public Account withPassword(String chosen, Identity linked, long index) {
    long from = chosen.isEmpty() ? 0 : index;
    return new Account(profile, profileIndex, chosen, from, linked, List.of(), read);
  }

  /**
   * Adds a token. Ends the expired ones. If there are too many sign-ins, it ends the one that was
   * not used for the longest time, or in older log formats the oldest.
   */
  public Account withToken(Command.Token given, long index, int format) {
    List<GivenToken> left = new ArrayList<>(tokens);
    left.removeIf(token -> token.token().expiresMs() <= given.createdMs());
    List<GivenToken> signIns = left.stream().filter(it -> !it.token().rights().isScript()).toList();
    if (!given.rights().isScript() && signIns.size() >= TOKENS_MAX) {
      left.remove(
          format >= EntryCodec.PRECONDITION_FORMAT
              ? Collections.min(signIns, Comparator.comparingLong(it -> it.token().expiresMs()))
              : signIns.get(0));
    }
    left.add(new GivenToken(given, index, 0));
    return withTokens(left);
  }

  public boolean hasRoomForScript() {
    return tokens.stream().filter(it -> it.token().rights().isScript()).count()
        < TokenRights.SCRIPTS_MAX;
  }

  public Optional<Command.Token> tokenAt(long index) {
    return tokens.stream().filter(it -> it.index() == index).map(GivenToken::token).findFirst();
  }

  public Account after(Command.RenewToken renew, long index) {
    return withTokens(
        tokens.stream()
            .map(it -> it.index() == renew.token() ? it.renewed(renew.expiresMs(), index) : it)
            .toList());
  }

  /** Ends the tokens that were renewed for longer than staff and administrators may have one. */
  public Account promoted() {
    return withTokens(
        tokens.stream()
            .filter(it ->
                it.renewalIndex() == 0 || it.token().expiresMs() <= it.token().officialEndMs())
            .toList());
  }

  public Account without(Command.RemoveToken ended) {
    return withTokens(
        tokens.stream().filter(token -> !ended.includes(token.token().id())).toList());
  }

  public Account withoutTokens() {
    return withTokens(List.of());
  }

  private Account withTokens(List<GivenToken> left) {
    return new Account(profile, profileIndex, password, passwordIndex, identity, left, read);
  }

  /**
   * Moves the marks forward, never back.
   *
   * @param index the command's own index; the user cannot have read beyond it
   */
  public Account after(Command.MarkRead marked, long index) {
    ReadMarks furthest =
        new ReadMarks(
            Math.max(read.timeline(), Math.min(marked.index(), index)),
            Math.max(read.notifications(), Math.min(marked.notificationsIndex(), index)),
            Math.max(read.cleared(), Math.min(marked.clearedIndex(), index)));
    return new Account(profile, profileIndex, password, passwordIndex, identity, tokens, furthest);
  }

  /** Returns the indexes of the commands whose texts are in this account. */
  public SortedSet<Long> sources() {
    NavigableSet<Long> sources = new TreeSet<>();
    PackedAccount.Header.of(this).forEachSource(sources::add);
    return sources;
  }
}
