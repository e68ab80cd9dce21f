package parley.frontend.call;

import io.grpc.Status;
import parley.frontend.error.ApiError;
import parley.log.EntryCodec;
import parley.proto.v1.ErrorReason;

/** Names what each log format adds, for requests that come before all hosts know it. */
public final class FormatFeatures {
  private FormatFeatures() {}

  /** Returns the error for a request that needs this format. */
  public static Status notYet(int format) {
    String text = "not all hosts run this release yet: until then " + missing(format);
    return new ApiError(ErrorReason.UPGRADE_PENDING, text).status();
  }

  private static String missing(int format) {
    return switch (format) {
      case EntryCodec.CONVERSATION_FORMAT -> "you can post, but not answer, react or mute";
      case EntryCodec.PICTURE_FORMAT -> "you can post, but without pictures";
      case EntryCodec.COMMUNITY_FORMAT ->
          "everybody can read and join, and there are no administrators, blocks or reports";
      case EntryCodec.TALK_FORMAT ->
          "you can post, but not edit, announce or send messages, and phones stay silent";
      case EntryCodec.SAFEGUARD_FORMAT ->
          "you can ask to join, but without a reason; and a link lets in only people who have"
              + " not asked yet";
      case EntryCodec.RECORD_FORMAT ->
          "you can post, but not keep lists, filters or other personal settings";
      case EntryCodec.STRICT_FORMAT -> "former members can't delete their posts in a group";
      case EntryCodec.GROUP_FORMAT -> "there are no groups";
      case EntryCodec.POLL_FORMAT -> "there are no polls, documents or pinned posts";
      case EntryCodec.STAFF_FORMAT -> "there is no staff, and memberships can only be suspended";
      case EntryCodec.RETENTION_FORMAT -> "there is no retention, and the push key stays";
      case EntryCodec.PENDING_DELETION_FORMAT -> "a deletion can't wait or be undone";
      case EntryCodec.SHEET_FORMAT -> "a post can't have a sign-up sheet";
      case EntryCodec.RESTORE_FORMAT -> "members can only be signed out one by one";
      case EntryCodec.PROVISIONAL_FORMAT -> "a group that awaits deletion can't be moderated";
      case EntryCodec.ORGANIZER_FORMAT ->
          "a sign-up needs two options, only its author can move or end it, and there are no"
              + " calendars";
      case EntryCodec.SEASON_FORMAT -> "there are no series, and no answers for several people";
      case EntryCodec.SAFE_DEFAULTS_FORMAT ->
          "members and people with single sign-on can't wait for approval";
      case EntryCodec.QUOTE_FORMAT -> "you can post, but not quote";
      case EntryCodec.CLIP_FORMAT -> "there are no videos, sound files or lists of media";
      case EntryCodec.POLICY_FORMAT ->
          "replies, quotes and messages can't be limited, and there is no logo or notice";
      case EntryCodec.RELATIONSHIP_FORMAT ->
          "boosts can't be hidden, and a mute includes notifications";
      case EntryCodec.SCOPE_FORMAT ->
          "every token has the whole account, and administrators can't sign members out";
      case EntryCodec.MAIL_FORMAT -> "there is no email";
      case EntryCodec.SIGN_ON_FORMAT -> "there is no single sign-on";
      case EntryCodec.MODERATION_FORMAT ->
          "invitation links have no labels, and can't be listed or withdrawn singly";
      case EntryCodec.AUDIENCE_FORMAT ->
          "posts can't be unlisted, pictures can't be hidden, and mutes can't have an end";
      case EntryCodec.PROTECTED_FORMAT ->
          "there are no locked accounts, scheduled posts or profile fields";
      case EntryCodec.FOLLOWERS_DEFAULT_FORMAT -> "followers only can't be the default";
      case EntryCodec.SECOND_FACTOR_FORMAT -> "you can sign in, but not add a second factor";
      default -> "the features of log format %d are missing".formatted(format);
    };
  }
}
