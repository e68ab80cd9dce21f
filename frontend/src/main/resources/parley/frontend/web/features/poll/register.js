/** Shows polls inside posts. */
import { addToPosts } from '../post/parts.js';
import { pollOf } from './view.js';

addToPosts({ body: post => post.poll && !post.poll.sheet && pollOf({ poll: post.poll, ...post }) });
