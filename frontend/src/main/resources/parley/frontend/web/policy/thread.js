/** Shows who can reply in a thread, and lets moderators close it. */
import { ask, h, icon, say } from '../dom.js';
import { t } from '../i18n/translate.js';
import { ruleField } from '../moderation.js';
import { call, inTurn, path } from '../net.js';
import { tell } from '../session.js';
import { menuItem } from '../shell/menu.js';
import { loadRule, ruleSentence } from './rules.js';

/** @typedef {import('../post/post.js').Post} Post */
/** @typedef {{ancestors: Post[], post: Post}} Page */

/** Returns what a page of a thread reveals of its rule. Visitors have nothing else. @param {Page} page */
function hintIn({ ancestors, post }) {
  const { replyPolicy, threadClosed, mentions } = ancestors[0] ?? post;
  return { policy: replyPolicy, closed: threadClosed, mentions };
}

/**
 * Creates the `note` that states the rule, and the menu `item` for moderators. Call `draw` once the note is in its
 * feed. `follow` takes each later page, and loads the rule again only if the page suggests a change.
 *
 * @param {Page} page
 * @param {import('./rules.js').ReplyRule} [rule]
 */
export function threadRule(page, rule) {
  const { index } = page.post;
  let hint = hintIn(page);
  const note = h('p', { class: 'thread-rule' });
  const item = menuItem('close-thread', 'lock', '', () => (rule?.closed ? reopen() : close()));

  function draw() {
    note.textContent = ruleSentence(rule ?? hint);
    note.closest('.feed').toggleAttribute('data-no-replies', Boolean(rule && !rule.mayReply));
    item.hidden = !rule?.mayModerate;
    item.replaceChildren(icon('lock'), rule?.closed ? t('Reopen thread') : t('Close thread'));
  }

  const refresh = inTurn(async () => {
    rule = await loadRule(index);
    draw();
  });

  /** @param {object} body @param {string} result */
  async function moderate(body, result) {
    await call('PUT', path`/v1/posts/${index}/closure`, { body, limited: true });
    await refresh();
    tell('outdated');
    say(result);
  }

  const reopen = () => moderate({ reopen: true }, t('Thread reopened')).catch(error => say(error.message));

  const close = () =>
    ask(
      t('Close this thread?'),
      [h('p', {}, t('Nobody can reply or edit in it until a moderator reopens it. Its posts stay.')), ruleField()],
      t('Close thread'),
      (/** @type {{rule?: string}} */ values) => moderate({ rule: Number(values.rule ?? 0) }, t('Thread closed')),
    );

  /** @param {Page} later */
  function follow(later) {
    const before = hint;
    hint = hintIn(later);
    if (!rule || JSON.stringify(hint) !== JSON.stringify(before)) {
      refresh();
    }
  }

  return { note, item, draw, refresh, follow };
}
