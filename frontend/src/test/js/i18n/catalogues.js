/** Reads, writes and checks the catalogues. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { english, parse } from '../../../main/resources/parley/frontend/web/i18n/message.js';

/** @typedef {Record<string, string>} Catalogue */

const FOLDER = new URL('../../../main/resources/parley/frontend/web/i18n/', import.meta.url);

export const LANGUAGES = readdirSync(FOLDER).flatMap(name => name.match(/^(.+)\.json$/)?.[1] ?? []);

/** The languages that `Language.java` offers. Only their catalogues must be complete. */
const SHIPPED = Array.from(
  readFileSync(new URL('../../../main/java/parley/frontend/i18n/Language.java', import.meta.url), 'utf8').matchAll(
    /\("([\w-]+)", "(?:ltr|rtl)"\)/g,
  ),
  match => match[1],
);

/** @param {string} language @returns {Catalogue} */
export const read = language => JSON.parse(readFileSync(new URL(`${language}.json`, FOLDER), 'utf8'));

/** Sorts the keys, so that changes merge. @param {string} language @param {Catalogue} catalogue */
export const write = (language, catalogue) =>
  writeFileSync(
    new URL(`${language}.json`, FOLDER),
    `${JSON.stringify(catalogue, Object.keys(catalogue).sort(), 2)}\n`,
  );

/** @param {{key: string}[]} uses @returns {Catalogue} */
export const englishCatalogue = uses => Object.fromEntries(uses.map(({ key }) => [key, english(key)]));

/** Returns the placeholders, tags and plurals among some parts, at any depth. */
const nodes = parts =>
  parts
    .filter(part => part.name)
    .flatMap(part => [part, ...nodes(part.children ?? Object.values(part.branches ?? {}).flat())]);

/** Names the placeholders and tags that readers see if each plural takes this branch. */
function signature(parts, selector) {
  const names = parts.flatMap(({ name, branches, children }) => {
    if (branches) {
      const inner = signature(branches[selector] ?? branches.other, selector);
      // A form such as Arabic's dual spells the number out.
      return [`{${name}, plural}`, ...inner.filter(one => one !== '{#}' || !/^(zero|one|two|=\d+)$/.test(selector))];
    }
    return children ? [`<${name}>`, ...signature(children, selector)] : name ? `{${name}}` : [];
  });
  return [...new Set(names)].sort();
}

/** Returns what is wrong with a use of a text. @param {import('./sources.js').Use & {place: string}} use */
export function useProblems({ key, values, place }) {
  if (key === undefined) {
    return [`${place}: the key must be one string literal`];
  }
  return nodes(parse(english(key))).flatMap(({ name, branches, children }) => {
    if (place.includes('.java:') && (branches || (children && name !== 'b'))) {
      return `${place}: Java texts have no plurals, and only the tag <b>`;
    }
    return values && name !== '#' && !values.includes(name) ? `${place}: pass a value for "${name}"` : [];
  });
}

/** @type {Map<string, {allowed: string[], required: Set<string>}>} */
const formsByLanguage = new Map();

/** Returns the plural forms that a language has, and those that a text must have. @param {string} language */
function pluralForms(language) {
  if (!formsByLanguage.has(language)) {
    const rules = new Intl.PluralRules(language.replaceAll('_', '-'));
    // The "many" of French and Spanish is for whole millions, where "other" will do.
    const required = new Set(Array.from({ length: 1_000 }, (_, number) => rules.select(number)));
    formsByLanguage.set(language, { allowed: rules.resolvedOptions().pluralCategories, required });
  }
  return formsByLanguage.get(language);
}

/** Returns what is wrong with a translation. @param {string} language @param {string} source @param {string} message */
export function messageProblems(language, source, message) {
  let parts;
  try {
    parts = parse(message);
  } catch (error) {
    return [error.message];
  }
  const problems = /'[{}#<']/.test(message) ? ["write ’, because ICU takes this ' for an escape"] : [];
  const original = parse(source);
  const { allowed, required } = pluralForms(language);
  const selectors = new Set(['other']);
  for (const { name, branches } of nodes(parts).filter(node => node.branches)) {
    const english = nodes(original).find(node => node.branches && node.name === name)?.branches ?? {};
    const exact = Object.keys(english).filter(one => one.startsWith('='));
    problems.push(...[...required, ...exact].filter(one => !branches[one]).map(one => `add the plural form "${one}"`));
    for (const selector of Object.keys(branches)) {
      selectors.add(selector);
      if (!allowed.includes(selector) && !selector.startsWith('=')) {
        problems.push(`remove the plural form "${selector}"`);
      }
    }
  }
  for (const selector of selectors) {
    const [expected, actual] = [original, parts].map(each => signature(each, selector).join(' '));
    if (expected !== actual) {
      problems.push(`expected [${expected}], found [${actual}]`);
    }
  }
  return [...new Set(problems)];
}

/** Compares a catalogue with the English one. @param {string} language @param {Catalogue} sources */
export function catalogueProblems(language, sources, catalogue = read(language)) {
  const keys = SHIPPED.includes(language)
    ? Object.keys({ ...sources, ...catalogue })
    : Object.keys(catalogue).filter(key => catalogue[key] && sources[key]);
  return keys.flatMap(key => {
    const problems = !sources[key]
      ? ['obsolete']
      : catalogue[key]
        ? messageProblems(language, sources[key], catalogue[key])
        : ['missing'];
    return problems.map(problem => `${problem}: ${key}`);
  });
}
