package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.log.Command.WithPassword;
import parley.log.Command.WithProfile;
import parley.log.PostCommands.Post;

/** The commands about profiles, passwords, tokens, second factors and push. See {@link Command}. */
public interface AccountCommands {
  /**
   * Replaces a user's profile.
   *
   * @param replaces the index of the profile that the sender has read, 0 for an empty one, or
   *     {@link #ANY}. If it has changed since, the outcome is {@link Outcome#OUT_OF_SEQUENCE}
   */
  record SetProfile(String name, Profile profile, long replaces) implements WithProfile {
    /** As {@link #replaces}: the write is unconditional. */
    public static final long ANY = -1;

    /** Creates an unconditional command. */
    public SetProfile(String name, Profile profile) {
      this(name, profile, ANY);
    }
  }

  /**
   * Replaces a user's password, and ends all tokens.
   *
   * @param password a bcrypt hash; empty for none: then anyone can post as this user
   * @param link the digest of a link for this user, in place of any other proof; empty for none
   * @param byOperator lets the command unlink an account; false before {@link
   *     EntryCodec#SIGN_ON_FORMAT}
   * @param timeMs as in {@link Post}; 0 without a link
   * @param checkedIndex as of which the old password was verified; 0 for none, and before {@link
   *     EntryCodec#STRICT_FORMAT}
   */
  record SetPassword(
      String name,
      String password,
      ByteString link,
      Identity identity,
      boolean byOperator,
      long timeMs,
      long checkedIndex)
      implements WithPassword {
    /** Creates a command that does not depend on the old password. */
    public SetPassword(
        String name,
        String password,
        ByteString link,
        Identity identity,
        boolean byOperator,
        long timeMs) {
      this(name, password, link, identity, byOperator, timeMs, 0);
    }

    /** Creates the command of a user who knows the old password or has a link. */
    public SetPassword(String name, String password, ByteString link, long timeMs) {
      this(name, password, link, Identity.NONE, false, timeMs);
    }

    /**
     * Replaces a user's password with single sign-on. A waiting user becomes a member. The outcome
     * may be {@link Outcome#IDENTITY_TAKEN} or {@link Outcome#ALREADY_LINKED}.
     */
    public static SetPassword linking(String name, Identity identity) {
      return new SetPassword(name, Identity.LOCKED_PASSWORD, ByteString.EMPTY, identity, false, 0);
    }

    /** Creates the command without a link. */
    public SetPassword(String name, String password) {
      this(name, password, ByteString.EMPTY, 0);
    }

    /** Tells whether a link stands in for any other proof. */
    public boolean hasLink() {
      return !link.isEmpty();
    }

    @Override
    public Command at(long newTimeMs) {
      return hasLink()
          ? new SetPassword(name, password, link, identity, byOperator, newTimeMs, checkedIndex)
          : this;
    }
  }

  /** Signs a user in. A client with the token may act as the user. */
  record AddToken(String name, Token token) implements Command {
    @Override
    public Command at(long newTimeMs) {
      return new AddToken(
          name,
          new Token(
              token.digest(),
              token.device(),
              newTimeMs,
              token.expiresMs(),
              token.session(),
              token.secondFactor(),
              token.rights()));
    }

    @Override
    public long timeMs() {
      return token.createdMs();
    }
  }

  /**
   * Extends a token that is in use.
   *
   * @param token the index of its {@link AddToken}
   * @param expiresMs in cluster time
   */
  record RenewToken(String name, long token, long expiresMs, long timeMs) implements Command {}

  /**
   * Signs a user out.
   *
   * @param digest that of the token; empty for all tokens of the user
   */
  record RemoveToken(String name, ByteString digest) implements Command {
    /** Tells whether all tokens of the user end. */
    public boolean isForAll() {
      return digest.isEmpty();
    }

    /** Tells whether the user's token with this digest ends. */
    public boolean includes(TokenDigest token) {
      return isForAll() || digest.equals(token.sha256());
    }
  }

