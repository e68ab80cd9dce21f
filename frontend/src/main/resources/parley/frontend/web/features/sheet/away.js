/** Lets a member say that she or one of her people is away for dates of a series, and take that back. */
import { list, t } from '../../i18n/translate.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { polls } from '../../store/posts.js';
import { getSeries, listSeries, setAbsence } from '../../store/series.js';
import { answerNames, choicesOf, hasId, isSamePerson, knownNames } from '../../store/sheet.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon, say } from '../../widgets/dom.js';
import { choice, field, wrong } from '../../widgets/form.js';
import { showingLoaded } from '../../widgets/loaded.js';
import { personName } from './buttons.js';
import { dayIn, daysText } from './event.js';
import { nameField } from './names.js';

/** @typedef {import('../../store/sheet.js').Person} Person */
/** @typedef {import('../../store/series.js').Series} Series */

/** @template T @param {string} legend @param {T[]} values @param {(value: T) => unknown} label @param {(value: T) => boolean} isChecked */
function checkboxes(legend, values, label, isChecked) {
  const boxes = values.map(value => choice({ type: 'checkbox', checked: isChecked(value) }, label(value)));
  const element = h('fieldset', { class: 'stacked' }, h('legend', {}, legend), boxes);
  return { element, read: () => values.filter((_, i) => boxes[i].firstChild.checked) };
}

/** @param {Person} person @param {Person[]} people */
const isAmong = (person, people) => people.some(other => isSamePerson(other, person));

/** Offers the reader, her people, and a new name. @param {Person[]} checked */
async function peopleFields(checked) {
  await answerNames.load([me()]);
  const known = [...knownNames(), {}];
  const people = [...known, ...checked.filter(person => !isAmong(person, known))];
  const label = (/** @type {Person} */ person) => h('bdi', {}, personName(person));
  const boxes = checkboxes(t('Who is away?'), people, label, person => isAmong(person, checked));
  const other = nameField(t('Another person'));
  const read = () => [...boxes.read(), ...(other.read() ? [{ name: other.read() }] : [])];
  return { elements: [boxes.element, other.element], read };
}

/** Asks who is away only if the series takes several people. @param {string} id @param {string} day @param {Person[]} away */
async function toggle(id, day, away) {
  const days = { firstDay: day, lastDay: day };
  if (!(await getSeries(id)).severalPeople) {
    return setAbsence(id, {}, days, !away.length);
  }
  const people = await peopleFields(away);
  async function send() {
    const chosen = people.read();
    for (const person of [...away, ...chosen].filter(it => isAmong(it, away) !== isAmong(it, chosen))) {
      await setAbsence(id, person, days, isAmong(person, chosen));
    }
  }
  return ask(daysText(days), people.elements, t('Save'), send, 'primary');
}

/** Creates the button for one date, which also shows who is away. @param {string} id of the series @param {string} day @param {Person[]} away */
export function awayButton(id, day, away = []) {
  const names = list(away.map(personName)).join('');
  const label = away.some(hasId) ? t('Away: {names}', { names }) : t('I’m away');
  const look = { type: 'button', class: 'away', 'aria-pressed': String(away.length > 0) };
  return actionButton('toggle-away', [away.length > 0 && icon('check'), label], () => toggle(id, day, away), look);
}

/** Creates that button for a posted date on which somebody is away. Others simply answer. @param {Record<string, any>} sheet */
export const postedAway = ({ series, event, ownAway, cancelled, isFinal }) =>
  series &&
  event &&
  ownAway?.length > 0 &&
  !(cancelled || isFinal) &&
  awayButton(series.id, dayIn(event.startTime, event.timeZone), ownAway);

/** @param {Series} series */
const seriesName = ({ title, group }) => [title, titleOf(groupNamed(group))].filter(Boolean).join(' · ');

/** @param {Series} series @param {{lastDay: string}} days */
const isOver = ({ timeZone }, { lastDay }) => lastDay < dayIn(Date.now(), timeZone);

