/** Finds the texts in the page's scripts, in index.html and in the frontend's Java classes. */
import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';

const MAIN = new URL('../../../main/', import.meta.url);

/** As in StaticFiles.java, which translates these texts. */
const HTML_TEXT = /(?: data-text(?:="([^"]*)")?(?: [^>]*)?>|<noscript>| aria-label="|"description" content=")([^<"]+)/g;
const JAVA_STRING = /"(?:\\.|[^"\\])*"/g;
const JAVA_TEXT = new RegExp(String.raw`\bText\.of\((?:((?:[\s+]*${JAVA_STRING.source})+)\s*[,)])?`, 'g');

/**
 * One use of a text. It has no `key` if the argument is no literal. `values` are the names that the call passes, if known.
 *
 * @typedef {{key?: string, offset: number, values?: string[]}} Use
 */

/** @param {string} source @returns {Use[]} */
function inScript(source) {
  const uses = [];
  const visit = node => {
    if (ts.isCallExpression(node) && ['t', 'rich'].includes(node.expression.text)) {
      const [key, values = { properties: [] }] = node.arguments;
      const names = values.properties?.map(property => property.name?.text);
      uses.push({
        key: ts.isStringLiteral(key) ? key.text : undefined,
        offset: node.expression.end,
        values: names?.every(Boolean) ? names : undefined,
      });
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('page.js', source, ts.ScriptTarget.Latest));
  return uses;
}

/** @param {string} source @returns {Use[]} */
const inHtml = source =>
  [...source.matchAll(HTML_TEXT)].map(match => ({ key: match[1] ?? match[2], offset: match.index, values: [] }));

/** @param {string} source @returns {Use[]} */
const inJava = source =>
  [...source.matchAll(JAVA_TEXT)].map(match => ({
    key: match[1]
      ?.match(JAVA_STRING)
      .map(literal => JSON.parse(literal))
      .join(''),
    offset: match.index,
  }));

const FINDERS = Object.entries({ '.js': inScript, '/index.html': inHtml, '.java': inJava });

/** @returns {(Use & {place: string})[]} all uses, in the order of their files and lines */
export function findUses() {
  return readdirSync(MAIN, { recursive: true })
    .sort()
    .flatMap(file => {
      const [, find] = FINDERS.find(([end]) => file.endsWith(end)) ?? [];
      if (!find) {
        return [];
      }
      const source = readFileSync(new URL(file, MAIN), 'utf8');
      const name = file.replace(/^(java\/parley\/frontend|resources\/parley\/frontend\/web)\//, '');
      return find(source).map(use => ({ ...use, place: `${name}:${source.slice(0, use.offset).split('\n').length}` }));
    });
}
