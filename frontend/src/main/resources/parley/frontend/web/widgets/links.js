/** Finds addresses, @names and #tags in texts. `TextLinks.java` explains the rules, and hosts read texts by them. */
import { isOwnHost } from '../transport/hosts.js';
import { h } from './dom.js';
import { webLink } from './web-link.js';

const UNSPACED =
  String.raw`\u0E00-\u0EFF\u1000-\u109F\u1780-\u17FF\u3005-\u3007\u3041-\u30FF\u3400-\u9FFF` +
  String.raw`\u1100-\u11FF\u3130-\u318F\uAC00-\uD7FF\uF900-\uFAFF\uFF66-\uFFDC`;
const MORE_WORD = String.raw`\w|(?![${UNSPACED}])[\p{L}\p{M}]`;
const TAG_LETTER = String.raw`\p{L}\p{M}\p{N}_\u05F3\u3003`;
const TAG_JOINER = String.raw`\u200C\u200D\xB7\u2027\u30FB\uFF65\u30A0\u301C\uFF5E\u058A\u05BE\u05F4\u0F0B\u0F0C`;
const NAME_START =
  String.raw`(?=[@\uFF20])(?:(?<![\w@\uFF20/])|(?<=(?<![\w@\uFF20])_{1,3})` +
  String.raw`|(?<=(?<![A-Za-z0-9])[@\uFF20][\w.:@\-]{1,255}\/))[@\uFF20]`;

const ADDRESS_END =
  String.raw`[^!-~]\uFE0F|` +
  String.raw`[\s\p{Z}<>"\u201C-\u201E\u2014\u2015\u2026\u2190-\u21FF\u200B\u200E\u200F\u202A-\u202E\u2060-\u2069\uFEFF\p{So}` +
  String.raw`\u3001\u3002\u3008-\u301F\uFF01-\uFF0F\uFF1A-\uFF20\uFF3B-\uFF40\uFF5B-\uFF64]` +
  String.raw`|(?<=[A-Za-z0-9])[${UNSPACED}]`;
const WWW =
  String.raw`(?=[Ww]{3})(?<![.@\uFF20\/\-]|${MORE_WORD})[Ww]{3}\.` +
  String.raw`(?=[\p{L}\p{N}][\p{L}\p{M}\p{N}.\-]{0,252}\.\p{L}{2})(?![^\s\p{Z}\/?#]{1,255}@)`;
const ADDRESS = String.raw`(?:[Hh][Tt]{2}[Pp][Ss]?:\/\/(?=[\p{L}\p{N}\[])|${WWW})(?:(?!${ADDRESS_END})[^])+`;
const NAME = String.raw`${NAME_START}(?<name>[\w.\-]+)(?![.\-]|:\/\/|${MORE_WORD})(?:@(?<host>[\w.\-]*\w(?::\d+)?)(?!${MORE_WORD})|(?<=[.\-])|(?!@[\p{L}\p{N}]))`;
const TAG_START = String.raw`(?<!(?![\uFE00-\uFE0F\u20E3])[\p{L}\p{M}\p{N}_&\/#\uFF03])[#\uFF03]`;
const TAG = String.raw`${TAG_START}(?=[\p{N}_]*\p{L})[${TAG_LETTER}${TAG_JOINER}]*[${TAG_LETTER}](?![${TAG_LETTER}]|:\/\/)`;

/** Matches only whole ASCII addresses. `@bob@example.org` is an account on another server. */
const EMAIL = new RegExp(
  String.raw`(?<![@\uFF20.+%=&\/\-]|\w['’]|${MORE_WORD})` +
    String.raw`(\w[\w.+'\-]{0,63}@(?:[A-Za-z\d\-]{1,63}\.){1,8}[A-Za-z]{2,63})(?!@|[.\-]?(?:${MORE_WORD}))`,
  'u',
);

