/** Explains each ErrorReason of parley.proto to members. The host's own messages are English, and for programmers. */
import { locale, t } from './translate.js';

/** @param {Record<string, string>} metadata */
function suspension({ rule: number, rule_text: text, contact, membership_ended: hasEnded, erase_time: eraseTime }) {
  const rule = Number(number);
  const blame = text
    ? t('Your account is suspended because of rule {rule}: “{text}”.', { rule, text })
    : rule
      ? t('Your account is suspended because of rule {rule}.', { rule })
      : t('Your account is suspended.');
  const sentence = hasEnded ? t('Your membership has ended.') : blame;
  const why = eraseTime
    ? t('{sentence} Your account will be erased around {date}. To keep it, ask an administrator before then.', {
        sentence,
        date: new Date(eraseTime).toLocaleDateString(locale, { dateStyle: 'long' }),
      })
    : sentence;
  return contact ? `${why} ${t('If you have questions: {contact}', { contact })}` : why;
}

/** Returns a time such as "in 2 minutes", rounded up. @param {number} seconds */
function after(seconds) {
  const format = new Intl.RelativeTimeFormat(locale);
  return seconds > 7_200
    ? format.format(Math.ceil(seconds / 3_600), 'hour')
    : format.format(Math.ceil(seconds / 60), 'minute');
}

/** Returns a duration such as "3 minutes". @param {number} seconds */
function duration(seconds) {
  const [number, unit] = seconds % 60 ? [seconds, 'second'] : [seconds / 60, 'minute'];
  return number.toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' });
}

/**
 * Returns the sentence for an error; undefined for a reason of a newer release, or none.
 *
 * @param {string | undefined} reason
 * @param {Record<string, string>} metadata
 */
export function explain(reason, metadata) {
  const detail = causeOf(reason, metadata);
  // A change to several dates of a series names the one that refuses it.
  const subject =
    metadata.date && new Date(metadata.date).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });
  return detail && subject ? t('{subject}: {detail}', { subject, detail }) : detail;
}

