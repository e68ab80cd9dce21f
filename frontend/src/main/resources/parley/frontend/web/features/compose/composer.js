/** The form for a post. The draft of a new post or reply survives a reload. */
import { reportFault } from '../../base/async.js';
import { tell } from '../../base/events.js';
import { changed } from '../../base/follow.js';
import { bytes, isBlank } from '../../base/text.js';
import { draftIn } from '../../drafts/draft.js';
import { allUnsent, amend, isPending, send } from '../../drafts/outbox.js';
import { handOver, takeBack } from '../../drafts/pending.js';
import { HOME, isEmpty, placeFor } from '../../drafts/records.js';
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { displayName } from '../../store/people.js';
import { postAt } from '../../store/posts.js';
import { query } from '../../transport/call.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { act, problemText } from '../../widgets/action.js';
import { dismiss, openDialog, sure } from '../../widgets/dialog.js';
import { h, icon, say } from '../../widgets/dom.js';
import { guard } from '../../widgets/unsaved.js';
import { PolicyChoice } from '../policy/choice.js';
import { PollEditor, sheetSupport } from '../poll/editor.js';
import { Audience } from './audience.js';

const importCompletion = onDemand(() => import('../completion/names.js'));
const importEmojiPicker = onDemand(() => import('../emoji/picker.js'));
const importQuote = onDemand(() => import('../quote/actions.js'));
const importSchedule = onDemand(() => import('../scheduled/dialog.js'));

const LIMIT_BYTES = Number(document.documentElement.dataset.textBytesMax);
const NEAR_BYTES = 200;

/** With `dir=auto`, the Latin mention that begins a reply would set its direction. */
const RIGHT_TO_LEFT_REPLY = /^(@[\w.-]+\s+)+\P{L}*[\p{sc=Arabic}\p{sc=Hebrew}]/u;

let forms = 0;

