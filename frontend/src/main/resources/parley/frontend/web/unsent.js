/** Shows the posts that the cluster does not have yet. */
import { rewrite } from './composer.js';
import { h } from './dom.js';
import { t } from './i18n/translate.js';
import { isCut } from './net.js';
import { discard, isPending, unsent } from './outbox.js';
import { avatar, nameLink } from './people.js';
import { audienceMark } from './post/labels.js';
import { contentOf } from './post/post.js';

/**
 * Creates a list of the unsent posts that `belongs` accepts, newest first. Its `draw` updates it.
 *
 * @param {(entry: object) => boolean} belongs
 */
export function unsentList(belongs = () => true) {
  const element = h('div', { class: 'outbox', 'data-outbox': true });
  const isListed = entry => !isPending(entry) && belongs(entry);
  element.draw = () => element.replaceChildren(...unsent().filter(isListed).toReversed().map(unsentPost));
  element.draw();
  return element;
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
    contentOf(entry),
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
