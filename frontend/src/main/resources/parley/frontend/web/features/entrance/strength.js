/** Refuses new passwords that are among the first guesses. It has no rules about capitals, digits or symbols. */
import { bytes } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';

const PASSWORD_BYTES_MIN = 8;
const PASSWORD_BYTES_MAX = 72;
const PARTS_MIN = 6;
/** Shorter numbers are usually dates or phone numbers. */
const DIGITS_MIN = 13;
const PATTERN_LENGTH_MIN = 3;

/** Words that people often choose, in the page's languages, without accents. */
const WORDS = `password passwort kennwort motdepasse contrasena sifre parola كلمةالمرور كلمةالسر pass parley
  admin administrator login letmein changeme secret secreto geheim test master trustno whatever computer internet
  welcome willkommen bienvenue bienvenido hosgeldin hello hallo bonjour hola merhaba مرحبا bismillah بسمالله
  iloveyou ichliebedich jetaime tequiero teamo seniseviyorum love schatz doudou princess princesa sunshine
  sonnenschein soleil football fussball futbol baseball basketball barcelona realmadrid liverpool marseille galatasaray
  fenerbahce besiktas istanbul superman batman starwars pokemon minecraft dragon monkey chocolate chocolat
  school schule ecole escuela okul teacher lehrer summer sommer winter`.split(/\s+/);

const SEQUENCES = `abcdefghijklmnopqrstuvwxyz 01234567890 qwertyuiop qwertzuiop azertyuiop asdfghjkl qsdfghjklm zxcvbnm
  yxcvbnm 1q2w3e4r5t6y 1qaz2wsx3edc qazwsxedc a1b2c3d4e5 !@#$%^&*() ضصثقفغعهخح`
  .split(/\s+/)
  .flatMap(keys => [keys, [...keys].reverse().join('')]);

/** @type {Record<string, string>} */
const LOOKALIKES = { '@': 'a', 4: 'a', 3: 'e', 1: 'i', '!': 'i', ı: 'i', 0: 'o', $: 's', 5: 's', 7: 't' };

/** @param {string} text */
const fold = text => text.normalize('NFKD').toLowerCase().replaceAll('ß', 'ss').replace(/\p{M}/gu, '');

/** @param {string} text */
const asLetters = text => text.replace(/./g, sign => LOOKALIKES[sign] ?? sign);

/**
 * Counts a common word, a name, a year, a sequence or a repetition as one part, like any other single character.
 * "P@ssword2026!" has three parts.
 *
 * @param {string} password
 * @param {(string | undefined)[]} names of the user and the community
 */
export function isWeak(password, names) {
  const text = fold(password);
  const own = names.flatMap(name => fold(name ?? '').split(/[\s._-]+/));
  const words = new Set([...WORDS, ...own].map(asLetters));

  /** @param {number} start @param {number} end */
  function isPattern(start, end) {
    const part = text.slice(start, end);
    return (
      part.length >= PATTERN_LENGTH_MIN &&
      (words.has(asLetters(part)) ||
        /^(19|20)\d\d$/.test(part) ||
        SEQUENCES.some(keys => keys.includes(part)) ||
        text.indexOf(part) < start)
    );
  }

  let parts = 0;
  for (let start = 0; start < text.length; parts++) {
    let end = text.length;
    while (end > start + 1 && !isPattern(start, end)) {
      end--;
    }
    start = end;
  }
  return parts < PARTS_MIN || (text.length < DIGITS_MIN && /^[\p{Nd}./-]+$/u.test(text));
}

/**
 * Refuses a password that the cluster would refuse, or that is easy to guess for those who know the user's `names`.
 *
 * @param {string} field
 * @param {string} typed
 * @param {(string | undefined)[]} names
 */
export function checkNewPassword(field, typed, names = [me()]) {
  const password = typed.normalize(); // as hosts count it
  if (bytes(password) < PASSWORD_BYTES_MIN) {
    throw wrong(
      field,
      t('{count, plural, one {Too short: use at least # character.} other {Too short: use at least # characters.}}', {
        count: PASSWORD_BYTES_MIN,
      }),
    );
  } else if (Math.min(bytes(password), bytes(typed.normalize('NFKC'))) > PASSWORD_BYTES_MAX) {
    throw wrong(
      field,
      t('{count, plural, one {Too long: use at most # character.} other {Too long: use at most # characters.}}', {
        count: PASSWORD_BYTES_MAX,
      }),
    );
  } else if (isWeak(password, [...names, community.name])) {
    throw wrong(field, t('This password is too easy to guess. Try three or four unrelated words.'));
  }
}

/** @param {string} label @param {string} name */
export const newPasswordField = (label, name) =>
  field(
    label,
    h('input', { name, type: 'password', autocomplete: 'new-password', required: true }),
    t('{count, plural, one {At least # character.} other {At least # characters.}}', { count: PASSWORD_BYTES_MIN }),
  );
