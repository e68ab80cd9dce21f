/** The form for a post. The draft of a new post or reply survives a reload. */
import { keys, recall, remember } from '../../base/storage.js';
import { bytes, isBlank } from '../../base/text.js';
import { draftIn, filesIn, isEmpty } from '../../drafts/draft.js';
import { isLimited, send, unsent } from '../../drafts/outbox.js';
import { handOver, takeBack } from '../../drafts/pending.js';
import { privateKey, rememberOwn } from '../../drafts/private.js';
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { displayName } from '../../store/people.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { dismiss, openDialog, sure } from '../../widgets/dialog.js';
import { h, icon, say } from '../../widgets/dom.js';
import { guard } from '../../widgets/unsaved.js';
import { nameCompletion } from '../completion/names.js';
import { PolicyChoice } from '../policy/choice.js';
import { PollEditor, sheetSupport } from '../poll/editor.js';
import { Audience } from './audience.js';

const importEmojiPicker = onDemand(() => import('../emoji/picker.js'));
const importQuote = onDemand(() => import('../quote/actions.js'));
const importSchedule = onDemand(() => import('../scheduled/dialog.js'));

const LIMIT_BYTES = Number(document.documentElement.dataset.textBytesMax);
const NEAR_BYTES = 200;
const ANSWERS_MAX = 100;

/** With `dir=auto`, the Latin mention that begins a reply would set its direction. */
const RIGHT_TO_LEFT_REPLY = /^(@[\w.-]+\s+)+\P{L}*[\p{sc=Arabic}\p{sc=Hebrew}]/u;

let forms = 0;

/**
 * Returns where a form stores its draft. A draft for a group or for followers has a private key of its own, so that no
 * form offers it as a public post. The form in which the writer chooses the audience has all keys, and
 * uses one at a time.
 *
 * @param {{index: string, followersOf?: string}} [answered]
 * @param {string} [group]
 * @returns {{open?: string, inGroup?: string, forFollowers?: string}}
 */
function draftKeys(answered, group) {
  const suffix = answered ? ` ${answered.index}` : group ? `.${group}` : ''; // names have no spaces
  return {
    open: group || answered?.followersOf ? undefined : `draft.${me()}${suffix}`,
    inGroup: group || !answered ? privateKey(`group-draft${suffix}`) : undefined,
    forFollowers: answered?.followersOf || !suffix ? privateKey(`followers-draft${suffix}`) : undefined,
  };
}

const indexIn = name => Number(name.split(' ').at(-1));

/** Returns a stored draft: its text, and its warning, files and poll if it has them. */
function draftOf({ open, inGroup, forFollowers }) {
  const draft = (forFollowers && recall(forFollowers)) ?? (inGroup && recall(inGroup)) ?? (open && recall(open));
  return typeof draft === 'string' ? { text: draft } : (draft ?? {});
}

/** Returns whether the reader has begun a reply. @param {import('../../store/posts.js').Post} post */
export const hasReplyDraft = post => Boolean(draftFor(post, post.group).open().text);

/** Stores a draft. Of unsent replies, it keeps those to the 100 newest posts. */
function keepDraft({ open, inGroup, forFollowers }, draft) {
  if (open) {
    remember(open, isLimited(draft) || isEmpty(draft) ? null : draft);
  }
  if (forFollowers) {
    rememberOwn(forFollowers, draft.followersOf ? draft : null);
  }
  if (inGroup) {
    rememberOwn(inGroup, draft.group ? draft : null);
  }
  const answers = [`draft.${me()} `, privateKey('group-draft '), privateKey('followers-draft ')]
    .flatMap(keys)
    .sort((a, b) => indexIn(a) - indexIn(b));
  answers.slice(0, -ANSWERS_MAX).forEach(old => remember(old, null));
}

/** Returns this tab's draft of a new post or reply. @param {{index: string}} [answered] @param {string} [group] */
function draftFor(answered, group) {
  const stored = draftKeys(answered, group);
  const name = stored.open ?? stored.inGroup ?? stored.forFollowers;
  return draftIn({ name, read: () => draftOf(stored), write: draft => keepDraft(stored, draft) });
}

