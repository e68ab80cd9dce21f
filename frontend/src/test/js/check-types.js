/**
 * Runs `tsc --checkJs` on each module of the page that unchecked-modules.txt does not list. That list only shrinks.
 * It calls the compiler as a library, because the command also reports on every unchecked module that is imported.
 */
import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';

const PAGE = 'src/main/resources/parley/frontend/web/';
const read = (/** @type {string} */ file) => readFileSync(file, 'utf8');

const unchecked = read('src/test/js/unchecked-modules.txt').trim().split('\n');
const all = readdirSync(PAGE, { recursive: true }).filter(name => name.endsWith('.js'));
const checked = all.filter(name => !unchecked.includes(name));

const problems = [
  ...unchecked
    .filter(name => !all.includes(name))
    .map(name => `${name} is gone. Remove it from unchecked-modules.txt.`),
  ...checked.filter(name => !name.includes('/')).map(name => `${name} is new. Move it into a folder for its feature.`),
  ...checked
    .filter(name => /@ts-nocheck|biome-ignore-(all|start)/.test(read(PAGE + name)))
    .map(name => `${name} turns a check off. Suppress single findings instead, each with its reason.`),
];

const { options, errors } = ts.convertCompilerOptionsFromJson(JSON.parse(read('tsconfig.json')).compilerOptions, '.');
const files = checked.map(name => PAGE + name);
const host = ts.createCompilerHost(options);
const program = ts.createProgram(files, options, host);
const findings = files.flatMap(file => ts.getPreEmitDiagnostics(program, program.getSourceFile(file)));
problems.push(...[...errors, ...findings].map(finding => ts.formatDiagnostic(finding, host).trim()));

console.log([...problems, `Checked the types of ${files.length} modules.`].join('\n'));
process.exitCode = problems.length ? 1 : 0;
