/** Words the notification that a report was closed. */
import { rich, t } from '../../i18n/translate.js';
import { nameLabel } from '../../widgets/person.js';

/** @type {Record<string, string>} */
const RESULTS = {
  ACTION_TAKEN: t('The administrators took action.'),
  NO_ACTION: t('The administrators took no action.'),
};

/** @param {{about?: string, reportResult?: string}} notification */
export const reportClosedText = ({ about, reportResult = '' }) => [
  ...(about
    ? rich('Your report about {name} was reviewed.', { name: nameLabel(about) })
    : [t('Your report was reviewed.')]),
  ' ',
  RESULTS[reportResult] ?? '',
];