/** Returns whether the reader has begun a reply. @param {import('../../store/posts.js').Post} post */
export const hasReplyDraft = post => Boolean(draftIn(placeFor({ replyTo: post.index })).open().text);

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
 * @param submit takes what was written. If it returns a promise, the form is locked meanwhile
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
  let suggestions;
  const complete = module => form.appendChild((suggestions = module.nameCompletion(text))).update();
  text.addEventListener('input', () => importCompletion().then(complete, reportFault), { once: true });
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
      attachments.documentInput.click(),
    );
  const emoji = tool('emoji', 'emoji', t('Add emoji'), t('Add emoji'), () =>
    act(emoji, async () => void (await importEmojiPicker()).pickEmoji(text, emoji)),
  );
  const clock = tool('schedule', 'clock', t('Schedule post'), t('Schedule post'), () => finish(schedule));
  const warn = tool('warn', 'warning', t('Content warning'), t('Hide the post behind a content warning'), () => {
    fill({ text: text.value, warning: warning.hidden ? '' : undefined });
    (warning.hidden ? text : warning).focus();
    onchange();
  });

  /** Shows a text. Shows the field for a content warning unless the warning is undefined. */
  function fill(post) {
    suggestions?.close();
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
    ...(attachments.count && attachments.content),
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
    button.disabled = clock.disabled = Boolean(problem) || !isComplete || isWaiting;
    const waiting = attachments.isUploading ? t('Uploading…') : t('Preparing…');
    button.textContent = isWaiting ? waiting : verb;
    const isLocked = isWaiting || isSending;
    [warning, ...form.querySelectorAll('textarea')].forEach(field => (field.readOnly = isLocked));
    attach.disabled = emoji.disabled = warn.disabled = isLocked;
    [attachments, poll].forEach(part => part && (part.element.inert = isSending));
    attachments.isAwaited = isWaiting;
  }

  function finish(how) {
    if (button.disabled || isSending || !validate()) {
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
      act(deliver === schedule ? clock : button, async () => {
        const sending = deliver(written());
        isSending = Boolean(sending);
        await sending?.finally(() => {
          isSending = false;
          draw();
        });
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
  );
  form.attach = files => isWaiting || isSending || attachments.add(files);
  return Object.assign(form, { fill, written, isSending: () => isSending });
}

/**
 * Lets a form show a draft, now and whenever the draft changes elsewhere.
 *
 * @param {import('../../drafts/draft.js').Draft} kept
 * @param {(content: Record<string, any>) => void} show
 */
export function keepsDraft(form, kept, show) {
  guard(form, () => kept.isUnsaved);
  form.draft = kept;
  form.refresh = (content = kept.open()) => show(content);
  // Another form may have changed the draft while this one was not in the page.
  form.resume = () => form.contains(kept.attachments.element) || form.refresh();
  form.refresh();
  return form;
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
  const addressees = new Set(answered?.author ? [answered.author, ...(answered.mentions ?? [])] : []);
  const beginning = [...addressees].map(name => (name === me() ? '' : `@${name} `)).join('');
  const label = answered?.author ? t('Reply to {name}', { name: displayName(answered.author) }) : t('Write a post');
  const parent = answered && { replyTo: String(answered.index), replyToAuthor: answered.author };
  const kept = draftIn(placeFor({ ...parent, group }));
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
  const addressed = written => ({ ...written, ...parent, ...audience.chosen, ...policy.chosen, ...(quoteOf && { quoteOf }) });

  function keep() {
    const { text, warning } = form.elements;
    const isNew = text.value === beginning && !warning.value && !attachments.count && !poll.draft && !quoteOf;
    const draft = { text: text.value, warning: warning.value, ...attachments.content, poll: poll.draft };
    kept.write(isNew ? { group: audience.group, followersOf: audience.followersOf } : addressed(draft));
  }

  const withQuotes = action => importQuote().then(action).catch(error => say(problemText(error)));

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
    form.fill({ ...draft, text: isEmpty(draft) ? beginning : (draft.text ?? '') });
    audience.show(draft);
    policy.show(draft);
  }

  function post(written) {
    const pending = handOver(attachments, wait => send(addressed(written), wait));
    clear();
    pending?.focus();
  }

  /** Leaves the post to a dialog, which returns whether it has saved it. */
  const passOn = async (written, save) => (await save(addressed(written), kept.requestId)) && clear();

  /** A sign-up that repeats becomes a series, whichever button sends it. */
  const orSeries = deliver => written =>
    written.poll?.sheet?.repeat
      ? passOn(written, async (post, id) => (await sheetSupport.load()).createSeries(post, id))
      : deliver(written);

  function clear() {
    kept.markSent();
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
    schedule: orSeries(written => passOn(written, async (post, id) => (await importSchedule()).schedule(post, id))),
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
  return keepsDraft(form, kept, show);
}

/** Makes room in a form for another draft, and returns whether it did. It asks only if the present one cannot be stored. */
async function setAside(kept) {
  const isLost = kept.isUnsaved || kept.attachments.isUploading;
  const question = [t('Replace your draft?'), t('You have begun another draft. Its text and files will be lost.'), t('Replace')];
  if (isLost && !(await sure(...question))) {
    return false;
  } else if (!isLost && !kept.isEmpty && location.pathname !== '/drafts') {
    say(t('Your other draft is kept in Drafts.'));
  }
  return true;
}

/** Opens a stored draft in a form for its audience. @param {Record<string, any>} record */
export async function continueDraft(record) {
  const kept = draftIn(record.place);
  if (!kept.shows(record)) {
    if (!(await setAside(kept))) {
      return;
    }
    kept.select(record);
  }
  openForm(record.place === HOME ? {} : record);
}

/** Opens a new draft in a form for its audience. With `isUnsent`, it is an entry that leaves the outbox. @param {Record<string, any>} content */
export async function startDraft(content, isUnsent = false) {
  const kept = draftIn(placeFor(content));
  if ((await setAside(kept)) && (!isUnsent || allUnsent().some(entry => entry.key === content.key))) {
    kept.select({});
    if (isUnsent) {
      takeBack(content, kept.attachments);
    }
    kept.write({ ...content, ...kept.attachments.content });
    kept.drawForm();
    openForm(content);
  }
}

/** Makes a post or message of the outbox a draft again. A pending one stops even if the reader cancels. @param {Record<string, any>} entry */
export function rewrite(entry) {
  if (isPending(entry)) {
    amend(entry, { isHeld: true });
  }
  return startDraft(entry, true);
}

/** Opens a form for a new post wherever the reader is, and returns it. */
export const write = () => openForm({ group: document.querySelector('main [data-writes-to]')?.dataset.writesTo });

/** Returns the address at which the reader writes to these people. @param {string[]} people */
export const addressTo = people => `/messages/new${query({ to: people.join() })}`;

/**
 * Moves to the view's own form for an audience if it is on the screen, or else opens a dialog, and returns the form. For a
 * message, it opens the conversation instead of a dialog.
 *
 * @param {Record<string, any>} audience
 */
function openForm(audience) {
  const { replyTo, replyToAuthor, group, followersOf, talk, people } = audience;
  const inView = () => [...document.querySelectorAll('main .composer')].find(form => form.draft?.place === placeFor(audience));
  const here = inView();
  if (here && (people || here.getBoundingClientRect().bottom > 60)) {
    here.hidden = false;
    here.elements.text.focus();
    return here;
  } else if (people) {
    return tell('open', talk ? `/messages/${talk}#write` : addressTo(people));
  }
  const answered = replyTo && { author: replyToAuthor, ...postAt(replyTo), index: replyTo, followersOf };
  const form = composer({ answered, group, done: () => dialog.close() });
  const title = answered ? t('verb|Reply') : t('New post');
  const close = { class: 'quiet', 'data-action': 'close', 'aria-label': t('Close'), onclick: () => dismiss(dialog) };
  const header = h('div', { class: 'dialog-title' }, h('h2', {}, title), h('button', close, icon('close')));
  const { dialog, closed } = openDialog(title, header, form);
  form.elements.text.focus();
  closed.then(() => {
    inView()?.refresh();
    changed(); // typing alone does not redraw the list of drafts
  });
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
