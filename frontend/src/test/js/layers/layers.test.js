import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { problemsIn } from './layers.js';

const PAGE = new URL('../../../main/resources/parley/frontend/web/', import.meta.url);
const files = readdirSync(PAGE, { recursive: true }).filter(name => name.endsWith('.js'));
const sources = Object.fromEntries(files.map(name => [name, readFileSync(new URL(name, PAGE), 'utf8')]));

test('the page has no circle and no upward import', () => {
  assert.deepEqual(problemsIn(sources), []);
});

test('modules exchange at most 15 named events, and each is declared', () => {
  const declared = [...sources['base/events.js'].matchAll(/@property \{.*\} (\w+)/g)].map(match => match[1]);
  assert.ok(declared.length <= 15, `${declared.length} events. State belongs in the store.`);
  for (const file of files.filter(name => name !== 'worker.js')) {
    for (const [, name] of sources[file].matchAll(/\btell\('(\w+)'/g)) {
      assert.ok(declared.includes(name), `${file} tells "${name}", which base/events.js lacks`);
    }
  }
});

for (const [fault, broken, message] of [
  ['an upward import', { 'store/a.js': "import '../widgets/b.js';" }, /higher layer/],
  ['a lazy upward import', { 'widgets/a.js': "const load = () => import('../features/x/b.js');" }, /higher layer/],
  [
    'a circle with a lazy import',
    {
      'features/x/a.js': "import { b } from '../y/b.js';",
      'features/y/b.js': "export { c } from '../z/c.js';",
      'features/z/c.js': "const load = () => import('../x/other.js');",
    },
    /features\/x → features\/y → features\/z → features\/x/,
  ],
  ['a new script at the root', { 'net.js': '' }, /in no layer/],
  ['a request past the transport', { 'features/x/a.js': "fetch('/v1/posts');" }, /Use transport/],
]) {
  test(`the check refuses ${fault}`, () => assert.match(problemsIn(broken).join(), message));
}
