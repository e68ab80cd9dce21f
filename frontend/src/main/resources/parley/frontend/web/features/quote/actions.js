/** Quotes a post from a pasted address, shows the quote of a draft, detaches a quote, and lists a post's quotes. */
import { rich, t } from '../../i18n/translate.js';
import { changePost, loadPosts, postAt } from '../../store/posts.js';
import { call, path } from '../../transport/call.js';
import { isOwnHost } from '../../transport/hosts.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon, say } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';
import { mayQuote } from '../policy/rules.js';
import { tokenFeed } from '../post/lists.js';
import { quoteBox } from './embed.js';

/** @typedef {import('../../store/posts.js').Post} Post */
/** @typedef {HTMLFormElement & {quote: (index?: string) => void}} Composer */

const POST_ADDRESS = /^https?:\/\/([^/]+)\/(?:@[^/]+|posts)\/([1-9]\d*)$/;

/** The post whose quote the writer has last removed from a form. Its address then stays a link. @type {WeakMap<Composer, string>} */
const declined = new WeakMap();

/** The address that a form's quote has replaced. Removing the quote restores it. @type {WeakMap<Composer, string>} */
const replaced = new WeakMap();

/** @param {Composer} form */
const textOf = form => /** @type {HTMLTextAreaElement} */ (form.elements.namedItem('text'));

/** Creates the quoted post of a draft, with a button that removes it. @param {Composer} form @param {string} quoteOf */
export function draftQuote(form, quoteOf) {
  const box = quoteBox({ quoteOf });
  box.inert = true; // a link would leave the form
  const onclick = () => {
    declined.set(form, quoteOf);
    const text = textOf(form);
    const address = replaced.get(form);
    if (address?.endsWith(`/${quoteOf}`)) {
      text.value += /\S$/.test(text.value) ? ` ${address}` : address;
    }
    replaced.delete(form);
    form.quote();
    text.dispatchEvent(new Event('input', { bubbles: true }));
    text.focus();
  };
  const label = t('Remove quote');
  const button = { type: 'button', class: 'quiet', 'data-action': 'remove-quote', 'aria-label': label, title: label };
  return [box, h('button', { ...button, onclick }, icon('close'))];
}

/** Returns the quotable post at an address; undefined for any other address. @param {string} address */
async function quotableAt(address) {
  const [, host, index] = address.match(POST_ADDRESS) ?? [];
  if (!index || !isOwnHost(host)) {
    return undefined;
  }
  await loadPosts([index]);
  const post = /** @type {Post | undefined} */ (postAt(index));
  return !post || post.isGone || post.group || post.followersOf || !mayQuote(post) ? undefined : post;
}

/** Replaces a pasted address of a post with a quote, unless the text has lost it meanwhile. @param {Composer} form @param {string} address */
export async function quotePasted(form, address) {
  const post = await quotableAt(address);
  const text = textOf(form);
  const start = text.value.indexOf(address);
  if (post && start >= 0 && post.index !== declined.get(form)) {
    text.setRangeText('', start, start + address.length, 'preserve');
    replaced.set(form, address);
    form.quote(post.index);
    text.dispatchEvent(new Event('input', { bubbles: true }));
    say(t('Quote added'), true);
  }
}

/** Removes the reader's post from a post that quotes it. @param {Post} post the quoting one */
export async function detach(post) {
  const explanation = t('This post will no longer show yours, for anyone. It can’t be undone.');
  const send = async () => {
    await call('DELETE', path`/v1/users/${me()}/quotes/${post.index}`);
    changePost(post.index, { quoteOf: undefined, quote: { state: 'DETACHED' } });
  };
  if (await ask(t('Detach your post?'), [h('p', {}, explanation)], t('Detach'), send)) {
    say(t('Post detached'));
  }
}

/** The view of the posts that quote one post. @param {{name: string, index: string}} parameters */
export function quotesView({ name, index }) {
  const title = t('Quotes');
  const feed = tokenFeed(path`/v1/posts/${index}/quotes`, { label: title, nothing: t('No quotes yet.') });
  const back = h('a', { href: `/@${name}/${index}` }, rich('Back to the post by {user}', { user: nameLabel(name) }));
  return { title, feed, element: h('div', {}, h('h1', { tabindex: '-1' }, title), h('p', {}, back), feed.element) };
}
