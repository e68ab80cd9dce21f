/**
 * Writes the page's emoji data for each catalogue's language, and the data's licences. Run it in `frontend/`:
 * `node src/test/js/emoji/generate.js`. `features/emoji/search.js` describes the format.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';

const PACKAGES = ['emojibase-data@17.0.0', 'cldr-annotations-full@49.0.0', 'cldr-annotations-derived-full@49.0.0'];
const CREDIT = 'From Emojibase (© Miles Johnson, MIT License) and Unicode CLDR (© Unicode, Inc., Unicode License V3)';
const PAGE = 'src/main/resources/parley/frontend/web/';

/** Windows 10 draws no later version of Unicode Emoji. */
const VERSION_MAX = 12;

/** Emojibase's groups, in the order of the picker. Group 2 has only components, such as skin tones. */
const GROUPS = [0, 1, 3, 4, 6, 5, 7, 8, 9];

const folder = mkdtempSync(`${tmpdir()}/emoji-`);
process.on('exit', () => rmSync(folder, { recursive: true }));
execFileSync('npm', ['install', '--prefix', folder, '--ignore-scripts', ...PACKAGES], { stdio: 'inherit' });
const read = file => readFileSync(`${folder}/node_modules/${file}`, 'utf8');

const shortcodes = JSON.parse(read('emojibase-data/en/shortcodes/github.json'));
const drawable = JSON.parse(read('emojibase-data/en/data.json'))
  .filter(({ version }) => version <= VERSION_MAX)
  .sort((a, b) => a.order - b.order);

/** Emojibase appends a variation selector even where Unicode has none. */
const qualified = emoji => emoji.replace(/(?<=\p{Emoji_Presentation})\uFE0F/u, '');

/** The page puts a tone after the first code point. That is wrong for pairs of people. */
const hasTones = ({ emoji, skins = [] }) =>
  skins.some(skin => skin.version <= VERSION_MAX && skin.emoji === emoji.replace(/^(.)\uFE0F?/u, '$1\u{1F3FB}'));

for (const file of readdirSync(`${PAGE}i18n`).filter(name => name.endsWith('.json'))) {
  const annotations = (name, kind) =>
    JSON.parse(read(`${name}/${kind}/${file.replace('.json', '')}/annotations.json`))[kind].annotations;
  const words = {
    ...annotations('cldr-annotations-derived-full', 'annotationsDerived'),
    ...annotations('cldr-annotations-full', 'annotations'),
  };
  const row = entry => {
    const { tts, default: keywords } = words[entry.emoji.replaceAll('\uFE0F', '')];
    const [name] = tts;
    const others = keywords.filter(word => !name.split(/[\s:,]+/).includes(word));
    const codes = [shortcodes[entry.hexcode] ?? []].flat();
    return [qualified(entry.emoji), name, codes.join(' '), others.join(' '), ...(hasTones(entry) ? [1] : [])];
  };
  const categories = GROUPS.map(group => drawable.filter(entry => entry.group === group).map(row));
  writeFileSync(`${PAGE}features/emoji/data/${file}`, `${JSON.stringify({ credit: CREDIT, categories })}\n`);
}

// The first part of CLDR's file is about its specification.
const unicode = read('cldr-annotations-full/LICENSE').replace(/Unicode Technical Standard.*released under /s, '');
writeFileSync(
  'src/main/resources/META-INF/LICENSE-emoji.txt',
  [`parley/frontend/web/features/emoji/data\n${CREDIT}\n`, read('emojibase-data/LICENSE'), unicode].join('\n'),
);
