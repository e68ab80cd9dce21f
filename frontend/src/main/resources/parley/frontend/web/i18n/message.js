/** Parses the subset of ICU MessageFormat that the catalogues use: placeholders, plurals and tags. */

/**
 * A literal text, `{name}`, `<name>children</name>` or `{name, plural, branches}`. In a branch, `#` has the name "#".
 *
 * @typedef {string | {name: string, children?: Part[], branches?: Record<string, Part[]>}} Part
 */

/** Returns the English text of a key, which may begin with a context: "verb|Post". @param {string} key */
export const english = key => key.replace(/^[\w -]+\|/, '');

/**
 * @param {string} message
 * @returns {Part[]}
 * @throws {SyntaxError} if braces or tags do not match, or a plural lacks `other`
 */
export function parse(message) {
  let rest = message;
  let captured = '';

  /** @param {RegExp} pattern */
  function accept(pattern) {
    const match = pattern.exec(rest);
    rest = rest.slice(match?.[0].length);
    captured = match?.[1] ?? '';
    return Boolean(match);
  }

  /** @param {string} what @returns {never} */
  function expected(what) {
    throw new SyntaxError(`Expected ${what} at character ${message.length - rest.length + 1} of "${message}"`);
  }

  function branches() {
    /** @type {Record<string, Part[]>} */
    const all = {};
    while (accept(/^\s*(=\d+|\w+)\s*\{/)) {
      const selector = captured;
      all[selector] = partsUntil('}', true);
    }
    return all.other && accept(/^\s*}/) ? all : expected('the branch "other" and "}"');
  }

  /** @param {string} end empty for the end of the message @param {boolean} inPlural @returns {Part[]} */
  function partsUntil(end, inPlural) {
    const parts = [];
    while (end ? !rest.startsWith(end) : rest) {
      if (accept(/^\{(\w+)}/) || (inPlural && accept(/^(#)/))) {
        parts.push({ name: captured });
      } else if (accept(/^\{(\w+),\s*plural,/)) {
        parts.push({ name: captured, branches: branches() });
      } else if (accept(/^<(\w+)>/)) {
        parts.push({ name: captured, children: partsUntil(`</${captured}>`, inPlural) });
      } else if (accept(/^(?!<\/)([^{}][^{}<#]*)/)) {
        parts.push(captured);
      } else {
        expected(end ? `"${end}"` : 'a text or a placeholder');
      }
    }
    rest = rest.slice(end.length);
    return parts;
  }

  return partsUntil('', false);
}