/**
 * Creates the fields and buttons with which people write or edit a post. Its `fill` shows a text and a warning, and its
 * `written` returns them with the files and the poll.
 *
 * @param action names the button that sends, and `verb` stands on it
 * @param beginning the mentions that begin a reply. Alone, they are not worth sending
 * @param poll a {@link PollEditor}, if the post can get a poll
 * @param mayBeEmpty whether the post has content that the form does not show
 * @param enterSends whether Enter sends the text, and Shift+Enter makes a new line
 * @param notes elements above the buttons
 * @param buttons further buttons
 * @param footer an element below the buttons that describes the field
 * @param onchange called when the reader has changed something
 * @param validate returns whether the post may be sent, and tells the reader if not
 * @param waitsForFiles whether `submit` is called only when all files are ready
 * @param submit takes what was written. The form waits if it returns a promise
 * @param schedule takes the place of `submit` when the reader chooses the clock. Without it, there is no clock
 */
export function postForm(options) {
  const { label, placeholder, action, verb, beginning = '', attachments, onchange, submit, schedule } = options;
  const { notes, buttons, footer, poll, mayBeEmpty, enterSends, waitsForFiles, validate = () => true } = options;
  const left = h('output', {
    'aria-live': 'off',
    id: `left-${++forms}`,
    title: t('Accented letters, other alphabets and emoji count as 2 to 4 characters each'),
  });
  const button = h('button', { class: 'primary', 'data-action': action }, verb);
  footer?.setAttribute('id', `footer-${forms}`);
  const text = h('textarea', {
    name: 'text',
    rows: '2',
    dir: 'auto',
    'aria-label': label,
    'aria-describedby': [left.id, footer?.id].join(' ').trim(),
    placeholder,
  });
  const warning = h('input', {
    name: 'warning',
    hidden: true,
    dir: 'auto',
    autocomplete: 'off',
    'aria-label': t('Content warning'),
    placeholder: t('What is it about? People see this first.'),
  });
  const suggestions = nameCompletion(text);
  let isWaiting = false; // the reader has finished, and the files are not ready
  let fileCount = 0; // at that moment
  let isSending = false;
  let deliver = submit;
  const tool = (action, name, label, title, onclick) =>
    h(
      'button',
      { type: 'button', class: 'quiet', 'data-action': action, 'aria-label': label, title, onclick },
      icon(name),
    );
  const addMedia = community.clipLimits && t('Add pictures, a video or a sound file');
  const attach = tool('attach', 'picture', addMedia ?? t('Add pictures'), addMedia ?? t('Add pictures, or drop or paste them'), () =>
    attachments.choose(),
  );
  const attachDocument =
    attachments.takesDocuments &&
    tool('attach-document', 'document', t('Add documents'), t('Add PDF or office documents'), () =>
      attachments.documentUploads.choose(),
    );
  const emoji = tool('emoji', 'emoji', t('Add emoji'), t('Add emoji'), () =>
    importEmojiPicker().then(module => module.pickEmoji(text, emoji), error => say(error.message)),
  );
  const clock = tool('schedule', 'clock', t('Schedule post'), t('Schedule post'), () => finish(schedule));
  const warn = tool('warn', 'warning', t('Content warning'), t('Hide the post behind a content warning'), () => {
    fill({ text: text.value, warning: warning.hidden ? '' : undefined });
    (warning.hidden ? text : warning).focus();
    onchange();
  });

  /** Shows a text. Shows the field for a content warning unless the warning is undefined. */
  function fill(post) {
    suggestions.close();
    text.value = post.text;
    warning.value = post.warning ?? '';
    warning.hidden = post.warning === undefined;
    warn.setAttribute('aria-expanded', !warning.hidden);
    // A view that loads behind a dialog leaves it the files. Otherwise their progress would store this form's older text.
    if (!form.contains(attachments.element) && !attachments.element.closest('dialog[open]')) {
      text.after(attachments.element); // another form may have had it
      attachments.onchange = () => {
        onchange();
        proceed();
      };
    }
    draw();
  }

  const written = () => ({
    text: text.value,
    ...(warning.value.trim() && { warning: warning.value.trim() }),
    ...(attachments.count && filesIn(attachments)),
    ...(poll?.written && { poll: poll.written }),
  });

  function draw() {
    text.dir = RIGHT_TO_LEFT_REPLY.test(text.value) ? 'rtl' : 'auto';
    const room = LIMIT_BYTES - bytes(text.value) - bytes(warning.value);
    const problem = text.value.includes('\0')
      ? t('Posts can’t contain NUL characters')
      : room < 0
        ? t('{count, plural, one {# character too long} other {# characters too long}}', { count: -room })
        : attachments.hasFailed
          ? t('A file wasn’t uploaded')
          : '';
    if (problem && !left.classList.contains('over')) {
      say(problem, form.isConnected || !attachments.isAwaited); // the reader may have left an edit that waits
    }
    left.classList.toggle('over', Boolean(problem));
    left.textContent =
      problem || t('{count, plural, one {# character left} other {# characters left}}', { count: room });
    left.hidden = !problem && (room > NEAR_BYTES || !text.value);
    const hasNoText = text.value.split(/\s+/).every(word => isBlank(word) || beginning.split(' ').includes(word));
    const isComplete = (poll?.validate(!hasNoText) ?? true) && (!hasNoText || attachments.count || mayBeEmpty);
    button.disabled = clock.disabled = Boolean(problem) || !isComplete || isWaiting || isSending;
    const waiting = attachments.isConverting ? t('Preparing…') : t('Uploading…');
    button.textContent = isWaiting ? waiting : isSending && deliver === submit ? t('Saving…') : verb;
    const isLocked = isWaiting || isSending;
    [warning, ...form.querySelectorAll('textarea')].forEach(field => (field.readOnly = isLocked));
    attach.disabled = emoji.disabled = warn.disabled = isLocked;
    attachments.element.inert = isSending;
    attachments.isAwaited = isWaiting;
  }

  function finish(how) {
    if (button.disabled || !validate()) {
      return;
    }
    const isEarly = how === schedule && attachments.isBusy;
    attachments.refusal.textContent = isEarly ? t('You can schedule this post when its files are ready.') : '';
    if (!isEarly) {
      if (document.activeElement === button && button.matches(':focus-visible')) {
        text.focus(); // a disabled button loses the focus. After a tap, this would open a phone's keyboard
      }
      deliver = how;
      isWaiting = true;
      fileCount = attachments.count;
      proceed();
    }
  }

  /** Delivers the post, unless it must wait for its files. A file that fails or is removed ends the wait. */
  function proceed() {
    isWaiting &&= !attachments.hasFailed && attachments.count === fileCount;
    if (isWaiting && !(waitsForFiles && attachments.isBusy)) {
      isWaiting = false;
      const sending = deliver(written());
      isSending = Boolean(sending);
      sending?.finally(() => {
        isSending = false;
        draw();
        if (deliver === schedule && document.activeElement === document.body) {
          clock.focus(); // it was disabled when the dialog closed
        }
      });
    }
    draw();
  }

  const form = h(
    'form',
    {
      class: 'composer',
      oninput: () => {
        attachments.refusal.replaceChildren();
        onchange();
        draw();
      },
      onkeydown: event => {
        const isPlain = event.target === text && !event.shiftKey && !event.altKey && !event.defaultPrevented;
        if (event.key === 'Enter' && (event.ctrlKey || event.metaKey || (enterSends && isPlain))) {
          event.preventDefault();
          form.requestSubmit();
        }
      },
      onpaste: event => {
        const { files, types } = event.clipboardData;
        if (files.length && !types.includes('text/plain')) {
          event.preventDefault();
          form.attach(files);
        }
      },
      onsubmit: event => {
        event.preventDefault();
        finish(submit);
      },
    },
    warning,
    text,
    poll?.element,
    notes,
    h('div', { class: 'buttons' }, poll?.sheetButton, attach, attachDocument, poll?.button, emoji, warn, schedule && clock, left, buttons, button),
    footer,
    suggestions,
  );
  form.attach = files => isWaiting || isSending || attachments.add(files);
  return Object.assign(form, { fill, written, isSending: () => isSending });
}

