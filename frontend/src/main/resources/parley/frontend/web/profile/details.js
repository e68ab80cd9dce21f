/** Shows the header picture and the fields of a profile. */
import { h } from '../dom.js';
import { linked } from '../links.js';
import { image } from '../pictures.js';

/** @typedef {{name: string, value: string}} Field */
/** @typedef {{name: string, width: number, height: number}} Picture */
/**
 * The fields of parley.proto's `User` that a profile reads.
 *
 * @typedef {object} User
 * @property {string} id
 * @property {string} name
 * @property {string} [displayName]
 * @property {string} [about]
 * @property {Picture} [picture]
 * @property {Picture} [header]
 * @property {Field[]} [fields]
 * @property {string} [standing]
 * @property {string} [createTime]
 * @property {string} [muteEndTime]
 * @property {number} [postCount]
 * @property {number} [followeeCount]
 * @property {number} [followerCount]
 * @property {number} [followRequestCount]
 * @property {boolean} [locked]
 * @property {boolean} [hasPassword]
 * @property {boolean} [singleSignOn]
 * @property {boolean} [followsViewer]
 * @property {boolean} [mutedByViewer]
 * @property {boolean} [blockedByViewer]
 */

/** @param {{header?: Picture}} user */
export const headerPicture = ({ header }) =>
  header && image(header, { small: false, class: 'profile-header', alt: '' });

/** @param {{fields?: Field[]}} user */
export const fieldList = ({ fields = [] }) =>
  fields.length > 0 &&
  h(
    'dl',
    { class: 'profile-fields' },
    fields.flatMap(({ name, value }) => [h('dt', {}, h('bdi', {}, name)), h('dd', {}, h('bdi', {}, linked(value)))]),
  );
