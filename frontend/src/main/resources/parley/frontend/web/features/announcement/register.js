/** Gives announcements their read receipts. */
import { addToPosts } from '../post/parts.js';
import { receiptRow } from './receipts.js';

addToPosts({ footer: receiptRow });
