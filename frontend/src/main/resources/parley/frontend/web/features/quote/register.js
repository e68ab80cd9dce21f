/** Shows quotes inside posts, and lets an author detach her post from one. */
import { t } from '../../i18n/translate.js';
import { postAt } from '../../store/posts.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { lateElements } from '../../widgets/dom.js';
import { addToPosts } from '../post/parts.js';

const importEmbed = onDemand(() => import('./embed.js'));
const importActions = onDemand(() => import('./actions.js'));
const embed = lateElements(importEmbed);

/** @param {Record<string, any>} post */
const hasQuote = post => Number(post.quoteOf) > 0 || Boolean(post.quote);

addToPosts({
  body: (post, context) => hasQuote(post) && embed.create(module => module.quoteBox(post, context)),
  prepare: posts => posts.some(hasQuote) && embed.load(),
  menu: ({ author, quoteOf }) => [
    Number(quoteOf) > 0 &&
      author !== me() &&
      postAt(quoteOf)?.author === me() && {
        rank: 1,
        action: 'detach',
        icon: 'close',
        label: t('Detach my post'),
        run: async post => (await importActions()).detach(post),
      },
  ],
});
