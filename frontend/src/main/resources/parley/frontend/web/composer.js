/** The form for a new post or reply. Its draft survives a reload. */
import { Attachments } from './attachments.js';
import { audience } from './community.js';
import { h, icon, openDialog, say } from './dom.js';
import { nameCompletion } from './names.js';
import { send } from './outbox.js';
import { me } from './session.js';
import { keys, recall, remember } from './storage.js';
import { bytes, count, isBlank } from './text.js';

const LIMIT_BYTES = Number(document.documentElement.dataset.textBytesMax);
const NEAR_BYTES = 200;
const ANSWERS_MAX = 100;

let forms = 0;

const draftName = answered => `draft.${me()}${answered ? ` ${answered.index}` : ''}`; // names have no spaces
const indexIn = name => Number(name.split(' ')[1]);

/** Returns a stored draft: its text, and its warning and pictures if it has them. */
function draftOf(answered) {
  const draft = recall(draftName(answered));
  return typeof draft === 'string' ? { text: draft } : (draft ?? {});
}

/** Stores a draft. Of unsent replies, it keeps those to the 100 newest posts. */
function keepDraft(answered, { text, warning, pictures, sensitive } = {}) {
  remember(
    draftName(answered),
    warning || pictures?.length ? { text, warning: warning || undefined, pictures, sensitive } : text || null,
  );
  const answers = keys(`draft.${me()} `).sort((a, b) => indexIn(a) - indexIn(b));
  answers.slice(0, -ANSWERS_MAX).forEach(old => remember(old, null));
}

/** Returns what belongs to the pictures of a draft or post. */
const picturesIn = ({ pictures, sensitive }) => ({ pictures, sensitive });

const attached = new Map();

/** Returns the pictures of a draft. Their upload continues in any form that shows them, and also in none. */
function attachmentsOf(answered) {
  const name = draftName(answered);
  if (!attached.has(name)) {
    attached.set(name, new Attachments());
    Object.assign(attached.get(name), picturesIn(draftOf(answered)));
  }
  return attached.get(name);
}

/**
 * Creates a form for a post.
 *
 * @param answered the post to which this one replies, if any
 * @param done called when a post has gone to the outbox
 */