/** @param {string | undefined} reason @param {Record<string, string>} metadata */
function causeOf(reason, metadata) {
  const { name, group, tag, character, seconds } = metadata;
  const limit = Number(metadata.limit);
  switch (reason) {
    case 'ACCOUNT_SUSPENDED':
      return suspension(metadata);
    case 'USER_NOT_FOUND':
      return name ? t('There’s no account named {name}.', { name }) : t('This account no longer exists.');
    case 'INVALID_CHARACTER':
      return character?.startsWith('U+')
        ? t('This can’t contain line breaks or invisible characters.')
        : t('A name can’t contain “{character}”. Use a–z, digits, dots, hyphens and underscores.', { character });
    case 'INVALID_FIELD':
    case 'INVALID_CHOICE':
      return t('Something that you entered isn’t valid. Check it, and try again.');
    case 'MALFORMED_REQUEST':
    case 'INVALID_CURSOR':
    case 'OUT_OF_SEQUENCE':
    case 'GROUPS_HEADER_REQUIRED':
    case 'METHOD_NOT_ALLOWED':
      return t('That didn’t work. Reload the page, and try again.');
    case 'UNKNOWN_FIELD':
    case 'UNKNOWN_PATH':
    case 'UPGRADE_PENDING':
      return t('This isn’t available until the server’s update is complete. Try again later.');
    case 'FIELD_EMPTY':
      return t('This can’t be empty.');
    case 'TOO_MANY_BYTES':
      return t(
        '{limit, plural, one {This is too long. The limit is # character, and some letters and emoji count more than once.} other {This is too long. The limit is # characters, and some letters and emoji count more than once.}}',
        { limit },
      );
    case 'TOO_MANY_CHARACTERS':
      return t(
        '{limit, plural, one {This is too long. The limit is # character.} other {This is too long. The limit is # characters.}}',
        { limit },
      );
    case 'TOO_MANY_ITEMS':
      return t('That’s too many. The limit is {limit}.', { limit });
    case 'NAME_RESERVED':
      return t('The name {name} is reserved. Choose another one.', { name });
    case 'PASSWORD_TOO_SHORT':
      return t(
        '{limit, plural, one {The password is too short. Use at least # character.} other {The password is too short. Use at least # characters.}}',
        { limit },
      );
    case 'SELF_NOT_ALLOWED':
      return t('You can’t do this with your own account.');
    case 'REQUEST_TOO_LARGE':
      return t('This is too much to send at once. Leave something out, and try again.');
    case 'UNKNOWN_RULE':
      return t('The rules have changed. Reload the page, and choose again.');
    case 'INVALID_TAG':
      return t('“{tag}” isn’t a hashtag. Use one word with at least one letter.', { tag });
    case 'FILE_TOO_LARGE':
    case 'DOCUMENT_TOO_LARGE':
      return t('The file must be smaller than {limit} MB.', { limit });
    case 'PICTURE_UNSUPPORTED':
      return t('Parley can’t read this kind of picture. Save it as an ordinary JPEG, PNG or GIF, and try again.');
    case 'PICTURE_DAMAGED':
      return t('This picture is damaged or incomplete. Save it again, or choose another one.');
    case 'PICTURE_TOO_LARGE':
      return t('This picture is too large. Choose a smaller one.');
    case 'CLIP_UNSUPPORTED':
      if (metadata.encoding) {
        return t('Parley can’t read the encoding {encoding}. Export the file with H.264 for video and AAC for sound.', {
          encoding: metadata.encoding,
        });
      }
      return t(
        'Parley can’t read this kind of file. Choose a video in MP4, MOV or WebM, or sound in M4A, MP3, Ogg or WAV.',
      );
    case 'CLIP_DAMAGED':
      return t('This file is damaged or incomplete. Save it again, or choose another one.');
    case 'CLIP_TOO_LONG':
      return t('This recording is too long. Shorten it to {duration}.', { duration: duration(limit) });
    case 'CLIP_TOO_COMPLEX':
      return t('The server can’t convert this file. Shorten it, or record in a lower quality.');
    case 'CLIP_MISPLACED':
      return t('You can add either pictures, or one video or sound file.');
    case 'CLIP_NOT_READY':
      return t('The video or sound file isn’t ready yet. Try again in a moment.');
    case 'CLIP_LOST':
      return t('The server couldn’t finish preparing this file. Upload it again.');
    case 'CLIPS_DISABLED':
      return t('This server doesn’t accept videos or sound files. You can share a link instead.');
    case 'TOO_MANY_CONVERSIONS':
      return t('Too many videos or sound files are being prepared. Try again in a few minutes.');
    case 'PUSH_ENDPOINT_REFUSED':
      return t('This server can’t send notifications to your browser. Try another browser, or ask an administrator.');
    case 'GROUP_NAMED_IN_TEXT':
      return t(
        'The text names the group {group}, but people outside it could read it. Leave out the @, or post it in the group if you are a member.',
        { group },
      );
    case 'FOLLOWERS_POST_NOT_BOOSTABLE':
      return t('Followers-only posts can’t be boosted.');
    case 'POST_NOT_QUOTABLE':
      return t('That post can’t be quoted. It was deleted, or not all members can read it.');
    case 'REPLY_KEEPS_AUDIENCE':
      return t('A reply to this post can’t be followers-only. Choose another visibility.');
    case 'ACCOUNT_NOT_LOCKED':
      return t('To post to followers only, lock your account first.');
    case 'GROUP_POST_NOT_BOOSTABLE':
      return t('Posts in groups can’t be boosted.');
    case 'INVALID_POLL':
      return t('Check the options and the times. Options must be short and all different.');
    case 'DOCUMENT_TYPE':
      return t('This file can’t be attached. Save it in a common format, such as PDF, without a password.');
    case 'INVALID_FILE_NAME':
      return t('Give the file a shorter name, without slashes or invisible characters.');
    case 'POST_NOT_FOUND':
    case 'POLL_NOT_FOUND':
      return t('This post is no longer available.');
    case 'SCHEDULED_POST_NOT_FOUND':
      return t('This post has already been published or deleted.');
    case 'INVALID_PUBLISH_TIME':
      return metadata.start ? t('Choose a time before the event starts.') : t('Choose a time in the future.');
    case 'TALK_NOT_FOUND':
      return t('This conversation is no longer available.');
    case 'MESSAGE_NOT_FOUND':
      return t('This message is no longer available.');
    case 'PICTURE_NOT_FOUND':
      return t('This picture is no longer available.');
    case 'DOCUMENT_NOT_FOUND':
      return t('This document is no longer available.');
    case 'TOKEN_NOT_FOUND':
      return t('This device is already signed out.');
    case 'GROUP_NOT_FOUND':
      return metadata.deletion_pending ? t('The group was deleted.') : t('This group doesn’t exist, or was deleted.');
    case 'REPORT_NOT_FOUND':
      return t('This report is already closed.');
    case 'INVITATION_NOT_FOUND':
      return t('This link has already expired or been withdrawn.');
    case 'PUSH_NOT_FOUND':
      return t('Notifications are off on this device.');
    case 'RECIPIENT_UNREACHABLE':
      return name ? t('{name} can’t get your messages.', { name }) : t('One of these people can’t get your messages.');
    case 'LIST_NOT_FOUND':
      return t('This list no longer exists.');
    case 'FILTER_NOT_FOUND':
      return t('This filter was changed or deleted. Reload the page.');
    case 'NAME_TAKEN':
    case 'NAME_TOO_SIMILAR':
      return metadata.deleted_group
        ? t('A deleted group had the name {name}, so it can’t be used again.', { name })
        : t('The name {name} is already taken.', { name });
    case 'NAME_OF_DELETED_USER':
      return t('The name {name} belonged to a deleted account, and can’t be used again.', { name });
    case 'WRONG_USER':
      return t('You are signed in with another account. Reload the page.');
    case 'AWAITING_APPROVAL':
      return t('An administrator will look at your request. You can read and post after that.');
    case 'USER_INACTIVE':
      return t('This account is suspended, or isn’t a member yet.');
    case 'ADMINISTRATORS_ONLY':
      return t('Only administrators can do this.');
    case 'OPERATORS_ONLY':
      return t('This can only be done on the server itself. Ask the person who runs it.');
    case 'ONLY_CLEARING_ALLOWED':
      return t('Administrators can remove parts of a profile, but can’t rewrite them.');
    case 'ACCOUNT_NEEDS_PASSWORD':
    case 'MESSAGES_NEED_PASSWORD':
      return t('Your account needs a password for this. Ask an administrator.');
    case 'PROOF_REQUIRED':
      return t(
        'Anyone can use an account without a password, so this works only on the server itself. Ask the people who run it for a password.',
      );
    case 'INVITATION_REQUIRED':
      return t('Only people with a link can join. Ask an administrator for one.');
    case 'INVITATION_MISTYPED':
      return t(
        'This link isn’t valid. Check that it is complete and has no typos, or ask the person who sent it for a new one.',
      );
    case 'INVITATION_ENDED':
      return t('This link no longer works. Ask the person who sent it for a new one.');
    case 'INSECURE_CONNECTION':
      return t('This connection isn’t encrypted, so it accepts no passwords. Ask an administrator.');
    case 'GROUP_USES_SIGN_ON':
      return t('Single sign-on decides who is in {group}. Ask an administrator to change it there.', { group });
    case 'ACCOUNT_USES_SIGN_ON':
      return t('This account uses single sign-on, so it has no password. Ask an administrator if you need one.');
    case 'NOT_GROUP_MEMBER':
      return t('Only members of {group} can do this. Join the group first.', { group });
    case 'NOT_GROUP_MANAGER':
      return t('Only managers of {group} can do this.', { group });
    case 'GROUPS_RESERVED_FOR_STAFF':
      return t('Only staff can create groups.');
    case 'POSTS_RESERVED_FOR_STAFF':
      return t('Only staff can post to everyone. You can reply, and post in your groups.');
    case 'MESSAGES_OFF':
      return t('Messages are turned off in this community.');
    case 'MESSAGES_NEED_STAFF':
      return t('In this community, each conversation must include a member of staff.');
    case 'THREAD_CLOSED':
      return t('A moderator has closed this thread, so nobody can reply or edit in it.');
    case 'OWN_THREAD_CLOSED':
      return t('You began this thread, so another moderator must reopen it.');
    case 'REPLIES_LIMITED':
      return t('The author of this thread has limited who can reply.');
    case 'QUOTES_LIMITED':
      return t('The author of that post has limited who can quote it.');
    case 'HOST_BUSY':
    case 'RATE_LIMITED':
      return t('The server is busy. Try again in a moment.');
    case 'TOO_MANY_WRONG_PASSWORDS':
      return t(
        '{seconds, plural, one {Too many wrong passwords. Try again in # second.} other {Too many wrong passwords. Try again in # seconds.}}',
        { seconds },
      );
    case 'TOO_MANY_WAITING_USERS':
      return t('Many people are waiting already. Try again tomorrow.');
    case 'TOO_MANY_INVITATIONS':
      return t('Too many links would work at once. Withdraw some first.');
    case 'TOO_MANY_REPORTS':
      return t('Many of your reports are still open. Try again when administrators have looked at them.');
    case 'TOO_MANY_TALKS':
      return t('You have too many conversations. Leave some of them first.');
    case 'UPLOAD_QUOTA_REACHED':
      return t('You have reached the upload limit of {limit} MB in 24 hours. Try again later.', { limit });
    case 'UPLOAD_TOO_SLOW':
      return t('The upload took too long. Try again, or choose a smaller file.');
    case 'DISK_FULL':
    case 'MEMORY_FULL':
      return t('The server has no room for this. Tell an administrator.');
    case 'GROUP_LIMIT_REACHED':
      return t('The group is full, or the account is in too many groups.');
    case 'STATE_CHANGED':
      return t('This has changed in the meantime. Check it, and try again.');
    case 'DELETION_UNDONE':
      return t('The deletion was undone.');
    case 'POLL_HAS_VOTES':
      return t(
        'People have already answered, so the wording must stay. Add text before or after it, or write a new post.',
      );
    case 'EDIT_CONFLICT':
      return t('This post was edited in the meantime. Reload the page, and try again.');
    case 'USER_BLOCKED':
      return t('You have blocked {name}. Unblock this person first.', { name });
    case 'USER_HAS_NO_PASSWORD':
      return t('{name} needs a password first. Ask an administrator.', { name });
    case 'NO_RECIPIENTS_LEFT':
      return t('Nobody else in this conversation can get your messages any more.');
    case 'LAST_GROUP_MANAGER':
      return t('The group would have no manager. Make another member a manager first, or delete the group.');
    case 'GROUP_STAYS_CLOSED':
      return t('This group can’t be opened, because its posts were written for members only.');
    case 'PICTURE_EXPIRED':
      return t('This picture has expired. Remove it, and add it again.');
    case 'PICTURE_ALREADY_POSTED':
      return t('This picture is already posted. Edit the post to change its description.');
    case 'PICTURE_ALREADY_SENT':
      return t('This picture is already in a message. Delete the message, and send it again.');
    case 'INVALID_EMAIL_ADDRESS':
      return t('This isn’t a valid email address.');
    case 'WRONG_EMAIL_CODE':
      return t('Wrong code. Enter the eight digits from the newest email.');
    case 'EMAIL_CODE_ENDED':
      return t('This code no longer works. Send a new one.');
    case 'TOO_MANY_MAILS':
      return t('Too many emails were requested. Try again later.');
    case 'MAIL_DISABLED':
      return t('This server sends no email. Ask an administrator.');
    case 'CLUSTER_KEY_REQUIRED':
      return t(
        'This server is public, and accepts no passwords until it has a cluster key. Ask the person who runs it.',
      );
    case 'PUSH_DISABLED':
      return t('This server sends no notifications at the moment. Ask an administrator.');
    case 'MEMBER_NOT_FOLLOWED':
    case 'FOLLOW_REQUIRED':
      return t('Follow this person first.');
    case 'ACCOUNT_LOCKED':
      return t('This person approves followers. Send a request from their profile.');
    case 'TOO_MANY_FOLLOW_REQUESTS':
      return t('Too many follow requests are waiting. Try again later.');
    case 'LIMIT_REACHED':
      return t('You have reached the limit of {limit}. Remove one first.', { limit });
    case 'POLL_ENDED':
      return t('The time for answers has ended.');
    case 'OPTION_FULL':
      return t('No place is free there any more. Choose another option.');
    case 'ANSWER_CONFLICT':
      return t('Your answer was changed elsewhere. Check it, and try again.');
    case 'REMINDED_RECENTLY':
      return t('You can send one reminder a day.');
    case 'CALENDARS_OFF':
      return t('Calendar addresses are turned off.');
    case 'PLACES_TAKEN':
      return t('Places already taken: {count}. Keep at least that many, or remove answers first.', {
        count: Number(metadata.count),
      });
    case 'SERIES_NOT_FOUND':
      return t('This series no longer exists. Its posted dates stay.');
    case 'DATE_IN_PAST':
      return t('The start is in the past. Choose a later one.');
    case 'DATE_TOO_FAR':
      return t('A date can move at most {limit} days from its regular start.', { limit });
    case 'DATE_AFTER_LAST_DAY':
      return t('This date would be after the last day of the series. Choose a later last day.');
    case 'DATE_TAKEN':
      return t('Another date starts at the same time. Choose another time, or skip that date first.');
    case 'DEADLINE_AFTER_START':
      return t('The deadline would be after the start. Choose an earlier deadline.');
    case 'DEADLINE_BEFORE_POST':
      return t('The deadline would be before the date is posted. Choose a later deadline.');
    case 'TIME_ZONE_MISMATCH':
      return t(
        'This device and the server disagree about the time zone {zone}. Update your device, or tell the person who runs the server.',
        { zone: metadata.zone },
      );
    case 'AUTHOR_CANNOT_POST':
      return t('The series can’t go on, because {name} can’t post in the group.', { name });
    case 'SHEET_TOO_LONG':
      return t('Old posts are deleted here, so a sign-up can last at most {limit} days.', { limit });
    case 'SHEET_AUTHOR_ONLY':
      return t('Only the author of the sign-up, or a manager with that right, can do this.');
    case 'ALREADY_VOTED':
      return t('You have already voted, and a vote can’t be changed.');
    case 'INVITATION_WITHDRAWN':
      return t('Somebody has just withdrawn these links. Make new ones.');
    case 'INTERNAL_ERROR':
    case 'ERROR_REASON_UNSPECIFIED':
      return t('Something went wrong on the server. If this happens again, tell an administrator.');
    case 'HOSTS_UNAVAILABLE':
    case 'TIMED_OUT': // `call` has other words for a write, which may have worked
      return t('Can’t reach Parley right now. Please try again.');
    case 'SIGN_IN_REQUIRED':
      return t('Sign in to do this.');
    case 'SESSION_ENDED':
      return t('You were signed out. Please sign in again.');
    case 'WRONG_NAME_OR_PASSWORD':
      return t('Wrong username or password.');
    case 'SECOND_FACTOR_REQUIRED':
      return t('To sign in, you also need your second factor.');
    case 'SIGN_IN_EXPIRED':
      return t('This sign-in took too long, or your account has changed. Start again with your password.');
    case 'WRONG_CODE':
      return t('Wrong code. Check it, and try again.');
    case 'CODE_ALREADY_USED':
      return t('This code was already used. Wait for the next one.');
    case 'TOO_MANY_WRONG_CODES':
      return t(
        'Too many wrong codes. Try again {when}. Recovery codes and passkeys still work. If that wasn’t you, somebody may know your password: change it.',
        { when: after(Number(seconds) || 1) },
      );
    case 'AUTHENTICATOR_LOST_IN_RESTORE':
      return t(
        'This server was restored from a backup, so your authenticator app no longer works here. Use a recovery code or a passkey, or ask an administrator.',
      );
    case 'PASSKEY_REFUSED':
      return metadata.cause === 'counter'
        ? t(
            'This passkey was refused because it may have been copied. Sign in another way. Then remove the passkey in Settings, and add it again.',
          )
        : t('This passkey didn’t work. It may have been removed. Try again, or use another way.');
    case 'PASSKEY_NEEDS_PASSWORD':
      return t('This passkey works only together with your password. Enter your username and password first.');
    case 'NOT_RESTORED':
      return t('This is only possible after a restore.');
    case 'PASSKEY_NOT_FOUND':
      return t('This passkey was already removed.');
    case 'PASSKEYS_UNAVAILABLE':
      return t('Passkeys need an HTTPS name for this community. Ask the person who runs the server.');
    case 'SCOPE_MISSING':
      return t('This app isn’t allowed to do this. It lacks “{scope}”.', { scope: metadata.scope });
    case 'FRESH_SIGN_IN_REQUIRED':
      return t('This change needs a recent sign-in. Sign in again.');
    case 'SECOND_FACTOR_SETUP_REQUIRED':
      return t('Administrators and staff need a second factor here. Add one in Settings on the community’s website.');
    case 'SECOND_FACTOR_MANDATORY':
      return t('Administrators and staff need a second factor here. Add another one first.');
    case 'SECOND_FACTOR_NEEDS_PASSWORD':
      return t('An account with a second factor needs a password. Remove its second factors first.');
    case 'NO_SECOND_FACTOR':
      return t('Add a passkey or an authenticator app first.');
    default:
      return undefined;
  }
}
