/** Shows the header picture and the fields of a profile. */
import { h } from '../../widgets/dom.js';
import { linked } from '../../widgets/links.js';
import { image } from '../../widgets/pictures.js';

/** @typedef {{name: string, value: string}} Field */
/** @typedef {{name: string, width: number, height: number}} Picture */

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
