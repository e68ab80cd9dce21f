/** Shows who can reply in a thread, and lets moderators close it. */
import { inTurn } from '../../base/async.js';
import { changed, follow, onChange } from '../../base/follow.js';
import { unsent } from '../../drafts/outbox.js';
import { t } from '../../i18n/translate.js';
import { postOf } from '../../store/posts.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, path } from '../../transport/call.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { ruleField } from '../moderation/dialogs.js';
import { loadRule, ruleSentence } from '../policy/rules.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */

/**
 * Creates the `note` that states the rule, and the menu `item` for moderators. The rule is loaded again only if the
 * thread's first post suggests a change, or if a reply was refused.
 *
 * @param {Element} view
 * @param {Entry} first the first post that the view has of the thread
 * @param {Entry} post
 * @param {import('../policy/rules.js').ReplyRule} [rule]
 */
export function threadRule(view, first, { index }, rule) {
  const note = h('p', { class: 'thread-rule' });

  /** Visitors have nothing else. */
  function hint() {
    const { replyPolicy, threadClosed, mentions } = postOf(first);
    return { policy: replyPolicy, closed: threadClosed, mentions };
  }

  const refresh = inTurn(async () => {
    rule = await loadRule(index);
    changed();
  });

  /** @param {object} body @param {string} result */
  async function moderate(body, result) {
    await call('PUT', path`/v1/posts/${index}/closure`, { body, limited: true });
    await refresh();
    say(result);
  }

  const close = () =>
    ask(
      t('Close this thread?'),
      [h('p', {}, t('Nobody can reply or edit in it until a moderator reopens it. Its posts stay.')), ruleField()],
      t('Close thread'),
      values => moderate({ rule: Number(values.rule ?? 0) }, t('Thread closed')),
    );

  const item = () =>
    Boolean(rule?.mayModerate) && {
      rank: 4,
      action: 'close-thread',
      icon: 'lock',
      label: rule?.closed ? t('Reopen thread') : t('Close thread'),
      run: rule?.closed ? () => moderate({ reopen: true }, t('Thread reopened')) : close,
    };

  follow(
    view,
    () => [rule, hint()],
    () => {
      note.textContent = ruleSentence(rule ?? hint());
      view.toggleAttribute('data-no-replies', Boolean(rule && !rule.mayReply));
    },
  );
  onChange(view, () => [hint(), unsent().filter(entry => entry.state === 'refused').length], refresh);
  keepFresh(view, () => rule ?? refresh());
  return { note, item };
}