  /**
   * Replaces all second factors of a user. The state machine reads neither the factors nor the
   * secret.
   *
   * @param factors an encoded {@code StoredFactors}
   * @param codeSecret the key of the one-time codes; empty for none, and zeros after a restore
   * @param operatorOnly whether no administrator can remove the factors
   * @param replaces the index of the last change or use of the factors; 0 without any
   * @param usage an encoded {@code FactorUsage}
   */
  record SetSecondFactors(
      String name,
      ByteString factors,
      ByteString codeSecret,
      boolean operatorOnly,
      long replaces,
      ByteString usage)
      implements Command {
    /** Returns the size of the factors and the secret. */
    public int bytes() {
      return factors.size() + codeSecret.size();
    }
  }

  /** Records the use of a second factor, or a wrong code. See {@link SetSecondFactors}. */
  record UseSecondFactors(String name, ByteString usage, long replaces) implements Command {}

  /**
   * Ends all second factors of a user.
   *
   * @param replaces as in {@link SetSecondFactors}; 0 for any
   */
  record RemoveSecondFactors(String name, long replaces) implements Command {}

  /**
   * Replaces the key that encrypts passkey challenges and sign-in tickets.
   *
   * @param key zeros after a restore
   * @param replaces the index of the key in force; 0 for none
   */
  record SetChallengeKey(ByteString key, long replaces) implements Command {}

  /**
   * Stores how far a user has read. An index only grows, and 0 leaves it as it is.
   *
   * @param index in the home timeline
   * @param notificationsIndex in the notifications
   * @param clearedIndex hides the notifications up to this index
   * @param talk a talk of the user; 0 for none
   * @param talkIndex in that talk
   * @param announcement the index of an announcement that the user dismisses; 0 for none
   */
  record MarkRead(
      String name,
      long index,
      long notificationsIndex,
      long clearedIndex,
      long talk,
      long talkIndex,
      long announcement)
      implements Command {
    /** Stores how far a user has read, and dismisses no announcement. */
    public MarkRead(
        String name,
        long index,
        long notificationsIndex,
        long clearedIndex,
        long talk,
        long talkIndex) {
      this(name, index, notificationsIndex, clearedIndex, talk, talkIndex, 0);
    }

    /** Stores how far a user has read, but in no talk. */
    public MarkRead(String name, long index, long notificationsIndex, long clearedIndex) {
      this(name, index, notificationsIndex, clearedIndex, 0, 0);
    }

    /** Stores how far a user has read the home timeline. */
    public MarkRead(String name, long index) {
      this(name, index, 0, 0);
    }
  }

  /**
   * Gives a token its push subscription, in place of the one that it had.
   *
   * @param token the token's digest
   * @param subscription an encoded {@code PushSubscription}; empty to end it
   * @param accessToken the token itself; empty if the phone does not need it, and zeros after a
   *     restore
   * @param replaces the index of the only subscription that this command may replace; 0 for any
   * @param timeMs as in {@link Post}
   */
  record SetPush(
      String name,
      ByteString token,
      ByteString subscription,
      String accessToken,
      long replaces,
      long timeMs)
      implements Command {
    /** The longest endpoint, in characters. */
    public static final int ENDPOINT_CHARS_MAX = 1_000;

    /** The longest encoded subscription. */
    public static final int BYTES_MAX = MarkedField.named("SetPush", "subscription").maxLength();

    /** Returns the command that ends a subscription. */
    public static SetPush end(String name, ByteString token, long replaces) {
      return new SetPush(name, token, ByteString.EMPTY, "", replaces, 0);
    }

    /** Returns the token's digest as the state keeps it. */
    public TokenDigest tokenId() {
      return new TokenDigest(token);
    }

    /** Returns the length of the subscription and the access token together. */
    public int bytes() {
      return subscription.size() + accessToken.length();
    }

    /** Tells whether the command ends a subscription. */
    public boolean isEnd() {
      return subscription.isEmpty();
    }
  }

  /** Phones have got all news up to this index. The mark only grows. */
  record MarkPushed(long index) implements Command {}