/** @param {Series[]} all */
function absenceList(all) {
  const rows = all.flatMap(series =>
    (series.absences ?? [])
      .filter(days => !isOver(series, days))
      .map(({ person = {}, ...days }) => {
        const facts = [personName(person), seriesName(series)].join(' · ');
        const title = t('Remove {name}', { name: `${daysText(days)} · ${facts}` });
        const look = { type: 'button', class: 'quiet', title, 'aria-label': title };
        const remove = () => setAbsence(series.id, person, days, false);
        const words = h('span', {}, daysText(days), h('small', {}, h('bdi', {}, facts)));
        return h('li', {}, words, actionButton('remove-absence', icon('remove'), remove, look));
      }),
  );
  return rows.length > 0 && [h('h3', {}, t('Your absences')), h('ul', { class: 'answer-names' }, rows)];
}

/** Returns those of some days for which a person has promised something. @param {Series} series @param {Person} person @param {import('../../store/series.js').Days} days */
const answeredDays = ({ dates = [], timeZone }, person, { firstDay, lastDay }) =>
  dates
    .filter(({ index, skipped }) => {
      const poll = polls.get(index ?? '');
      const own = poll?.sheet.ownPeople?.find((/** @type {Person} */ it) => isSamePerson(it, person));
      return own && !skipped && choicesOf(own).some(position => !poll?.options[position].declines);
    })
    .map(({ event }) => dayIn(event.startTime, timeZone))
    .filter(day => firstDay <= day && day <= lastDay);

/** Lets the reader add an absence from one day to another, and remove some. */
export async function editAbsences() {
  const [all, absences] = await Promise.all([
    listSeries(),
    showingLoaded(h('div', { class: 'absences' }), listSeries, absenceList),
  ]);
  const running = all.filter(series => !isOver(series, series));
  const label = (/** @type {Series} */ it) => h('bdi', {}, seriesName(it));
  const series = checkboxes(t('Which series?'), running, label, () => true);
  const people = running.some(it => it.severalPeople) ? await peopleFields([{}]) : undefined;
  const today = dayIn(Date.now());
  const dayField = (/** @type {string} */ name) => h('input', { type: 'date', name, min: today });

  /** @param {import('../../store/series.js').Days} values */
  async function send({ firstDay, lastDay }) {
    const days = { firstDay, lastDay: lastDay || firstDay };
    if (!firstDay || days.lastDay < firstDay || days.lastDay < today) {
      throw wrong(firstDay ? 'lastDay' : 'firstDay', t('Choose a first and a last day, from today on.'));
    }
    const chosen = people?.read() ?? [{}];
    const pairs = series
      .read()
      .flatMap(({ id, severalPeople }) =>
        chosen.filter(it => severalPeople || isSamePerson(it, {})).map(person => ({ id, person })),
      );
    if (!pairs.length) {
      throw new Error(t('Choose a series, and a person who can take part in it.'));
    }
    const answered = [];
    for (const { id, person } of pairs) {
      answered.push(...answeredDays(await setAbsence(id, person, days, true), person, days));
    }
    const dates = list([...new Set(answered.sort())].map(day => daysText({ firstDay: day, lastDay: day }))).join('');
    say(
      dates
        ? t('Absence saved. You have already answered for {dates}. Change that there.', { dates })
        : t('Absence saved'),
    );
  }

  const mixed = people && running.some(it => !it.severalPeople);
  const fields = [
    h(
      'div',
      { class: 'fields' },
      field(t('First day'), dayField('firstDay')),
      field(t('Last day'), dayField('lastDay')),
    ),
    ...(people?.elements ?? []),
    series.element,
    mixed && h('p', { class: 'muted' }, t('Other people count only in series where you can answer for several.')),
    h('p', { class: 'muted' }, t('You get no reminders for these dates. Answers that you have already given stay.')),
    absences,
  ];
  return ask(t('I’m away'), fields, t('Save'), send, 'primary');
}
