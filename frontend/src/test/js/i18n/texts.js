/** The command for translators, `npm run -s texts`. */
import { readFileSync } from 'node:fs';
import { catalogueProblems, englishCatalogue, LANGUAGES, read, useProblems, write } from './catalogues.js';
import { findUses } from './sources.js';

const USAGE = `Usage: npm run -s texts COMMAND, where LANGUAGE is one of ${LANGUAGES.join(', ')}
  extract            rewrites en.json from the sources, and removes obsolete keys from all catalogues
  missing LANGUAGE   lists each key without a translation, and after a tab its places in the sources
  add LANGUAGE       merges a JSON object of keys and translations from standard input, then checks
  check LANGUAGE     lists missing and obsolete keys, and wrong placeholders, tags and plural forms`;

/** @param {string[]} problems */
function report(problems) {
  if (problems.length) {
    console.error(problems.join('\n'));
    process.exitCode = 1;
  }
}

const [command, language] = process.argv.slice(2);
const all = findUses();
report(all.flatMap(useProblems));
const uses = all.filter(use => use.key);
const sources = englishCatalogue(uses);

if (command === 'extract') {
  write('en', sources);
  for (const each of LANGUAGES) {
    const kept = Object.entries(read(each)).filter(([key, message]) => sources[key] && message);
    write(each, Object.fromEntries(kept));
    console.log(`${each}: ${kept.length} of ${Object.keys(sources).length} texts`);
  }
} else if (!LANGUAGES.includes(language) || !['missing', 'add', 'check'].includes(command)) {
  report([USAGE]);
} else if (command === 'missing') {
  const catalogue = read(language);
  for (const key of Object.keys(sources).filter(key => !catalogue[key])) {
    const places = uses.filter(use => use.key === key).map(use => use.place);
    console.log(`${JSON.stringify(key)}\t${places.join(' ')}`);
  }
} else {
  if (command === 'add') {
    write(language, { ...read(language), ...JSON.parse(readFileSync(0, 'utf8')) });
  }
  report(catalogueProblems(language, sources));
}
