/** Shows one talk: its people, its messages with the oldest on top, and the form below them. */
import { inTurn } from '../../base/async.js';
import { hear, onDocument, tell } from '../../base/events.js';
import { changed, onChange } from '../../base/follow.js';
import { endDrafts } from '../../drafts/draft.js';
import { discard, unsentMessages } from '../../drafts/outbox.js';
import { placeFor, storedDrafts } from '../../drafts/records.js';
import { rich, t } from '../../i18n/translate.js';
import { community, refreshCommunity } from '../../store/community.js';
import { introduce, knownOf } from '../../store/people.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton, problemText } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon, say } from '../../widgets/dom.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { nameLink, userLink } from '../../widgets/person.js';
import { reportSomeoneButton } from '../moderation/dialogs.js';
import { messageForm, NAMED_MAX, readersWords } from './form.js';
import { isAtEnd, MessageLog, toEnd } from './log.js';
import { deletedUserIn, facesOf, namedIn, othersOf, unsentMessageList } from './message.js';
import { readOnlyReason, ruleReason } from './rules.js';

const PAGE = 50;

async function load(talk, parameters, patience, reader = me()) {
  const address = path`/v1/users/${reader}/talks/${talk}` + query({ pageSize: PAGE, ...parameters });
  const page = await call('GET', address, { patience, isWanted: () => me() === reader });
  await introduce([...page.talk.people, ...page.messages.map(message => message.author)]);
  page.talk.former = [...new Set([...page.deletedPeople, ...namedIn(page.messages)])];
  return page;
}

async function hide(talk, go) {
  await call('POST', path`/v1/users/${me()}/talks/${talk}/hide`, { body: {} });
  go('/messages');
  say(t('The conversation is hidden until its next message.'));
}

/** Asks whether the reader wants to leave a talk, and leaves it. */
async function leave(talk) {
  const effect = h(
    'p',
    {},
    t('You won’t see it any more, not even what you wrote. The others will see that you left.'),
  );
  const hasLeft = await ask(t('Leave this conversation?'), [effect], t('Leave'), () =>
    unlessGone(call('DELETE', path`/v1/users/${me()}/talks/${talk}`)),
  );
  if (hasLeft) {
    tell('message', { kind: 'LEFT', talk, author: me() });
  }
}

/** Creates the lines about people who are missing. */
function remarksOn({ id, people, hiddenPeople, readOnly }, deleted) {
  const remark = (...words) => h('p', { class: 'happened' }, ...words);
  const offer = actionButton('leave-here', t('Leave'), () => leave(id), { class: 'link' });
  return [
    ...[...deleted].map(name => remark(rich('{user}’s account was deleted', { user: name }))),
    hiddenPeople > 0 &&
      remark(
        t(
          '{count, plural, one {This conversation has # person whom you don’t see.} other {This conversation has # people whom you don’t see.}}',
          { count: hiddenPeople },
        ),
        ' ',
        !people.length && [t('You can’t write here.'), ' '],
        offer,
        ' ',
        reportSomeoneButton(),
      ),
    !people.length &&
      !hiddenPeople &&
      remark(t('Nobody else is here any more. You can read, but not write.'), ' ', offer),
    readOnly &&
      people.length > 0 &&
      remark(h('span', { 'data-message-rule': ruleReason() }, readOnlyReason()), ' ', t('You can’t write here.')),
  ].filter(Boolean);
}