export function composer({ answered, done = () => {} } = {}) {
  const beginning = answered && answered.author !== me() ? `@${answered.author} ` : '';
  const left = h('output', {
    'aria-live': 'off',
    id: `left-${++forms}`,
    title: 'Accented letters, other alphabets and emoji count as 2 to 4 characters each',
  });
  const button = h(
    'button',
    { class: 'primary', 'data-action': answered ? 'answer' : 'post' },
    answered ? 'Reply' : 'Post',
  );
  const readers = h('small', { id: `audience-${forms}`, 'data-audience': true }, audience());
  const label = answered ? `Reply to ${answered.author}` : 'Write a post';
  const text = h('textarea', {
    name: 'text',
    rows: '2',
    dir: 'auto',
    'aria-label': label,
    'aria-describedby': `${left.id} ${readers.id}`,
    placeholder: answered ? label : 'What’s happening?',
  });
  const warning = h('input', {
    name: 'warning',
    hidden: true,
    dir: 'auto',
    autocomplete: 'off',
    'aria-label': 'Content warning',
    placeholder: 'What is it about? People see this first.',
  });
  const attachments = attachmentsOf(answered);
  let isWaiting = false; // the reader has sent the post, and its pictures are still being uploaded
  const tool = (action, name, label, title, onclick) =>
    h(
      'button',
      { type: 'button', class: 'quiet', 'data-action': action, 'aria-label': label, title, onclick },
      icon(name),
    );
  const attach = tool('attach', 'picture', 'Add pictures', 'Add pictures, or drop or paste them', () =>
    attachments.choose(),
  );
  const warn = tool('warn', 'warning', 'Content warning', 'Hide the post behind a content warning', () => {
    fill({ text: text.value, warning: warning.hidden ? '' : undefined });
    (warning.hidden ? text : warning).focus();
    keep();
  });

  /** Shows a text. Shows the field for a content warning unless the warning is undefined. */
  function fill(post) {
    text.value = post.text;
    warning.value = post.warning ?? '';
    warning.hidden = post.warning === undefined;
    warn.setAttribute('aria-expanded', !warning.hidden);
    draw();
  }

  function keep() {
    const isNew = text.value === beginning && !warning.value && !attachments.count;
    keepDraft(answered, isNew ? {} : { text: text.value, warning: warning.value, ...picturesIn(attachments) });
  }

  function draw() {
    const room = LIMIT_BYTES - bytes(text.value) - bytes(warning.value);
    const problem = text.value.includes('\0')
      ? 'Posts can’t contain NUL characters'
      : room < 0
        ? `${count(-room, 'character')} too long`
        : attachments.hasFailed
          ? 'A picture wasn’t uploaded'
          : '';
    if (problem && !left.classList.contains('over')) {
      say(problem, true);
    }
    left.classList.toggle('over', Boolean(problem));
    left.textContent = problem || `${count(room, 'character')} left`;
    left.hidden = !problem && (room > NEAR_BYTES || !text.value);
    const isEmpty = isBlank(text.value) || text.value.trim() === beginning.trim();
    button.disabled = Boolean(problem) || (isEmpty && !attachments.count) || isWaiting;
    button.textContent = isWaiting ? 'Uploading…' : answered ? 'Reply' : 'Post';
  }

  function post() {
    send({
      text: text.value,
      ...(warning.value.trim() && { warning: warning.value.trim() }),
      ...(answered && { replyTo: String(answered.index), replyToAuthor: answered.author }),
      ...(attachments.count && picturesIn(attachments)),
    });
    Object.assign(attachments, picturesIn({}));
    keepDraft(answered);
    fill({ text: beginning });
    done();
  }

  /** Sends the post once its pictures are uploaded. */
  function proceed() {
    isWaiting &&= !attachments.hasFailed;
    if (isWaiting && !attachments.isBusy) {
      isWaiting = false;
      post();
    } else {
      draw();
    }
  }

  const form = h(
    'form',
    {
      class: 'composer',
      'data-composer': !answered,
      'data-answer': answered?.index,
      oninput: () => {
        isWaiting = false; // the reader has not finished
        keep();
        draw();
      },
      onkeydown: event => {
        if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
          event.preventDefault();
          form.requestSubmit();
        }
      },
      onpaste: event => {
        const { files, types } = event.clipboardData;
        if (files.length && !types.includes('text/plain')) {
          event.preventDefault();
          attachments.add(files);
        }
      },
      onsubmit: event => {
        event.preventDefault();
        if (!button.disabled) {
          isWaiting = true;
          proceed();
        }
      },
    },
    warning,
    text,
    h('div', { class: 'buttons' }, attach, warn, left, button),
    readers,
    nameCompletion(text), // below the buttons, which must not move when it closes
  );
  form.attach = files => attachments.add(files);
  form.refresh = () => {
    text.after(attachments.element); // another form may have had it
    attachments.onchange = () => {
      keep();
      proceed();
    };
    fill({ text: beginning, ...draftOf(answered) });
  };
  form.refresh();
  return form;
}

/**
 * Opens a form wherever the reader is, and returns it. This is the page's own form if it is on the screen, or else a
 * dialog.
 *
 * @param post a refused post to change, which replaces the draft
 */
export function write(post) {
  const answered = post?.replyTo && { index: post.replyTo, author: post.replyToAuthor };
  const here = answered ? null : document.querySelector('main [data-composer]');
  if (post) {
    keepDraft(answered, post);
    Object.assign(attachmentsOf(answered), picturesIn(post));
    here?.refresh();
  }
  if (here && here.getBoundingClientRect().bottom > 60) {
    here.elements.text.focus();
    return here;
  }
  const form = composer({ answered, done: () => dialog.close() });
  const { dialog, closed } = openDialog(answered ? 'Reply' : 'New post', form);
  form.elements.text.focus();
  closed.then(() => here?.refresh());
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
    const form = event.target.closest('.composer') ?? (me() && !document.querySelector('dialog') && write());
    form?.attach(event.dataTransfer.files);
  }
});
