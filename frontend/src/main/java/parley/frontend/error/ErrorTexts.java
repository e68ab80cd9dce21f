package parley.frontend.error;

import com.google.common.base.Throwables;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.proto.v1.ErrorReason;

/**
 * Translates the errors that people meet in sign-in forms and apps. The page has its own list,
 * {@code i18n/errors.js}.
 */
public final class ErrorTexts {
  private ErrorTexts() {}

  /** An error whose text is in the catalogue. */
  public static final class Translatable extends StatusRuntimeException {
    private final transient Text text;

    public Translatable(Status status, Text text) {
      super(status.withDescription(text.in(Language.ENGLISH)));
      this.text = text;
    }
  }

  /**
   * Returns an error as a sentence in plain text. English readers get the API's own message, as do
   * all if it has no translation. Errors about second factors and sign-up sheets have a text for
   * people in English, too.
   */
  public static String explain(Throwable error, Language language) {
    String message =
        Objects.requireNonNullElse(Status.fromThrowable(error).getDescription(), "try again");
    Optional<Text> text =
        byReason(error, ErrorTexts::ofSecondFactor)
            .or(() -> byReason(error, ErrorTexts::ofSheet))
            .or(() -> language == Language.ENGLISH ? Optional.empty() : find(error));
    return text.map(found -> found.in(language)).orElseGet(() -> AppErrors.sentence(message));
  }

  private static Optional<Text> find(Throwable error) {
    return Throwables.getRootCause(error) instanceof Translatable own
        ? Optional.of(own.text)
        : byReason(error, ErrorTexts::ofReason);
  }

  private static Optional<Text> byReason(
      Throwable error, BiFunction<ErrorReason, UnaryOperator<String>, Text> texts) {
    return ApiError.detail(error, ErrorInfo.class)
        .map(info ->
            texts.apply(AppErrors.reason(error), key -> info.getMetadataOrDefault(key, "")));
  }

  /** Returns null for other reasons, and for those that only the page's Settings can meet. */
  private static Text ofSecondFactor(ErrorReason reason, UnaryOperator<String> value) {
    return switch (reason) {
      case SECOND_FACTOR_REQUIRED -> Text.of("To sign in, you also need your second factor.");
      case SIGN_IN_EXPIRED ->
          Text.of(
              "This sign-in took too long, or your account has changed. Start again with your"
                  + " password.");
      case WRONG_CODE -> Text.of("Wrong code. Check it, and try again.");
      case CODE_ALREADY_USED -> Text.of("This code was already used. Wait for the next one.");
      case TOO_MANY_WRONG_CODES ->
          Text.of(
              "Too many wrong codes. Try again {when}. Recovery codes and passkeys still work. If"
                  + " that wasn’t you, somebody may know your password: change it.",
              after(Long.parseLong(value.apply("seconds"))));
      case AUTHENTICATOR_LOST_IN_RESTORE ->
          Text.of(
              "This server was restored from a backup, so your authenticator app no longer works"
                  + " here. Use a recovery code or a passkey, or ask an administrator.");
      case PASSKEY_REFUSED ->
          value.apply("cause").equals("counter")
              ? Text.of(
                  "This passkey was refused because it may have been copied. Sign in another way."
                      + " Then remove the passkey in Settings, and add it again.")
              : Text.of(
                  "This passkey didn’t work. It may have been removed. Try again, or use another"
                      + " way.");
      case PASSKEY_NEEDS_PASSWORD ->
          Text.of(
              "This passkey works only together with your password. Enter your username and"
                  + " password first.");
      case PASSKEYS_UNAVAILABLE ->
          Text.of(
              "Passkeys need an HTTPS name for this community. Ask the person who runs the"
                  + " server.");
      case SECOND_FACTOR_SETUP_REQUIRED ->
          Text.of(
              "Administrators and staff need a second factor here. Add one in Settings on the"
                  + " community’s website.");
      default -> null;
    };
  }

  /** Returns null for other reasons. */
  private static Text ofSheet(ErrorReason reason, UnaryOperator<String> value) {
    return switch (reason) {
      case OPTION_FULL ->
          value.apply("wait_field").isEmpty()
              ? Text.of("No place is free there any more. Choose another option.")
              : Text.of(
                  "No place is free there any more. Choose another option, or open the link in the"
                      + " post to join the waiting list.");
      case ANSWER_CONFLICT ->
          Text.of("Your answer was changed elsewhere. Check it, and try again.");
      case REMINDED_RECENTLY -> Text.of("You can send one reminder a day.");
      case SHEET_TOO_LONG ->
          Text.of(
              "Old posts are deleted here, so a sign-up can last at most {limit} days.",
              value.apply("limit"));
      case SHEET_AUTHOR_ONLY ->
          Text.of("Only the author of the sign-up, or a manager with that right, can do this.");
      default -> null;
    };
  }

  /** Rounds a wait up. */
  private static Text after(long seconds) {
    return seconds > 7_200
        ? Text.of("in {hours} h", (seconds + 3_599) / 3_600)
        : Text.of("in {minutes} min", (seconds + 59) / 60);
  }

