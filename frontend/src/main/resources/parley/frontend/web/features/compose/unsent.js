/** Shows the posts that the cluster does not have yet. */
import { follow } from '../../base/follow.js';
import { discard, isPending, unsent } from '../../drafts/outbox.js';
import { t } from '../../i18n/translate.js';
import { isCut } from '../../transport/hosts.js';
import { h } from '../../widgets/dom.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { contentOf } from '../post/content.js';
import { audienceMark } from '../post/labels.js';
import { rewrite } from './composer.js';

/**
 * Creates a list of the unsent posts that `belongs` accepts, newest first.
 *
 * @param {(entry: object) => boolean} belongs
 * @param {{above: (change: () => void) => void}} [feed] the list below it
 */
export function unsentList(belongs = () => true, feed) {
  const element = h('div', { class: 'outbox', 'data-outbox': true });
  const isListed = entry => !isPending(entry) && belongs(entry);
  const select = () => ({ entries: unsent().filter(isListed), isCut: isCut() });
  return follow(element, select, ({ entries }) => {
    const draw = () => element.replaceChildren(...entries.toReversed().map(unsentPost));
    feed ? feed.above(draw) : draw();
  });
}

function unsentPost(entry) {
  return h(
    'article',
    { class: 'post', 'data-state': entry.state, 'data-unsent': entry.key, 'data-reason': entry.reason, tabindex: '-1' },
    h('span', { class: 'face' }, avatar(entry.author)),
    h(
      'header',
      {},
      nameLink(entry.author),
      h(
        'span',
        { class: 'tag' },
        entry.state === 'refused' ? t('not posted') : isCut() ? t('waiting for connection') : t('sending'),
      ),
    ),
    audienceMark(entry),
    contentOf({ ...entry }),
    entry.state === 'refused' &&
      h(
        'p',
        { class: 'problem' },
        entry.problem,
        ' ',
        h('button', { class: 'link', onclick: () => rewrite(entry) }, t('Edit')),
        ' ',
        h('button', { class: 'link', onclick: () => discard(entry) }, t('Discard')),
      ),
  );
}
