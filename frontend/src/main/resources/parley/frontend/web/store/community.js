/** Knows the settings of the community, and the reader's standing in it. */
import { hear, tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { rich, t } from '../i18n/translate.js';
import { call } from '../transport/call.js';
import { hasEnded, me, token } from '../transport/session.js';
import { everyMinute } from './scheduler.js';

/** The standings of a user whose token works. */
const STANDINGS = ['MEMBER', 'WAITING', 'ADMINISTRATOR'];

/** @type {Record<string, any>} The last answer of GetCommunity. It is empty before the first one. */
export let community = {};

let asked = 0;
let answered = 0;
let first;

export const isClosed = () => community.readers === 'MEMBERS';

export const administers = () => community.standing === 'ADMINISTRATOR';

/** @param {string} name @returns {boolean} */
export const isAdministrator = name => community.administrators?.includes(name) ?? false;

/** Whether this connection may carry passwords. The host has written that into the page. */
export const takesPasswords = document.documentElement.dataset.takesPasswords === 'true';

/** Returns whether a visitor without a link can sign up, or ask to join. */
export function maySignUp() {
  const { joiners, signOnProvider } = community;
  const needsPassword = isClosed() || joiners === 'APPROVED';
  return Boolean(signOnProvider) || (joiners !== 'INVITED' && (takesPasswords || !needsPassword));
}

/** Returns how many people and reports wait for an administrator. */
export const toDecide = () => (community.waiting ?? 0) + (community.openReports ?? 0);

/**
 * Returns what the reader is to the page: a `stranger` in a closed community, a person who `waits` for approval, one
 * who `needsFactor` before anything else, or a `reader`.
 */
export function access() {
  if (community.needsSecondFactor) {
    return 'needsFactor';
  }
  return community.standing === 'WAITING' ? 'waits' : isClosed() && !token() ? 'stranger' : 'reader';
}

/** Grows with each answer, about once a minute while anybody writes. */
export const answerCount = () => answered;

/** Asks the cluster again. An answer never replaces a newer one. */
export async function learnCommunity() {
  const turn = ++asked;
  const used = token();
  try {
    const answer = await call('GET', '/v1/community');
    if (used && !STANDINGS.includes(answer.standing)) {
      if (await hasEnded(used)) {
        tell('unproven'); // the cluster takes the reader for a stranger
      }
    } else if (turn > answered) {
      community = answer;
      changed();
      if (isClosed() && me() && !token()) {
        tell('unproven');
      }
    }
  } finally {
    answered = Math.max(answered, turn);
  }
}

/** Asks again, and keeps the last answer if that fails. */
export const refreshCommunity = () => learnCommunity().catch(() => {});

/** Resolves when the first question since the last sign-in or sign-out has ended. */
export const communityKnown = () => (first ??= refreshCommunity());

// ------------------------------------------------------------ words

/** Returns the sentence that says who can read. */
export function audience() {
  if (!isClosed()) {
    return community.readers ? [t('Everyone can read this.')] : [];
  }
  return community.name
    ? rich('Only members of {community} can read this.', { community: community.name })
    : [t('Only members can read this.')];
}

/** Returns the name of the timeline with all posts. In a closed community, nothing is public. */
export const publicTitle = () => (isClosed() ? t('timeline|Everyone') : t('timeline|Public'));

/** Returns whether the `by` of a deed or link is the operator of a host, such as "(host 2)". */
export const isOperator = by => by.startsWith('(');

/** Returns whether it stands for a password reset by email, see `Deed.MAIL_RESET`. @param {string} by */
export const isMailReset = by => by === '(host, email reset)';

/** Translates such a `by`. Without a number, it stands for any host. @param {string} by */
export function hostLabel(by) {
  const number = Number(/\d+/.exec(by)?.[0]);
  return number ? t('(host {number})', { number }) : t('(host)');
}

// ------------------------------------------------------------ staying up to date

function onSession() {
  const { readers, joiners, name, about, rules, contact, signOnProvider, sendsEmail } = community;
  const { messages, logoPath, hasPrivacyNotice, hasLegalNotice } = community;
  // The rest was for the previous reader.
  community = { readers, joiners, name, about, rules, contact, signOnProvider, sendsEmail };
  Object.assign(community, { messages, logoPath, hasPrivacyNotice, hasLegalNotice });
  answered = asked;
  first = refreshCommunity();
}

/** A refusal may mean that the community was closed, or that the reader has another standing. */
const onRefusal = () => answered === asked && refreshCommunity();

hear({
  session: onSession,
  unproven: onRefusal,
  denied: onRefusal,
  live: ({ detail }) => detail.isInboxChanged && administers() && refreshCommunity(), // it may be about a request
});
everyMinute(() => answered < asked || refreshCommunity());