  /** Returns null for other reasons. */
  private static Text ofReason(ErrorReason reason, UnaryOperator<String> value) {
    return switch (reason) {
      case ACCOUNT_SUSPENDED -> suspension(value);
      case TOO_MANY_WRONG_PASSWORDS ->
          Text.of("Too many wrong passwords. Try again in {seconds} s.", value.apply("seconds"));
      case PASSWORD_TOO_SHORT ->
          Text.of(
              "The password is too short. Its minimum length is {limit}.", value.apply("limit"));
      case TOO_MANY_BYTES, TOO_MANY_CHARACTERS ->
          Text.of("This is too long. Shorten it, and try again.");
      case INVALID_CHARACTER ->
          value.apply("character").startsWith("U+")
              ? Text.of("This can’t contain line breaks or invisible characters.")
              : Text.of(
                  "A name can’t contain “{character}”. Use a–z, digits, dots, hyphens and"
                      + " underscores.",
                  value.apply("character"));
      case UNKNOWN_FIELD, UNKNOWN_PATH, UPGRADE_PENDING ->
          Text.of("This isn’t available until the server’s update is complete. Try again later.");
      case FIELD_EMPTY -> Text.of("This can’t be empty.");
      case NAME_RESERVED ->
          Text.of("The name {name} is reserved. Choose another one.", value.apply("name"));
      case FILE_TOO_LARGE, DOCUMENT_TOO_LARGE ->
          Text.of("The file must be smaller than {limit} MB.", value.apply("limit"));
      case PICTURE_UNSUPPORTED ->
          Text.of(
              "Parley can’t read this kind of picture. Save it as an ordinary JPEG, PNG or GIF, and"
                  + " try again.");
      case PICTURE_DAMAGED ->
          Text.of("This picture is damaged or incomplete. Save it again, or choose another one.");
      case PICTURE_TOO_LARGE -> Text.of("This picture is too large. Choose a smaller one.");
      case CLIP_UNSUPPORTED ->
          value.apply("encoding").isEmpty()
              ? Text.of(
                  "Parley can’t read this kind of file. Choose a video in MP4, MOV or WebM, or"
                      + " sound in M4A, MP3, Ogg or WAV.")
              : Text.of(
                  "Parley can’t read the encoding {encoding}. Export the file with H.264 for video"
                      + " and AAC for sound.",
                  value.apply("encoding"));
      case CLIP_DAMAGED ->
          Text.of("This file is damaged or incomplete. Save it again, or choose another one.");
      case CLIP_TOO_LONG ->
          Text.of("This recording is too long. Shorten it to {seconds} s.", value.apply("limit"));
      case CLIP_TOO_COMPLEX ->
          Text.of("The server can’t convert this file. Shorten it, or record in a lower quality.");
      case CLIP_MISPLACED -> Text.of("You can add either pictures, or one video or sound file.");
      case CLIP_NOT_READY ->
          Text.of("The video or sound file isn’t ready yet. Try again in a moment.");
      case CLIP_LOST -> Text.of("The server couldn’t finish preparing this file. Upload it again.");
      case CLIPS_DISABLED ->
          Text.of(
              "This server doesn’t accept videos or sound files. You can share a link instead.");
      case TOO_MANY_CONVERSIONS ->
          Text.of("Too many videos or sound files are being prepared. Try again in a few minutes.");
      case GROUP_NAMED_IN_TEXT ->
          Text.of(
              "The text names the group {group}, but people outside it could read it. Leave out the"
                  + " @, or post it in the group if you are a member.",
              value.apply("group"));
      case DELETION_UNDONE -> Text.of("The deletion was undone.");
      case POLL_HAS_VOTES ->
          Text.of(
              "People have already answered, so the wording must stay. Add text before or after it,"
                  + " or write a new post.");
      case MEMBER_NOT_FOLLOWED ->
          value.apply("group").isEmpty()
              ? Text.of("Follow this person first.")
              : Text.of(
                  "@{name} is a group, and has its own list. Add only people.",
                  value.apply("group"));
      case FOLLOWERS_POST_NOT_BOOSTABLE -> Text.of("Followers-only posts can’t be boosted.");
      case POST_NOT_QUOTABLE ->
          Text.of("That post can’t be quoted. It was deleted, or not all members can read it.");
      case REPLY_KEEPS_AUDIENCE ->
          Text.of("A reply to this post can’t be followers-only. Choose another visibility.");
      case ACCOUNT_NOT_LOCKED -> Text.of("To post to followers only, lock your account first.");
      case GROUP_POST_NOT_BOOSTABLE -> Text.of("Posts in groups can’t be boosted.");
      case TIMED_OUT ->
          Text.of(
              "The server didn’t answer in time. Check whether it worked before you try again.");
      case NAME_TAKEN, NAME_TOO_SIMILAR ->
          Text.of("The name {name} is already taken.", value.apply("name"));
      case NAME_OF_DELETED_USER ->
          Text.of(
              "The name {name} belonged to a deleted account, and can’t be used again.",
              value.apply("name"));
      case AWAITING_APPROVAL ->
          Text.of("An administrator will look at your request. You can read and post after that.");
      case INVITATION_REQUIRED ->
          Text.of("Only people with a link can join. Ask an administrator for one.");
      case INVITATION_MISTYPED ->
          Text.of(
              "This link isn’t valid. Check that it is complete and has no typos, or ask the person"
                  + " who sent it for a new one.");
      case INVITATION_ENDED ->
          Text.of("This link no longer works. Ask the person who sent it for a new one.");
      case INSECURE_CONNECTION ->
          Text.of(
              "This connection isn’t encrypted, so it accepts no passwords. Ask an administrator.");
      case GROUP_USES_SIGN_ON ->
          Text.of(
              "Single sign-on decides who is in {group}. Ask an administrator to change it there.",
              value.apply("group"));
      case ACCOUNT_USES_SIGN_ON ->
          Text.of(
              "This account uses single sign-on, so it has no password. Ask an administrator if you"
                  + " need one.");
      case NOT_GROUP_MEMBER ->
          Text.of(
              "Only members of {group} can do this. Join the group first.", value.apply("group"));
      case NOT_GROUP_MANAGER ->
          Text.of("Only managers of {group} can do this.", value.apply("group"));
      case POSTS_RESERVED_FOR_STAFF ->
          Text.of("Only staff can post to everyone. You can reply, and post in your groups.");
      case MESSAGES_OFF -> Text.of("Messages are turned off in this community.");
      case MESSAGES_NEED_STAFF ->
          Text.of("In this community, each conversation must include a member of staff.");
      case THREAD_CLOSED ->
          Text.of("A moderator has closed this thread, so nobody can reply or edit in it.");
      case REPLIES_LIMITED -> Text.of("The author of this thread has limited who can reply.");
      case QUOTES_LIMITED -> Text.of("The author of that post has limited who can quote it.");
      case HOST_BUSY, RATE_LIMITED -> Text.of("The server is busy. Try again in a moment.");
      case TOO_MANY_WAITING_USERS ->
          Text.of("Many people are waiting already. Try again tomorrow.");
      case CLUSTER_KEY_REQUIRED ->
          Text.of(
              "This server is public, and accepts no passwords until it has a cluster key. Ask the"
                  + " person who runs it.");
      case DISK_FULL, MEMORY_FULL ->
          Text.of("The server has no room for this. Tell an administrator.");
      case USER_BLOCKED ->
          Text.of("You have blocked {name}. Unblock this person first.", value.apply("name"));
      case RECIPIENT_UNREACHABLE ->
          value.apply("name").isEmpty()
              ? Text.of("One of these people can’t get your messages.")
              : Text.of("{name} can’t get your messages.", value.apply("name"));
      case NO_RECIPIENTS_LEFT ->
          Text.of("Nobody else in this conversation can get your messages any more.");
      case LAST_GROUP_MANAGER ->
          Text.of(
              "The group would have no manager. Make another member a manager first, or delete the"
                  + " group.");
      case LIMIT_REACHED ->
          Text.of("You have reached the limit of {limit}. Remove one first.", value.apply("limit"));
      case TOO_MANY_FOLLOW_REQUESTS ->
          Text.of("Too many follow requests are waiting. Try again later.");
      case POLL_ENDED -> Text.of("The time for answers has ended.");
      case ALREADY_VOTED -> Text.of("You have already voted, and a vote can’t be changed.");
      case HOSTS_UNAVAILABLE -> Text.of("Can’t reach Parley right now. Please try again.");
      case SCOPE_MISSING ->
          Text.of("This app isn’t allowed to do this. It lacks “{scope}”.", value.apply("scope"));
      case SIGN_IN_REQUIRED -> Text.of("Sign in to do this.");
      case SESSION_ENDED -> Text.of("You were signed out. Please sign in again.");
      case WRONG_NAME_OR_PASSWORD -> Text.of("Wrong username or password.");
      default -> null;
    };
  }

  private static Text suspension(UnaryOperator<String> value) {
    Text why =
        value.apply("rule_text").isEmpty()
            ? Text.of("Your account is suspended.")
            : Text.of(
                "Your account is suspended because of rule {rule}: “{text}”.",
                value.apply("rule"),
                value.apply("rule_text"));
    if (!value.apply("membership_ended").isEmpty()) {
      why = Text.of("Your membership has ended.");
    }
    if (!value.apply("erase_time").isEmpty()) {
      why =
          Text.of(
              "{sentence} Your account will be erased around {date}. To keep it, ask an"
                  + " administrator before then.",
              why,
              LocalDate.ofInstant(Instant.parse(value.apply("erase_time")), ZoneOffset.UTC));
    }
    String contact = value.apply("contact");
    return contact.isEmpty()
        ? why
        : Text.of("{sentence} If you have questions: {contact}", why, contact);
  }
}
