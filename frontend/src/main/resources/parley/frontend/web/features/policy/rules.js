/** Explains who can reply to a post, edit it and quote it. The hosts decide, and a loaded post gives only a hint. */

import { explain } from '../../i18n/errors.js';
import { t } from '../../i18n/translate.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';

/** @typedef {import('../../store/posts.js').Post} Post */
/** @typedef {{policy?: string, closed?: boolean, mayReply?: boolean, mayModerate?: boolean}} ReplyRule */
/** @typedef {{replyPolicy?: string, quotePolicy?: string}} Policies */
/** @typedef {{reply: boolean, quote: boolean}} Offer the policies that a post can have */

/** @param {string} [policy] */
export const limits = policy => Boolean(policy) && policy !== 'EVERYBODY';

/** @param {Record<string, any>} post or a draft @returns {Offer} */
export const offerFor = ({ replyTo, group, followersOf }) => ({
  reply: !Number(replyTo),
  quote: !group && !followersOf,
});

/** Names the control for a post's policies; empty if the post has none. @param {Offer} offer */
export function offerTitle({ reply, quote }) {
  if (!reply && !quote) {
    return '';
  }
  return !quote ? t('Who can reply') : reply ? t('Who can reply and quote') : t('Who can quote');
}

/** Summarizes policies; empty if they limit nothing. @param {Policies} policies */
export const policySummary = ({ replyPolicy, quotePolicy }) =>
  [limits(replyPolicy) && t('Replies limited'), limits(quotePolicy) && t('Quotes limited')].filter(Boolean).join(' · ');

/** Says who can reply; empty if all readers can. @param {ReplyRule} rule */
export function ruleSentence({ closed, policy }) {
  if (closed) {
    return explain('THREAD_CLOSED', {});
  } else if (policy === 'MENTIONED') {
    return t('Only the thread’s author and the people mentioned in its first post can reply or edit here.');
  }
  return limits(policy) ? t('Only the thread’s author can reply or edit here.') : '';
}

/**
 * Loads the rule of a post's thread. If it stays unknown, the reader can write, and a host judges the result.
 *
 * @param {string} index
 * @returns {Promise<ReplyRule | undefined>}
 */
export async function loadRule(index) {
  if (me()) {
    return call('GET', path`/v1/users/${me()}/reply-rules/${index}`, { patience: 0 }).catch(() => undefined);
  }
}

/** @param {Post} post */
const seemsClosed = ({ threadClosed, replyPolicy, author, mentions }) =>
  threadClosed ||
  (limits(replyPolicy) && author !== me() && !(replyPolicy === 'MENTIONED' && mentions?.includes(me())));

/**
 * Opens the form for a reply or an edit, or says why the reader cannot write. Unless a refusal is likely, the form
 * opens at once, because phones show their keyboard only during a tap.
 *
 * @param {HTMLElement} article
 * @param {Post} post
 * @param {() => HTMLElement} open returns the form
 * @param {boolean} [hasDraft] opens the form in any case, so that the reader can copy the text
 */
export async function openIfAllowed(article, post, open, hasDraft) {
  const isDoubtful = seemsClosed(post) || article.closest('[data-no-replies]');
  const form = hasDraft || !isDoubtful ? open() : undefined;
  // A reply does not have the policy of its thread.
  const rule = isDoubtful || Number(post.replyTo) ? await loadRule(post.index) : undefined;
  const refusal = rule && !rule.mayReply && ruleSentence(rule);
  form?.querySelector('.refusal')?.remove();
  if (!form) {
    refusal ? say(refusal) : open();
  } else if (refusal) {
    form.prepend(h('p', { class: 'caution refusal', role: 'alert' }, refusal));
  }
}

/** Returns whether the reader surely can quote a public post. A live post lacks the host's verdict. @param {Post} post */
export const mayQuote = post => post.viewerMayQuote ?? (!limits(post.quotePolicy) || post.author === me());

/** Begins a quote, or says why the reader cannot. @param {Post} post @param {() => void} begin */
export async function quoteIfAllowed(post, begin) {
  const address = path`/v1/posts/${post.index}` + query({ viewer: me() });
  const present = mayQuote(post) ? post : await call('GET', address);
  if (mayQuote(present)) {
    begin();
  } else if (present.quotePolicy === 'FOLLOWERS') {
    say(t('Only the author’s followers can quote this post.'));
  } else {
    say(explain('QUOTES_LIMITED', {}));
  }
}