  /**
   * Sets the key of P-256 by which push services know the cluster, and erases the one before.
   *
   * @param privateKey as PKCS #8
   * @param publicKey an uncompressed point
   * @param replaces the public key in force, or the command has no effect
   */
  record SetPushKey(ByteString privateKey, ByteString publicKey, ByteString replaces)
      implements Command {
    /** Sets the first key. */
    public SetPushKey(ByteString privateKey, ByteString publicKey) {
      this(privateKey, publicKey, ByteString.EMPTY);
    }

    /** Tells whether this replaces no key. */
    public boolean isFirst() {
      return replaces.isEmpty();
    }

    /** Tells whether this replaces that key. */
    public boolean succeeds(SetPushKey other) {
      return replaces.equals(other.publicKey);
    }
  }

  /** A user's profile, in any script. Each part may be empty. */
  record Profile(String displayName, String about, Picture picture, ProfileDetails details) {
    /** The profile of a user who has entered nothing. */
    public static final Profile EMPTY = new Profile("", "");

    /** Creates a profile without a picture. */
    public Profile(String displayName, String about) {
      this(displayName, about, Picture.NONE);
    }

    /** Creates a profile without a header or fields. */
    public Profile(String displayName, String about, Picture picture) {
      this(displayName, about, picture, ProfileDetails.NONE);
    }

    List<Picture> pictures() {
      return Stream.of(picture, details.header()).filter(shown -> !shown.isNone()).toList();
    }

    /** Returns whether the file with this SHA-256 is the picture or the header. */
    public boolean shows(ByteString file) {
      return pictures().stream().anyMatch(shown -> shown.file().equals(file));
    }

    /** Returns the same profile without any use of this file. */
    public Profile without(ByteString file) {
      return new Profile(
          displayName,
          about,
          picture.file().equals(file) ? Picture.NONE : picture,
          details.header().file().equals(file)
              ? new ProfileDetails(Picture.NONE, details.fields())
              : details);
    }
  }

  /**
   * The stored part of a token.
   *
   * @param digest the SHA-256 of the token. Only the user has the token itself
   * @param device the user's name for the device that has the token
   * @param createdMs as {@link Post#timeMs}
   * @param expiresMs by the same clock
   * @param session see {@link Identity#session}; empty unless a logout at the provider ends the
   *     token
   */
  record Token(
      ByteString digest,
      String device,
      long createdMs,
      long expiresMs,
      ByteString session,
      boolean secondFactor,
      TokenRights rights) {
    /** A placeholder that no client's token matches. */
    public static final Token NONE = new Token(ByteString.EMPTY, "", 0, 0);

    /** Creates a token for the whole account. */
    public Token(
        ByteString digest,
        String device,
        long createdMs,
        long expiresMs,
        ByteString session,
        boolean secondFactor) {
      this(digest, device, createdMs, expiresMs, session, secondFactor, TokenRights.WHOLE);
    }

    /** Creates the token of a sign-in without a second factor. */
    public Token(
        ByteString digest, String device, long createdMs, long expiresMs, ByteString session) {
      this(digest, device, createdMs, expiresMs, session, false);
    }

    /** Creates a token without a session. */
    public Token(ByteString digest, String device, long createdMs, long expiresMs) {
      this(digest, device, createdMs, expiresMs, ByteString.EMPTY);
    }

    /** Outcomes depend on this number, so it is a part of the log's format. */
    private static final long OFFICIAL_AGE_MS_MAX = TimeUnit.DAYS.toMillis(365);

    /** Returns when the token ends at the latest if its user is staff or an administrator. */
    public long officialEndMs() {
      return createdMs + OFFICIAL_AGE_MS_MAX;
    }

    /** Returns the same token with another end. */
    public Token until(long newExpiresMs) {
      return new Token(digest, device, createdMs, newExpiresMs, session, secondFactor, rights);
    }

    /** Returns whether a logout at the sign-on provider ends the token. */
    public boolean hasSession() {
      return !session.isEmpty();
    }

    /** Returns the digest as the state keeps it. */
    public TokenDigest id() {
      return new TokenDigest(digest);
    }
  }
}
