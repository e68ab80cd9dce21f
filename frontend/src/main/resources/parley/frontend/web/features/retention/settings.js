/** Lets administrators set a retention rule. It shows totals and asks before a change that deletes more. */

import { tell } from '../../base/events.js';
import { exactly, formatNumber } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { call, query } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { ageText, isSuspended, readRetention, ruleSentences } from './notice.js';

/** @typedef {import('./notice.js').Retention} Retention */

const DAYS_MAX = 36_500;

/** Describes what is already older than so many days. @param {number} days @param {string} [group] */
async function totals(days, group) {
  const preview = await call('GET', `/v1/retention/preview${query({ group, days })}`);
  /** @param {string} name */
  const number = name => ({ number: formatNumber(Number(preview[name] ?? 0)) + (preview.incomplete ? '+' : '') });
  const lines = [
    t('Posts: {number}', number('posts')),
    !group && t('Private messages: {number}', number('messages')),
    t('Pictures and documents: {number}', number('files')),
    t('Pinned posts, which stay: {number}', number('pinnedPosts')),
  ];
  return [
    h('p', {}, t('Already {age} old or older:', { age: ageText(days) })),
    h(
      'ul',
      {},
      lines.filter(Boolean).map(line => h('li', {}, line)),
    ),
    t('The server’s time is {time}. If that is wrong, have it corrected first.', { time: exactly(preview.now) }),
  ];
}

/** @param {string} method @param {string} address @param {object} body */
async function change(method, address, body) {
  await call(method, address, { body });
  say(t('Saved'));
  tell('outdated');
}

/** @param {Retention} retention @param {() => Promise<void>} redraw */
function suspensionNotice({ community = {}, suspension }, redraw) {
  const cause =
    suspension === 'RESTORE'
      ? t('The server was restored from a backup. Check the rules and the pinned posts.')
      : t('The server’s clock has jumped, or the server was off for more than a day.');
  const resume = async () => {
    const effect = h(
      'p',
      { class: 'caution' },
      t('The rules of the community and of all groups delete again at once.'),
      ' ',
      t('Pending deletions whose time is over are erased. Check them under Members first.'),
    );
    const content = [...(community.days ? await totals(community.days) : []), effect];
    await ask(t('Resume deleting?'), content, t('Resume deleting'), () => change('POST', '/v1/retention/resume', {}));
    await redraw();
  };
  return h(
    'div',
    { class: 'caution' },
    h('p', {}, cause),
    actionButton('resume-retention', t('Resume deleting'), resume),
  );
}

/** @param {Retention} retention @param {string | undefined} group @param {() => Promise<void>} redraw */
function ruleForm(retention, group, redraw) {
  const { days = 0, pendingDays = 0 } = (group ? retention.group : retention.community) ?? {};
  /** @param {number} wanted */
  const set = wanted => change('PUT', '/v1/retention', { group, days: wanted });

  /** Another administrator may have changed the rule. */
  const presentRule = async () =>
    (await call('GET', `/v1/retention${query({ group })}`))[group ? 'group' : 'community'] ?? {};

  /** @param {Record<string, string>} values */
  async function save(values) {
    const wanted = Number(values.days);
    if (!input.checkValidity()) {
      throw wrong('days', t('Enter a whole number from 1 to {max}.', { max: formatNumber(DAYS_MAX) }));
    }
    if (wanted === (pendingDays || days)) {
      return redraw();
    }
    // Only an unchanged or longer rule needs no question.
    const rule = await presentRule();
    if (!wanted || wanted >= (rule.days || Infinity) || wanted === rule.pendingDays) {
      await set(wanted);
    } else {
      const effect = t('Deleting starts in a day, and can’t be undone. Members see the rule from now on.');
      const content = [...(await totals(wanted, group)), h('p', { class: 'caution' }, effect)];
      if (!(await ask(t('Delete old posts automatically?'), content, t('Set rule'), () => set(wanted)))) {
        return false;
      }
    }
    await redraw();
  }

  const input = h('input', { name: 'days', type: 'number', min: 1, max: DAYS_MAX, value: pendingDays || days || '' });
  const hint = t('Leave this empty to turn the rule off. Turning it on or shortening it waits a day.');
  const keepPresent = async () => set((await presentRule()).days ?? 0).then(redraw);
  const withdraw = actionButton('withdraw-retention', t('Withdraw the new rule'), keepPresent, { type: 'button' });
  return form(
    [
      pendingDays > 0 && h('p', {}, withdraw),
      group && h('p', { class: 'muted' }, t('The community’s rule also applies here. The shorter rule counts.')),
      field(t('Maximum age in days'), input, hint),
    ],
    t('Save'),
    save,
  );
}

/** Creates the settings of the community's rule, or of a group's. @param {string} [group] */
export function retentionSection(group) {
  const element = h('section', { 'data-settings': 'retention', hidden: true });
  async function redraw() {
    const retention = await readRetention(group);
    if (retention) {
      const sentences = ruleSentences(retention);
      element.hidden = false;
      element.replaceChildren(
        h('h2', {}, t('Automatic deletion')),
        ...(sentences.length ? sentences : [t('Nothing is deleted automatically.')]).map(text => h('p', {}, text)),
        isSuspended(retention.suspension) ? suspensionNotice(retention, redraw) : '',
        ruleForm(retention, group, redraw),
      );
    }
  }
  redraw();
  return element;
}
