/** Checks web addresses. */

/** Replaces `URL.canParse`, which Safari 16 lacks. @param {string} text */
export function isUrl(text) {
  try {
    return Boolean(new URL(text));
  } catch {
    return false;
  }
}