const PUNCTUATION = /(?![/#%&*@\\])[\p{Po}\p{Pi}\p{Pf}]/u;
const EMPHASIS = /(?<![\w@\uFF20])_/;
const USUAL_NAME = /^\w+(?:[.-]\w+)*$/;
const BRACKETS = { ')': '(', ']': '[', '}': '{' };

/** Matches the beginning of a username, or up to two words of a display name, at the end of a text. */
export const BEGUN_NAME = new RegExp(String.raw`${NAME_START}([${TAG_LETTER}.'’\-]+(?: [${TAG_LETTER}\-]+)?)$`, 'u');

/** Matches the beginning of a hashtag at the end of a text. */
export const BEGUN_TAG = new RegExp(String.raw`${TAG_START}(?=[\p{N}_]*\p{L})([${TAG_LETTER}${TAG_JOINER}]+)$`, 'u');

/**
 * Returns the links of a text, in order: `start`, `text`, and `user` if the link is a name. `userOf` returns the user
 * for a name, if there is one. Any other name is plain text.
 */
export function linksIn(text, userOf) {
  const pattern = new RegExp(`${ADDRESS}|${NAME}|${TAG}`, 'gu');
  const links = [];
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
    const link = linkOf(match, userOf);
    pattern.lastIndex = match.index + (link?.text.length ?? 1);
    if (link) {
      links.push({ start: match.index, ...link });
    }
  }
  return links;
}

function linkOf({ 0: written, groups, input, index }, userOf) {
  if (groups.name) {
    const name = withEmphasis(readings(groups), written.slice(1), input.slice(0, index)).find(userOf);
    return name && { text: written[0] + name, user: userOf(name) };
  }
  return { text: /^[hw]/i.test(written) ? withoutPunctuation(written) : written };
}

/** Returns what a written name can mean, the likeliest first. */
function readings({ name, host }) {
  const end = endWithout('.-', name);
  const withHost = host && `${name}@${host}`;
  return host && end === name.length
    ? [withHost]
    : [withHost, name.slice(0, endWithout('.', name)), name, name.slice(0, end), name.split(/[.-]{2}/, 1)[0]].filter(
        Boolean,
      );
}

/**
 * Adds the reading in which final underscores close an emphasis.
 *
 * @param {string[]} plain the other readings
 * @param {string} whole the written name, without its @
 * @param {string} before the text before it
 * @returns {string[]}
 */
function withEmphasis(plain, whole, before) {
  const name = whole.slice(0, endWithout('.-', whole));
  const closing = name.length - endWithout('_', name);
  if (closing === 0 || closing === name.length) {
    return plain;
  }
  const opening = before.length - endWithout('_', before);
  if (opening > 0) {
    return [name.slice(0, -Math.min(opening, closing)), ...plain];
  }
  return EMPHASIS.test(before) ? [...plain, name.slice(0, -closing)] : plain;
}

function endWithout(signs, text) {
  let end = text.length;
  while (signs.includes(text[end - 1])) {
    end--;
  }
  return end;
}

/** Removes punctuation at the end, and closing brackets that were opened before the address. */
function withoutPunctuation(address) {
  const unopened = { ')': 0, ']': 0, '}': 0 };
  for (const letter of address) {
    for (const [closing, opening] of Object.entries(BRACKETS)) {
      unopened[closing] += (letter === closing) - (letter === opening);
    }
  }
  let end = address.length;
  for (; ; end--) {
    const last = address[end - 1];
    if (last in unopened ? unopened[last]-- <= 0 : !PUNCTUATION.test(last)) {
      return address.slice(0, end);
    }
  }
}

/**
 * Makes links of the addresses, @names and #tags in a text. Everything else stays as it was written. If `mentions` are
 * given, only these names become links, because the others are no users. Case does not matter.
 */
export function linked(text, mentions) {
  const userOf = written => {
    const [name, host] = written.split('@');
    return host && !isOwnHost(host)
      ? undefined
      : mentions
        ? mentions.find(user => user.toLowerCase() === name.toLowerCase())
        : name.match(USUAL_NAME)?.[0];
  };
  const nodes = [];
  let end = 0;
  for (const link of linksIn(text, userOf)) {
    const element = elementOf(link);
    if (element) {
      nodes.push(...withEmailLinks(text.slice(end, link.start)), element);
      end = link.start + link.text.length;
    }
  }
  return [...nodes, ...withEmailLinks(text.slice(end))];
}

/** Makes links of the email addresses in a text. Hosts do not treat them as links. @param {string} text */
const withEmailLinks = text =>
  (text.includes('@') ? text.split(EMAIL) : [text]).map((part, at) =>
    at % 2 ? h('a', { href: `mailto:${part}`, dir: 'ltr', translate: 'no' }, part) : part,
  );

function elementOf({ text, user }) {
  if (user || /^[#\uFF03]/.test(text)) {
    const dir = user ? 'ltr' : undefined; // an Arabic reply begins with a Latin mention
    return h('a', { href: user ? `/@${user}` : `/tags/${text.slice(1)}`, dir, translate: 'no' }, text);
  }
  return webLink(text);
}
