/** Marks a post whose replies are limited, and lets its author change who can reply and quote. */
import { t } from '../../i18n/translate.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { addToPosts } from '../post/parts.js';
import { offerFor, offerTitle, policySummary } from './rules.js';

const importDialog = onDemand(() => import('./dialog.js'));

addToPosts({
  label({ threadClosed, replyPolicy }) {
    const text = threadClosed ? t('Thread closed') : policySummary({ replyPolicy });
    return Boolean(text) && { look: 'policy-mark', icon: 'block', text };
  },
  menu(post) {
    const label = post.author === me() && offerTitle(offerFor(post));
    const run = async () => (await importDialog()).changePolicies(post.index);
    return label ? [{ rank: 5, action: 'change-policy', icon: 'people', label, run }] : [];
  },
});
