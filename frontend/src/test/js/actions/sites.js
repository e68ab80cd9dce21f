/** Finds the writes and the forms in the page's sources. */
import { readdirSync, readFileSync } from 'node:fs';

export const PAGE = new URL('../../../main/resources/parley/frontend/web/', import.meta.url);

/** Each test file answers for one area. The first match counts, so the last area gets every new folder. */
const AREAS = {
  account: /^features\/(settings|factors|my-data|push)\/|^features\/profile\/settings/,
  entrance: /^features\/entrance\//,
  community: /^features\/(administration|cluster|notices|retention)\//,
  invitations: /^features\/invitation\//,
  groups: /^features\/group\/|^store\/groups/,
  members: /^features\/(member|standing)\//,
  sheets: /^features\/(sheet|poll|upcoming)\/|^store\/(sheet|series|ballot)/,
  people: /^features\/(profile|people|lists|tags|moderation)\/|^store\/people|^widgets\/relations/,
  posts: /^(?!transport\/|widgets\/(dialog|form|saving)\.js|api\.js)/,
};

/** A call with any method but 'GET', a call that passes a method on, or a form. */
const SITE =
  /(?<![.#\w]|function )(?:call\((?!\s*'GET')|(?:form|ask|askToChange|settingsForm)\()|[\w#]+\((?=[^()]{0,60}?'(?:POST|PUT|PATCH|DELETE)'\s*,)/g;

/** Returns the arguments of the call that begins at an offset. */
function argumentsAt(source, offset) {
  let end = source.indexOf('(', offset);
  for (let depth = 1; depth;) {
    depth += { '(': 1, ')': -1 }[source[++end]] ?? 0;
  }
  return source.slice(offset, end + 1);
}

/** Returns each site of an area with its place, such as `store/people.js:12:9`, and its code. @param {string} area */
export function sitesIn(area) {
  const areaOf = file => Object.keys(AREAS).find(name => AREAS[name].test(file));
  const files = readdirSync(PAGE, { recursive: true }).filter(file => file.endsWith('.js') && areaOf(file) === area);
  return files.flatMap(file => {
    const source = readFileSync(new URL(file, PAGE), 'utf8');
    return [...source.matchAll(SITE)]
      .map(({ index }) => ({
        place: `${file}:${source.slice(0, index).split('\n').length}:${index - source.lastIndexOf('\n', index)}`,
        code: argumentsAt(source, index).replace(/\s+/g, ' '),
      }))
      .filter(({ code }) => !/^call\(.*inBackground: true/.test(code));
  });
}

Error.stackTraceLimit = 30;

/** Returns the places in the page's sources through which an error's stack leads. @param {Error} error */
export const placesIn = ({ stack }) =>
  [...stack.matchAll(/\/frontend\/web\/(\S+?\.js:\d+:\d+)/g)].map(match => match[1]);
