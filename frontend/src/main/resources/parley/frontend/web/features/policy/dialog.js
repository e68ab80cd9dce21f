/** The dialog in which an author chooses who can reply and quote. */
import { soon } from '../../base/async.js';
import { t } from '../../i18n/translate.js';
import { changePost, loadPosts, postAt } from '../../store/posts.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { changesOf, choice } from '../../widgets/form.js';
import { offerFor, offerTitle } from './rules.js';

/** @typedef {import('./rules.js').Policies} Policies */
/** @typedef {import('./rules.js').Offer} Offer */

const REPLIERS = { EVERYBODY: t('Everyone who can read it'), MENTIONED: t('People I mention'), NOBODY: t('Only me') };
export const QUOTERS = { EVERYBODY: t('Everyone'), FOLLOWERS: t('My followers'), NOBODY: t('Only me') };

/** @param {Offer} offer @param {Policies} shown @param {(changes: Policies) => unknown} save @param {string} [hint] */
async function choose(offer, shown, save, hint) {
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
  /** @param {Policies} values */
  function submit(values) {
    const changes = changesOf(values, shown);
    return Object.keys(changes).length && save(changes);
  }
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

/** Changes the policies of the reader's post. @param {string} index */
export async function changePolicies(index) {
  await loadPosts([index]); // another device may have changed them
  const post = postAt(index) ?? {};
  /** @param {Policies} body */
  async function save(body) {
    const { replyPolicy, quotePolicy } = await call('PATCH', path`/v1/users/${me()}/posts/${index}/policy`, { body });
    changePost(index, { replyPolicy, quotePolicy });
    say(t('Saved'));
  }
  const { replyPolicy = 'EVERYBODY', quotePolicy = 'EVERYBODY' } = post;
  await choose(offerFor(post), { replyPolicy, quotePolicy }, save, t('Existing replies and quotes stay.'));
}