/**
 * Creates a form for a new post.
 *
 * @param {{answered?: Record<string, any>, group?: string, done?: () => void}} [options]
 * @param answered the post to which this one replies, if any
 * @param group the name of the group that gets the post. Without it, the writer of a new post chooses
 * @param done called when a post has gone to the outbox
 */
export function composer({ answered, group = answered?.group, done = () => {} } = {}) {
  const addressees = new Set(answered ? [answered.author, ...(answered.mentions ?? [])] : []);
  const beginning = [...addressees].map(name => (name === me() ? '' : `@${name} `)).join('');
  const label = answered ? t('Reply to {name}', { name: displayName(answered.author) }) : t('Write a post');
  const kept = draftFor(answered, group);
  const { attachments } = kept;
  const audience = new Audience(group, Boolean(answered), answered?.followersOf);
  const policy = new PolicyChoice(() => ({ ...audience.chosen, replyTo: answered?.index }), keep);
  const poll = new PollEditor();
  audience.ondraw = () => {
    policy.draw();
    poll.setAudience(Boolean(audience.group), Boolean(answered));
  };
  const quoted = h('div', { class: 'draft-quote' });
  let quoteOf;
  /** A chosen audience stays chosen, so that the next post is not public by surprise. */
  const emptyDraft = () => (group || answered ? {} : { group: audience.group, followersOf: audience.followersOf });

  function keep() {
    const { text, warning } = form.elements;
    const isNew = text.value === beginning && !warning.value && !attachments.count && !poll.draft && !quoteOf;
    const draft = { text: text.value, warning: warning.value, ...audience.chosen, ...filesIn(attachments) };
    kept.write(isNew ? emptyDraft() : { ...draft, ...policy.chosen, poll: poll.draft, quoteOf });
  }

  const withQuotes = action => importQuote().then(action).catch(error => say(error.message));

  function showQuote(index) {
    quoteOf = index;
    quoted.replaceChildren();
    if (index) {
      audience.announceBox.firstChild.checked = false;
      withQuotes(module => quoteOf === index && quoted.replaceChildren(...module.draftQuote(form, index)));
    }
  }

  function show(draft) {
    showQuote(draft.quoteOf);
    poll.draft = draft.poll;
    form.fill({ text: beginning, ...draft });
    audience.show(draft);
    policy.show(draft);
  }

  const addressed = written => ({
      ...written,
      ...(answered && { replyTo: String(answered.index), replyToAuthor: answered.author }),
      ...audience.chosen,
    ...policy.chosen,
    ...(quoteOf && { quoteOf }),
    });

  function post(written) {
    const pending = handOver(attachments, fileNames => send(addressed(written), fileNames));
    clear();
    pending?.focus();
  }

  function schedule(written) {
    const later = addressed(written);
    return importSchedule()
      .then(module => module.schedule(later))
      .then(isScheduled => isScheduled && clear(), error => say(error.message));
  }

  /** A sign-up that repeats becomes a series, whichever button sends it. */
  const orSeries = deliver => written =>
    written.poll?.sheet?.repeat
      ? sheetSupport.load()
          .then(module => module.createSeries(addressed(written)))
          .then(isCreated => isCreated && clear(), error => say(error.message))
      : deliver(written);

  function clear() {
    Object.assign(attachments, filesIn({}));
    kept.markSent(emptyDraft());
    show(emptyDraft());
    done();
  }

  const form = postForm({
    label,
    placeholder: answered ? label : group ? t('Write to the group') : t('What’s happening?'),
    action: answered ? 'answer' : 'post',
    verb: answered ? t('verb|Reply') : t('verb|Post'),
    beginning,
    attachments,
    poll,
    notes: [quoted, !answered && audience.announceBox],
    footer: h('div', { class: 'composer-footer' }, audience.line, policy.button),
    onchange: keep,
    validate: () => audience.validate(),
    submit: orSeries(post),
    schedule: orSeries(schedule),
  });
  form.setAttribute(...(answered ? ['data-answer', answered.index] : ['data-composer', group ?? '']));
  form.prepend(audience.picker);
  form.quote = index => {
    showQuote(index);
    keep();
  };
  form.elements.text.addEventListener('paste', ({ clipboardData }) => {
    const pasted = clipboardData.getData('text/plain').trim();
    if (!quoteOf && !audience.chosen.announce && /^https?:\S+\/\d+$/.test(pasted)) {
      withQuotes(module => module.quotePasted(form, pasted));
    }
  });
  guard(form, () => kept.isUnsaved);
  form.refresh = (draft = kept.open()) => show(draft);
  // A dialog may have changed the draft and its audience while this form was not in the page.
  form.resume = () => form.contains(attachments.element) || form.refresh();
  form.refresh();
  return form;
}