/** The view of the talk that has the message at this index. `go` shows another view. */
export async function talkView(index, go) {
  const reader = me();
  let news = 0; // counts what the view may not show yet
  function outdate() {
    news++;
    changed();
  }
  const endWaiting = hear({ message: outdate, live: ({ detail }) => deletedUserIn(detail) && outdate(), listening: outdate });
  const first = await load(index).finally(endWaiting);
  const { id } = first.talk;
  const deleted = new Set();
  let talk = first.talk;
  let readIndex = Number(talk.readIndex);
  let wasShown = false;
  let isClosed = false;

  const log = new MessageLog(async parameters => {
    const page = await load(id, parameters, Infinity, reader);
    log.steadily(() => drawDeleted(page));
    return page;
  });
  const faces = h('span', { class: 'large-only' });
  const heading = h('h1', { tabindex: '-1' });
  const remarks = h('div');
  const readers = h('p');
  const everybody = h('p');
  const fresh = h('button', { 'data-new-posts': '0', hidden: true, onclick: reveal });
  const form = messageForm({
    audience: () => ({ talk: id, people: talk.people }),
    destination: () => ({ talk: id, people: talk.people, after: log.newestIndex }),
    done: toEnd,
  });
  const unsent = unsentMessageList(entry => entry.talk === id, log);
  const write = () => form.elements.text.focus({ preventScroll: true });
  const footer = h('footer', {}, h('div', { class: 'fresh' }, fresh), form);
  const element = h(
    'div',
    { class: 'talk', 'data-talk': id },
    h(
      'header',
      {},
      h(
        'a',
        { href: '/messages', class: 'back', 'aria-label': t('All messages'), title: t('All messages') },
        icon('previous'),
      ),
      faces,
      heading,
      h('button', { class: 'skip', onclick: write }, t('Skip to writing')),
      actionMenu(
        menuItem('hide', 'remove', t('Hide conversation'), () => hide(id, go)),
        menuItem('leave', 'close', t('Leave conversation'), () => leave(id), { class: 'danger' }),
        everybody,
        readers,
      ),
    ),
    h('div', { class: 'messages' }, log.element, remarks, unsent),
    footer,
  );

  function drawDeleted({ deletedPeople }) {
    deletedPeople.forEach(name => deleted.add(name));
    remarks.replaceChildren(...remarksOn(talk, deleted));
  }

  function drawPeople(page) {
    const othersIn = ({ people, hiddenPeople }) => String([people, hiddenPeople]);
    if (!heading.hasChildNodes() || othersIn(talk) !== othersIn(page.talk)) {
      heading.replaceChildren(
        ...rich('<hidden>Conversation: </hidden>{people}', {
          hidden: parts => h('span', { class: 'unseen' }, parts),
          people: othersOf(page.talk, page.talk.people.length === 1 ? name => nameLink(name) : userLink),
        }),
      );
      faces.replaceChildren(facesOf(page.talk));
    }
    talk = page.talk;
    form.hidden = !talk.people.length || (Boolean(talk.readOnly) && form.draft.isEmpty); // a draft stays in sight
    form.drawReaders(talk);
    // The heading may be cut, so the menu names everybody.
    readers.replaceChildren(...(talk.people.length ? readersWords(talk, userLink) : []));
    everybody.replaceChildren(...(talk.people.length > NAMED_MAX ? othersOf(talk, userLink) : []));
    drawDeleted(page);
  }

  /** Reads the newest messages again, and the people. */
  const refresh = inTurn(async () => {
    const known = log.indexes;
    try {
      const page = await load(id, {}, Infinity, reader);
      log.steadily(() => {
        log.renew(page, known);
        drawPeople(page);
      });
      markRead();
    } catch (error) {
      if (me() === reader) {
        error.status === 404 ? close() : say(problemText(error));
      }
    }
  });

  /** Tells the cluster that the reader has seen all messages, if that is so. Otherwise shows how many wait below. */
  async function markRead() {
    if (!element.isConnected || document.hidden) {
      return;
    }
    const number = isAtEnd() ? 0 : log.countUnread(readIndex);
    const words = t('{count, plural, one {# new message} other {# new messages}}', { count: number });
    fresh.textContent = `↓ ${words}`;
    fresh.dataset.newPosts = number;
    fresh.hidden = !number;
    if (isAtEnd() && log.countUnread(readIndex)) {
      const before = readIndex;
      readIndex = log.newestIndex;
      await call('PUT', path`/v1/users/${me()}/home/read`, {
        body: { talk: id, talkIndex: String(readIndex) },
        subject: `read talk ${id}`,
        patience: Infinity,
        inBackground: true,
        isWanted: () => me() === reader,
      }).catch(() => (readIndex = before)); // the next message or scrolling tries again
    }
  }

  function reveal() {
    log.lastArticle?.focus({ preventScroll: true });
    toEnd();
  }

  /** Takes away all of a talk that the reader has left, here or on another device. */
  function close() {
    endDrafts(storedDrafts().filter(draft => draft.talk === id));
    unsentMessages()
      .filter(entry => entry.talk === id)
      .forEach(discard);
    isClosed = true;
    element.replaceChildren();
    if (element.isConnected) {
      element.remove();
      say(t('You left the conversation'));
      go('/messages', { replace: true });
    }
  }

  const isAmong = message => placeFor({ people: namedIn([message]) }) === placeFor({ people: talk.people });

  function receive({ detail: message }) {
    if (message.talk !== id) {
      return;
    } else if (message.kind === 'LEFT' && message.author === me()) {
      return close();
    }
    log.steadily(() => (message.kind === 'DELETED' ? log.remove(message.index) : log.add([message])));
    markRead();
    if (message.kind === 'LEFT' || (message.kind === 'TEXT' && !isAmong(message))) {
      outdate();
    }
  }

  const forgetDeleted = ({ detail }) => deletedUserIn(detail) && log.steadily(() => log.removeAllBy(deletedUserIn(detail)));

  /** Shows the first unread message if it is not on the screen together with the newest one. */
  function arrive() {
    toEnd();
    if (log.line.isConnected) {
      log.line.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    }
    if (location.hash === '#write') {
      history.replaceState(null, '', location.pathname);
      write();
    }
  }

  // A form that grows must not cover the newest message.
  let footerHeight;
  new ResizeObserver(() => {
    const height = footer.offsetHeight;
    if (footerHeight && height > footerHeight) {
      scrollBy({ top: height - footerHeight, behavior: 'instant' });
    }
    footerHeight = height;
  }).observe(footer);
  form.addEventListener('keydown', event => event.key === 'Escape' && reveal());

  // A refusal and each of the others may change who is here, or whether the reader can write.
  const refusals = () => unsentMessages().filter(entry => entry.talk === id && entry.state === 'refused').length;
  const goneTicks = () => first.talk.people.map(name => knownOf(name).goneAt);
  onChange(element, () => [news, refusals(), community.messages, goneTicks()], refresh);
  const endHearing = hear({ message: receive, live: forgetDeleted, listening: outdate });
  if (news) {
    refresh();
  }
  const endWatching = onDocument(['scroll', 'visibilitychange'], markRead);
  log.renew(first, []);
  log.drawLineBehind(readIndex);
  drawPeople(first);
  if (talk.readOnly) {
    refreshCommunity(); // its setting is the reason
  }
  return {
    title: t('Conversation'), // browsers keep titles in their history, so it names nobody
    id,
    element,
    keys: { r: write, '.': reveal },
    shown: () => {
      if (isClosed) {
        return tell('redraw');
      } else if (!wasShown) {
        wasShown = true;
        arrive();
      }
      form.resume();
      markRead();
    },
    end: () => {
      endHearing();
      endWatching();
    },
  };
}
