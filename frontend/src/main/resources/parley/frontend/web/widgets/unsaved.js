/**
 * Knows which input is not saved yet. It watches every field of the page, so a form needs no code of its own.
 * Dialogs and the router ask before they discard such input, and the browser asks before it leaves the page.
 * Nothing is stored.
 *
 * Only a change of the reader, or of her access, discards input without a question.
 */

/** @typedef {HTMLInputElement & HTMLTextAreaElement} Field */
/** @typedef {{isUnsaved: () => unknown, discard?: () => void, isDiscarded?: boolean}} Guard */

/** Only a form with a button for saving can have unsaved choices. Others apply at once. */
const CHOICES = 'select, [type=checkbox], [type=radio]';
/** Searches and credentials are not worth a question. The attribute outlasts "Show password". */
const UNWATCHED = `[type=search], [type=file], [type=range], [type=password], [name=code], [data-action=show-password],
  [autocomplete$=password], [autocomplete=one-time-code], [autocomplete~=username], [autocomplete=name]`;

/** @type {WeakMap<Element, string | boolean>} the value of a field before the reader changed it */
const savedValues = new WeakMap();
/** @type {WeakMap<Element, Event>} the last edit of a field since it was saved */
const edits = new WeakMap();
/** @type {WeakMap<Element, Guard>} */
const guards = new WeakMap();
/** @type {Set<Promise<unknown>>} */
const saves = new Set();
/** @type {Map<() => void, ParentNode>} work that waits, with the part of the page that it would replace */
const postponed = new Map();

/** @param {ParentNode} scope */
const fieldsIn = scope => /** @type {Field[]} */ ([...scope.querySelectorAll('input, textarea, select')]);
/** @param {ParentNode} scope */
const unsavedGuardsIn = scope =>
  [...scope.querySelectorAll('[data-guarded]')]
    .flatMap(element => guards.get(element) ?? [])
    .filter(each => !each.isDiscarded && each.isUnsaved());
/** @param {Field} field */
const isCheckable = field => field.matches('[type=checkbox], [type=radio]');
/** @param {Field} field */
const currentValue = field => (isCheckable(field) ? field.checked : field.value);

/** @param {Field} field */
function isChanged(field) {
  if (!edits.has(field) || field.matches(UNWATCHED) || field.closest('[data-guarded]')) {
    return false;
  }
  const saved = savedValues.get(field) ?? (isCheckable(field) ? field.defaultChecked : field.defaultValue);
  return currentValue(field) !== saved && Boolean(!field.matches(CHOICES) || field.closest('[data-saves]'));
}

/** @param {Field} field */
function markSaved(field) {
  edits.delete(field);
  savedValues.set(field, currentValue(field));
}

/** Returns whether a part of the page has input that would be lost with it. @param {ParentNode} scope */
export const hasUnsaved = scope => fieldsIn(scope).some(isChanged) || unsavedGuardsIn(scope).length > 0;

/**
 * Lets an element decide for all its fields, for example because it keeps a draft.
 *
 * @template {Element} T
 * @param {T} element
 * @param {Guard['isUnsaved']} isUnsaved
 * @param {Guard['discard']} [discard] called when the reader gives up the input
 */
export function guard(element, isUnsaved, discard) {
  element.setAttribute('data-guarded', '');
  guards.set(element, { isUnsaved, discard });
  return element;
}

/** Exempts a field whose text only proves something, such as a code. @template {Element} T @param {T} field */
export const disposable = field => guard(field, () => false);

/** Gives up the unsaved input in a part of the page. @param {ParentNode} scope */
export function discardUnsaved(scope) {
  fieldsIn(scope).forEach(markSaved);
  for (const each of unsavedGuardsIn(scope)) {
    each.isDiscarded = true;
    each.discard?.();
  }
  review();
}

/**
 * Runs the action that saves a form. The input counts as saved unless the action fails or returns false.
 * Text that the reader types meanwhile stays unsaved.
 *
 * @param {Element} form
 * @param {() => unknown} action
 */
export function saving(form, action) {
  const sent = new Map(fieldsIn(form).map(field => [field, edits.get(field)]));
  const save = (async () => {
    if ((await action()) !== false) {
      fieldsIn(form)
        .filter(field => edits.get(field) === sent.get(field))
        .forEach(markSaved);
    }
  })().finally(() => {
    saves.delete(save);
    review();
  });
  saves.add(save);
  return save;
}

/** Resolves when the saves that are running now have ended. */
export const savesEnded = () => Promise.allSettled(saves);

/**
 * Runs work that replaces a part of the page, as soon as that part has no unsaved input.
 *
 * @param {ParentNode} scope
 * @param {() => void} work
 */
export function whenSaved(scope, work) {
  if (hasUnsaved(scope)) {
    postponed.set(work, scope);
  } else {
    work();
  }
}

/** @param {Event} event */
function warn(event) {
  if (hasUnsaved(document)) {
    event.preventDefault();
  }
}

/** Acts on what is unsaved now. Call it when that changes without an action of the reader. */
export function review() {
  // A permanent listener would keep the page out of Firefox's cache for the Back button.
  (hasUnsaved(document) ? addEventListener : removeEventListener)('beforeunload', warn);
  for (const [work, scope] of postponed) {
    if (!hasUnsaved(scope)) {
      postponed.delete(work);
      work();
    }
  }
}

/** @param {Event} event */
function onFocus(event) {
  const field = /** @type {Field} */ (event.target);
  if (!edits.has(field) && field.matches('input, textarea, select')) {
    markSaved(field);
  }
}

/** @param {Event} event */
function onInput(event) {
  const field = /** @type {Field} */ (event.target);
  edits.set(field, event);
  const own = guards.get(field.closest('[data-guarded]') ?? field);
  if (own) {
    own.isDiscarded = false;
  }
}

addEventListener('focusin', onFocus, { capture: true });
addEventListener('input', onInput, { capture: true });
for (const type of ['input', 'change', 'click', 'paste', 'drop', 'storage']) {
  addEventListener(type, review);
}
