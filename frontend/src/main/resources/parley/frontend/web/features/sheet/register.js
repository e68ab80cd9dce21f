/** Shows sign-up sheets inside posts, and lets the composer write them. Their code loads with the first one. */
import { onDemand } from '../../transport/modules.js';
import { lateElements } from '../../widgets/dom.js';
import { sheetSupport } from '../poll/editor.js';
import { addToPosts } from '../post/parts.js';

export const importSheet = onDemand(() => import('./view.js').then(module => module.styled.then(() => module)));
const sheets = lateElements(importSheet);

sheetSupport.load = importSheet;
addToPosts({
  body: post => post.poll?.sheet && sheets.create(module => module.sheetOf(post)),
  prepare: posts => posts.some(post => post.poll?.sheet) && sheets.load(),
});
