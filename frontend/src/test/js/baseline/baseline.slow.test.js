import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { inScript, inStyles } from './features.js';

const PAGE = fileURLToPath(new URL('../../../main/resources/parley/frontend/web/', import.meta.url));

/** Properties that only refine a view, which works without them. */
const TOLERATED = /^(cursor|forced-color-adjust|overflow-anchor|resize|scrollbar-width)(:|$)/;

const SAMPLE = `URL.canParse('a'); Object.groupBy([], String); requestIdleCallback(String); /a/v;
  export const open = list => [list.togglePopover(), list.showPopover?.(), list.toSorted()];`;

const names = ending => readdirSync(PAGE, { recursive: true }).filter(name => name.endsWith(ending));
const options = { allowJs: true, target: ts.ScriptTarget.ESNext, types: [] };
const host = ts.createCompilerHost(options);
host.readFile = path => (path === 'sample.js' ? SAMPLE : ts.sys.readFile(path));
const program = ts.createProgram(['sample.js', ...names('.js').map(name => PAGE + name)], options, host);
const features = findings => findings.map(({ feature }) => feature);

test('the page uses only features of the oldest supported browsers', () => {
  const problems = [
    ...names('.js').map(name => [name, inScript(program, program.getSourceFile(PAGE + name))]),
    ...names('.css').map(name => [name, inStyles(readFileSync(PAGE + name, 'utf8'))]),
  ].flatMap(([name, findings]) =>
    findings
      .filter(({ feature }) => !TOLERATED.test(feature))
      .map(({ feature, line, browsers }) => `${name}:${line}: ${feature} is missing in the oldest ${browsers}`),
  );
  assert.ok(!problems.length, `${problems.join('\n')}\nUse an older feature, "?.()" or @supports, or see TOLERATED.`);
});

test('the check finds newer features in scripts, also without types', () => {
  const found = features(inScript(program, program.getSourceFile('sample.js')));
  assert.deepEqual(found, ['canParse', 'groupBy', 'requestIdleCallback', 'the flag v', 'togglePopover']);
});

test('the check finds newer features in styles', () => {
  const styles = `a:popover-open { --ink: light-dark(red, blue); anchor-name: --a; & b { color: red } }
    @starting-style {} @supports (anchor-name: --a) { a:has(b) { anchor-name: --a } }`;
  const expected = [':popover-open', 'light-dark()', 'anchor-name', 'nesting', '@starting-style'];
  assert.deepEqual(features(inStyles(styles)), expected);
});

test('the notice for older browsers has no syntax after ES2015', () => {
  const source = readFileSync(`${PAGE}shell/support.js`, 'utf8');
  const compiled = target => ts.transpile(source, { target });
  assert.equal(compiled(ts.ScriptTarget.ES2015), compiled(ts.ScriptTarget.ESNext));
});