/** Asks before a post or message from the outbox replaces a newer draft. */
export const mayReplaceDraft = () =>
  sure(t('Replace your draft?'), t('You have begun another draft. Its text and files will be lost.'), t('Replace'));

/** @param {{index: string}} [answered] @param {string} [group] */
const formInView = (answered, group) =>
  document.querySelector(answered ? `main [data-answer="${answered.index}"]` : `main [data-composer="${group ?? ''}"]`);

/** Makes a pending or refused post the draft again, and opens its form. @param {Record<string, any>} post */
export async function rewrite(post) {
  const answered = post.replyTo && { index: post.replyTo, author: post.replyToAuthor, followersOf: post.followersOf };
  const kept = draftFor(answered, post.group);
  const { attachments } = kept;
  const isWanted = !(kept.open().text || attachments.count) || (await mayReplaceDraft());
  if (isWanted && unsent().some(entry => entry.key === post.key)) {
    takeBack(post, attachments);
    kept.write({ ...post, ...filesIn(attachments) });
    formInView(answered, post.group)?.refresh();
    openForm(answered, post.group);
  }
}

/** Opens the form for a new post with a prepared draft. @param {Record<string, any>} draft */
export async function startDraft(draft) {
  const kept = draftFor(undefined, draft.group);
  const { attachments } = kept;
  const { text, poll } = kept.open();
  if (!(text || poll || attachments.count) || (await mayReplaceDraft())) {
    Object.assign(attachments, filesIn({}));
    kept.write(draft);
    formInView(undefined, draft.group)?.refresh();
    openForm(undefined, draft.group);
  }
}

