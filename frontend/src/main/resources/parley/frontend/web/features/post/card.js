/** Shows the preview of a post's first link. The hosts serve its picture, so the reader contacts no site. */

import { isUrl } from '../../base/text.js';
import { h } from '../../widgets/dom.js';
import { image } from '../../widgets/pictures.js';

/**
 * Creates the card. Its size does not depend on the picture, so nothing moves while that loads. There is no card for
 * an address that browsers refuse, such as http://web.1/.
 *
 * @param {Record<string, any>} preview a LinkPreview of parley.proto
 * @param {boolean} hidesPicture
 */
export function previewCard({ url, title, description, picture }, hidesPicture) {
  if (!isUrl(url)) {
    return undefined;
  }
  return h(
    'a',
    { class: 'link-preview', href: url, target: '_blank', rel: 'noopener noreferrer nofollow ugc' },
    picture && !hidesPicture && image(picture, { small: true, alt: '', loading: 'lazy' }),
    h(
      'span',
      { dir: 'auto' },
      h('small', { translate: 'no' }, h('bdi', {}, new URL(url).host.replace(/^www\.(?=.*\.)/, ''))),
      h('strong', {}, title),
      description && h('span', { dir: 'auto' }, description),
    ),
  );
}
