/** The dialogs in which members report, and in which administrators act on a post or a message. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { displayName, setBlocked } from '../../store/people.js';
import { deletePost } from '../../store/posts.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, field, wrong } from '../../widgets/form.js';
import { nameLabel } from '../../widgets/person.js';
import { supervisionNote } from '../../widgets/relations.js';
import { afterDeletion } from '../post/menu.js';

/** Of the cluster's 1,000 characters, this leaves room for the line that names the rules. */
const REPORT_CHARACTERS_MAX = 875;

/** Creates a box for each rule in force. Returns false if the community has none. */
function ruleChoices() {
  const boxes = (community.rules ?? [])
    .map((text, i) => text && choice({ type: 'checkbox', name: `rule-${i + 1}`, value: i + 1 }, h('bdi', {}, text)))
    .filter(Boolean);
  const legend = h('legend', {}, t('Which rules were broken? (optional)'));
  return boxes.length > 0 && h('fieldset', { class: 'stacked' }, legend, boxes);
}

/**
 * Returns the values of the ticked boxes whose names have this prefix.
 *
 * @param {Record<string, string>} values
 * @param {string} prefix
 */
export const ticked = (values, prefix) =>
  Object.entries(values).flatMap(([name, value]) => (name.startsWith(prefix) ? [value] : []));

const REPORT_TEXTS = {
  person: {
    title: name => (name ? rich('Report {name}?', { name: nameLabel(name) }) : t('Report someone?')),
    effect: t('The administrators get your name.'),
  },
  post: {
    title: name => rich('Report this post by {name}?', { name: nameLabel(name) }),
    effect: t('The administrators get your name and a copy of the post.'),
    gone: t('This post was deleted. Describe it to send the report without a copy.'),
    sentWithout: t('Sent to the administrators, without the post, which was deleted.'),
  },
  message: {
    title: name => rich('Report this message by {name}?', { name: nameLabel(name) }),
    effect: t(
      'The administrators get your name and a copy of the message. The report shows them nothing else of the conversation.',
    ),
    gone: t('This message was deleted. Describe it to send the report without a copy.'),
    sentWithout: t('Sent to the administrators, without the message, which was deleted.'),
  },
};

/**
 * @param {string | undefined} name
 * @param {boolean} offersMessages
 */
function reportFields(name, offersMessages) {
  const isOnlyAdministrator = name && community.administrators?.every(one => one === name);
  return [
    !name && field(t('Username'), h('input', { name: 'about', autocapitalize: 'none', spellcheck: 'false' })),
    isOnlyAdministrator &&
      h(
        'p',
        { class: 'caution' },
        rich(
          '{name} is the only administrator, and won’t see this report. Tell the people who run the servers: they can read it.',
          { name: displayName(name) },
        ),
      ),
    ruleChoices(),
    field(
      t('What’s wrong? (optional)'),
      h('textarea', { name: 'text', rows: '3', dir: 'auto', maxlength: REPORT_CHARACTERS_MAX }),
    ),
    offersMessages &&
      choice(
        { type: 'checkbox', name: 'messages' },
        t(
          'Include the newest messages that they sent me, up to 10. This also works after a block, or after leaving a conversation.',
        ),
      ),
    choice(
      { type: 'checkbox', name: 'block', 'data-action': 'also-block' },
      t('Also block this person'),
      h('small', {}, t('You won’t see each other. They may notice the block.'), ' ', supervisionNote()),
    ),
  ];
}

/**
 * Runs after the dialog has closed, because trying again there would send a second report. Returns what to say.
 *
 * @param {string} about
 */
async function alsoBlock(about) {
  const name = displayName(about);
  try {
    await setBlocked(about, true);
  } catch (error) {
    return [...rich('Couldn’t block {name}.', { name }), ' ', error.message];
  }
  if (location.pathname.startsWith(path`/@${about}/`) || location.pathname.startsWith('/messages/')) {
    tell('redraw', path`/@${about}`); // the block may hide this thread or conversation
  }
  return rich('You blocked {name}.', { name });
}

/**
 * Tells the administrators about a person, and perhaps about one post. `what` may say that it is a `message`.
 *
 * @param {string} [name] without it, the dialog asks for the name, because a block may hide the person
 */
export async function report(name, post, what = 'post') {
  const texts = REPORT_TEXTS[post ? what : 'person'];
  let sent;
  async function send(values) {
    const about = name ?? values.about.trim().replace(/^@/, '');
    const body = {
      user: me(),
      about,
      text: values.text,
      rules: ticked(values, 'rule-').map(Number),
      posts: post && [post.index],
      withNewestMessages: Boolean(values.messages),
    };
    const taken = await call('POST', '/v1/reports', { body, limited: true }).catch(error => {
      throw post && error.status === 404 && error.field === 'posts' ? wrong('text', texts.gone) : error;
    });
    sent = { about, isCopied: !post || taken.posts?.length > 0, blocks: Boolean(values.block) };
  }
  if (await ask(texts.title(name), [h('p', {}, texts.effect), ...reportFields(name, !post)], t('verb|Report'), send)) {
    say([
      sent.isCopied ? t('Sent to the administrators.') : texts.sentWithout,
      ' ',
      ...rich('{name} won’t learn who reported them.', { name: displayName(sent.about) }),
      ...(sent.blocks ? [' ', ...(await alsoBlock(sent.about))] : []),
    ]);
  }
}

/** Creates the button that reports a person whose posts and messages a block hides. @returns {HTMLElement} */
export const reportSomeoneButton = () =>
  actionButton('report-someone', t('Report someone'), report, { class: 'link if-administered' });

// ------------------------------------------------------------ administrators

/** Creates the field for the reason. Returns false if the community has no rules. */
export function ruleField(hint) {
  const options = (community.rules ?? []).map(
    (text, i) => text && h('option', { value: i + 1, dir: 'auto' }, `${i + 1}. ${text}`),
  );
  return (
    options.some(Boolean) &&
    field(
      t('Reason'),
      h('select', { name: 'rule' }, h('option', { value: '' }, t('No rule')), options.filter(Boolean)),
      hint,
    )
  );
}

/** Deletes another member's post. Returns whether it is gone. */
export async function removePost({ author, index }) {
  const title = rich('Delete this post by {name}?', { name: nameLabel(author) });
  const effect = t('This deletes the post for everyone. It can’t be undone. The author gets a notification.');
  const reason = ruleField(t('The author sees the rule, but not your name.'));
  const isGone = await ask(title, [effect, reason], t('Delete'), ({ rule }) => deletePost({ author, index }, rule));
  if (isGone) {
    afterDeletion({ author, index });
  }
  return isGone;
}

/** Deletes a message of an open report. Returns whether it is gone. */
export async function removeMessage({ author, index }) {
  const isGone = await ask(
    rich('Delete this message by {name}?', { name: nameLabel(author) }),
    [t('This deletes the message for everyone in its conversation. It can’t be undone.'), ruleField()],
    t('Delete'),
    ({ rule }) => unlessGone(call('DELETE', path`/v1/users/${author}/messages/${index}` + query({ rule }))),
  );
  if (isGone) {
    say(t('Message deleted'));
  }
  return isGone;
}
