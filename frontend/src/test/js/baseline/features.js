/** Finds the features of scripts and styles that the oldest supported browsers lack, by MDN's compatibility data. */
import { createRequire } from 'node:module';
import * as css from 'css-tree';
import ts from 'typescript';

const data = createRequire(import.meta.url)('@mdn/browser-compat-data');

/** `shell/support.js` shows a notice in older browsers. */
const BASELINE = { safari: 16.4, safari_ios: 16.4, chrome: 120, firefox: 125 };

const INTERFACES = { ...data.javascript.builtins.Intl, ...data.api, ...data.javascript.builtins };

/** @typedef {{feature: string, line: number, browsers: string[]}} Finding */

/** Returns the browsers that lack an entry of the data; none if there is no entry. */
function lacking(entry) {
  const works = (browser, { version_added, version_removed, flags, prefix, alternative_name }) =>
    !(flags || prefix || alternative_name) &&
    Number.parseFloat(String(version_added).replace('≤', '')) <= BASELINE[browser] &&
    !(Number.parseFloat(version_removed) <= BASELINE[browser]);
  const support = entry?.__compat?.support;
  return Object.keys(BASELINE).filter(browser => support && ![support[browser]].flat().some(s => works(browser, s)));
}

/** A feature with several possible entries is missing only if each of them is. @returns {Finding[]} */
function judge(feature, line, entries) {
  const gaps = entries.filter(entry => entry?.__compat).map(lacking);
  return gaps.length && gaps.every(browsers => browsers.length) ? [{ feature, line, browsers: gaps[0] }] : [];
}

const membersOf = (type, name) => [type?.[name], type?.[`${name}_static`]].filter(entry => entry?.__compat);

/** What a value without a type may be. The data's other interfaces share many names with the page's own objects. */
const COMMON = Object.entries(INTERFACES)
  .filter(([name]) => /^(\w*Element|Node|Document|Window|Navigator|Array|String|Set|Map|Promise|Blob)$/.test(name))
  .map(([, type]) => type);

/**
 * Checks globals and members. An optional call, such as `element.showPopover?.()`, is allowed, and so is a function
 * whose JSDoc names its fallback after `@aboveBaseline`.
 *
 * @param {ts.Program} program
 * @param {ts.SourceFile} file
 * @returns {Finding[]}
 */
export function inScript(program, file) {
  const checker = program.getTypeChecker();
  const isBuiltIn = declaration => program.isSourceFileDefaultLibrary(declaration.getSourceFile());

  function entriesOf(node) {
    const { parent, text } = node;
    const declaration = checker.getSymbolAtLocation(node)?.declarations?.[0];
    if (declaration && !isBuiltIn(declaration)) {
      return [];
    } else if (!ts.isPropertyAccessExpression(parent) || parent.name !== node) {
      const isUse = parent.expression === node || ts.isBinaryExpression(parent);
      return isUse ? [INTERFACES[text], data.api.Window[text]] : [];
    } else if (parent.parent.questionDotToken && parent.parent.expression === parent) {
      return [];
    }
    const owners = [parent.expression.getText(file), declaration?.parent.name?.text];
    const exact = owners.flatMap(owner => membersOf(INTERFACES[owner], text));
    const isCall = ts.isCallExpression(parent.parent) && parent.parent.expression === parent;
    return exact.length || !isCall ? exact : COMMON.flatMap(type => membersOf(type, text));
  }

  const findings = [];
  const visit = node => {
    const line = () => file.getLineAndCharacterOfPosition(node.end).line + 1;
    if (node.jsDoc?.some(comment => comment.getText(file).includes('@aboveBaseline'))) {
      return;
    } else if (ts.isIdentifier(node)) {
      findings.push(...judge(node.text, line(), entriesOf(node)));
    } else if (ts.isRegularExpressionLiteral(node) && /\/\w*v\w*$/.test(node.text)) {
      findings.push(...judge('the flag v', line(), [INTERFACES.RegExp.unicodeSets]));
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return findings;
}

/** Checks properties, keywords, functions, selectors and at-rules outside `@supports`. @returns {Finding[]} */
export function inStyles(source) {
  const { properties, selectors, types, 'at-rules': atRules } = data.css;
  const findings = [];
  css.walk(css.parse(source, { positions: true, parseCustomProperty: true }), function (node) {
    const { type, name, property } = node;
    const check = (feature, ...entries) => findings.push(...judge(feature, node.loc.start.line, entries));
    if (type === 'Atrule' && name === 'supports') {
      return css.walk.skip;
    } else if (type === 'Atrule') {
      check(`@${name}`, atRules[name]);
    } else if (type === 'Declaration' && !this.block?.children.some(one => one.property === `-webkit-${property}`)) {
      check(property, properties[property]);
    } else if (type === 'Identifier' && this.declaration && !lacking(properties[this.declaration.property]).length) {
      check(`${this.declaration.property}: ${name}`, properties[this.declaration.property]?.[name]);
    } else if (type === 'Function') {
      check(`${name}()`, ...[types, ...Object.values(types)].map(group => group[name]));
    } else if (type.startsWith('Pseudo') && !name.startsWith('-')) {
      check(`:${name}`, selectors[name]);
    } else if ((type === 'Rule' || type === 'Raw') && this.rule && !this.declaration) {
      check('nesting', selectors.nesting);
    }
  });
  return findings;
}
