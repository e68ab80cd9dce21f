/** What the page needs around every view with posts or people. A stranger in a closed community needs none of it. */
import '../outbox.js'; // sends what an earlier visit left unsent
import '../compose/tray.js'; // shows what waits for its files
import '../notification/push.js'; // keeps the subscription in line with the session
import { drawReceipts } from '../announcement/receipts.js';
import { drawEdits } from '../edits.js';
import { drawPeople } from '../people.js';
import { drawReactions } from '../reactions.js';

export { write } from '../composer.js';
export { drawGroups } from '../group/labels.js';
export { avatar } from '../people.js';
export { landingAddress, welcome } from './welcome.js';

/** Updates a view that was not in the page while follows, likes or posts changed. @param {Element} view */
export function refresh(view) {
  drawPeople(view);
  drawReactions(view);
  drawEdits(view);
  drawReceipts(view);
}
