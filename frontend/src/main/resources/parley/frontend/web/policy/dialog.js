/** The dialog in which an author chooses who can reply and quote. */
import { ask, changesOf, choice, h, say, soon } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path, query } from '../net.js';
import { me, tell } from '../session.js';
import { offerFor, offerTitle, policyMark } from './rules.js';

/** @typedef {import('./rules.js').Policies} Policies */
/** @typedef {import('./rules.js').Offer} Offer */

const REPLIERS = { EVERYBODY: t('Everyone who can read it'), MENTIONED: t('People I mention'), NOBODY: t('Only me') };
export const QUOTERS = { EVERYBODY: t('Everyone'), FOLLOWERS: t('My followers'), NOBODY: t('Only me') };

/** @param {Offer} offer @param {Policies} shown @param {(changes: Policies) => unknown} save @param {string} [hint] */
async function choose(offer, shown, save, hint) {
  if (document.querySelector('[data-policy]')) {
    return; // a second click came while the first one was loading
  }
  /** @param {keyof Policies} name @param {string} legend @param {Record<string, string>} options */
  const group = (name, legend, options) =>
    h(
      'fieldset',
      { class: 'stacked', 'data-policy': true },
      h('legend', {}, legend),
      Object.entries(options).map(([value, label]) =>
        choice({ type: 'radio', name, value, checked: shown[name] === value }, label),
      ),
    );
  const fields = [
    offer.reply && group('replyPolicy', t('Replies'), REPLIERS),
    offer.quote && group('quotePolicy', t('Quotes'), QUOTERS),
    hint && h('p', { class: 'muted' }, hint),
  ];
  const submit = async (/** @type {Policies} */ values) => save(changesOf(values, shown));
  await ask(offerTitle(offer), fields, t('Save'), submit, 'primary');
}

/**
 * Works without a host, too. It then selects no quote policy, and the account's default applies.
 *
 * @param {Offer} offer
 * @param {Policies} chosen
 * @param {(changes: Policies) => void} save
 */
export async function chooseForDraft(offer, chosen, save) {
  const usual = call('GET', path`/v1/users/${me()}/preferences`, { patience: 0 }).then(
    preferences => preferences.quotePolicy ?? 'EVERYBODY',
    () => undefined,
  );
  const quotePolicy = await Promise.race([usual, soon()]);
  await choose(offer, { replyPolicy: 'EVERYBODY', quotePolicy, ...chosen }, save);
}

/** Changes the policies of the reader's post. @param {import('../post/post.js').Post} post @param {HTMLElement} article */
export async function changePolicies(post, article) {
  const present = await call('GET', path`/v1/posts/${post.index}` + query({ viewer: me() }));
  /** @param {Policies} body */
  async function save(body) {
    const saved = await call('PATCH', path`/v1/users/${post.author}/posts/${post.index}/policy`, { body });
    post.replyPolicy = saved.replyPolicy;
    article.querySelector('.policy-mark')?.remove();
    article.querySelector(':scope > .labels > .edited')?.before(policyMark(saved) ?? '');
    tell('policy');
    tell('outdated');
    say(t('Saved'));
  }
  const { replyPolicy = 'EVERYBODY', quotePolicy = 'EVERYBODY' } = present;
  await choose(offerFor(post), { replyPolicy, quotePolicy }, save, t('Existing replies and quotes stay.'));
}