/** Opens a form for a new post wherever the reader is, and returns it. */
export const write = () => openForm(undefined, document.querySelector('main [data-writes-to]')?.dataset.writesTo);

/**
 * Moves to the view's own form if it is on the screen, or else opens a dialog. Returns the form.
 *
 * @param {Record<string, any>} [answered]
 * @param {string} [group]
 */
function openForm(answered, group) {
  const here = formInView(answered, group);
  if (here && here.getBoundingClientRect().bottom > 60) {
    here.elements.text.focus();
    return here;
  }
  const form = composer({ answered, group, done: () => dialog.close() });
  const title = answered ? t('verb|Reply') : t('New post');
  const close = { class: 'quiet', 'data-action': 'close', 'aria-label': t('Close'), onclick: () => dismiss(dialog) };
  const header = h('div', { class: 'dialog-title' }, h('h2', {}, title), h('button', close, icon('close')));
  const { dialog, closed } = openDialog(title, header, form);
  form.elements.text.focus();
  closed.then(() => formInView(answered, group)?.refresh());
  return form;
}

const hasFiles = event => event.dataTransfer?.types.includes('Files');

addEventListener('dragover', event => {
  if (hasFiles(event)) {
    event.preventDefault(); // otherwise the browser would leave the page, and show the file
    document.body.classList.toggle('dropping', Boolean(me()));
  }
});
addEventListener('dragleave', event => event.relatedTarget || document.body.classList.remove('dropping'));
addEventListener('drop', event => {
  document.body.classList.remove('dropping');
  if (hasFiles(event)) {
    event.preventDefault();
    // A picture that is dropped on a conversation must not become a post.
    const own = event.target.closest('.composer') ?? document.querySelector('[data-message-form]');
    const form = own ?? (me() && !document.querySelector('dialog') && write());
    form?.attach(event.dataTransfer.files);
  }
});
