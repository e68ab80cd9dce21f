/** The list of the reader's talks, and the view for a new message. People read "conversation" for a talk. */
import { inTurn } from '../../base/async.js';
import { hear } from '../../base/events.js';
import { changed, onChange } from '../../base/follow.js';
import { draftIn } from '../../drafts/draft.js';
import { placeFor } from '../../drafts/records.js';
import { rich, t } from '../../i18n/translate.js';
import { introduce } from '../../store/people.js';
import { call, path, query } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { actionButton, problemText } from '../../widgets/action.js';
import { h, icon, setRows, timeOf } from '../../widgets/dom.js';
import { nameLabel, nameParts } from '../../widgets/person.js';
import { mediaName } from '../../widgets/pictures.js';
import { Recipients } from '../completion/recipients.js';
import { addressTo } from '../compose/composer.js';
import { loadRuleNotice } from '../retention/notice.js';
import { messageForm } from './form.js';
import { deletedUserIn, facesOf, namedIn, othersOf, unsentMessageList } from './message.js';
import { messageRuleNotice, messagesAreOff } from './rules.js';
import { talkView } from './talk.js';
import { shortTitle } from './title.js';

const PAGE = 50;
/** The width from which messages.css has room for two panes. */
const WIDE = '(min-width: 79rem)';

const talksAddress = () => path`/v1/users/${me()}/talks`;

/** The view at `/messages`, and at the addresses below it. `part` is a talk, or `new`. `go` shows another view. */
export function messagesView({ part, to = '', go }) {
  if (!token()) {
    return passwordView();
  }
  return !part ? listView(go) : part === 'new' ? newView(namesIn(to), go) : talkWithList(part, go);
}

/**
 * Creates the view of a talk. Only a wide window loads the list beside it.
 *
 * @param {string} index
 * @param {Function} go
 */
async function talkWithList(index, go) {
  const talk = await talkView(index, go);
  if (!matchMedia(WIDE).matches) {
    return talk;
  }
  const list = listView(go, talk.id);
  talk.element.append(list.element);
  return { ...talk, ready: list.ready, end: () => [talk, list].forEach(view => view.end()) };
}

/** Returns the others whom a text such as "@bob, carol" names, each once. */
function namesIn(text) {
  const names = text.match(/[^\s,;\u060C\u061B@\uFF20]+/g) ?? [];
  const byLetters = new Map(names.map(name => [name.toLowerCase(), name]));
  byLetters.delete(me().toLowerCase());
  return [...byLetters.values()];
}

function passwordView() {
  const words = rich(
    'Messages need a password, because anybody can use the name {name} now. Ask an administrator for a link that sets one.',
    { name: me() },
  );
  const title = t('Messages');
  return { title, element: h('div', {}, h('h1', { tabindex: '-1' }, title), h('p', { class: 'notice' }, words)) };
}

// ------------------------------------------------------------ the list

function firstWords({ people, lastMessage: last }) {
  if (!last) {
    return t('No messages');
  }
  const files = last.documents?.[0]?.name ?? (last.pictures.length ? mediaName(last.pictures) : '');
  const text = h('span', { dir: 'auto' }, last.warning || last.text || files);
  if (last.author === me()) {
    return rich('You: {text}', { text });
  }
  return people.join() === last.author ? text : rich('{user}: {text}', { user: nameLabel(last.author), text });
}

function talkRow(talk, current) {
  const { id, people, hiddenPeople, unread, lastMessage } = talk;
  const href = `/messages/${id}`;
  const former = namedIn(lastMessage ? [lastMessage] : []);
  const isPair = people.length === 1 && !hiddenPeople;
  return h(
    'article',
    { class: unread ? 'talk-row unread' : 'talk-row', 'data-talk': id, 'data-opens': href, 'aria-current': id === current && 'true', tabindex: '-1' },
    facesOf(talk),
    h(
      'header',
      {},
      isPair
        ? h('a', { href, class: 'person-link' }, nameParts(people[0]))
        : h('a', { href, class: 'others' }, people.length > 1 ? shortTitle(talk) : othersOf({ ...talk, former })),
      unread && h('span', { class: 'tag' }, t('New')),
      lastMessage?.createTime && timeOf(lastMessage.createTime),
    ),
    h('p', {}, firstWords(talk)),
  );
}

/** Loads the talks with the newest messages, at least so many if the reader has them. */
async function loadTalks(number, reader) {
  const talks = new Map(); // a talk may move while its page is on the way
  let pageToken;
  do {
    const options = { patience: Infinity, isWanted: () => me() === reader };
    const page = await call('GET', talksAddress() + query({ pageSize: PAGE, pageToken, withoutUnread: true }), options);
    page.talks.forEach(talk => talks.set(talk.id, talk));
    pageToken = page.nextPageToken;
  } while (pageToken && talks.size < number);
  await introduce([...talks.values()].flatMap(talk => talk.people));
  return { talks: [...talks.values()], hasMore: Boolean(pageToken) };
}

/** @param {Function} go @param {string} [current] the talk beside which the list stands */
function listView(go, current) {
  const list = h('div', { class: 'list' }, h('div', { class: 'gap' }, t('Loading…')));
  const more = actionButton('more', t('Show more'), showMore, { hidden: true });
  const unsent = unsentMessageList(() => true);
  let wanted = PAGE;
  const reader = me();

  const refresh = inTurn(async () => {
    try {
      const { talks, hasMore } = await loadTalks(wanted, reader);
      setRows(list, talks, talk => talkRow(talk, current));
      if (!talks.length) {
        const words = messagesAreOff() ? t('No messages') : t('No messages yet. Write to one person, or to a few.');
        list.append(h('div', { class: 'nothing' }, words));
      }
      more.hidden = !hasMore;
    } catch (error) {
      list.replaceChildren(h('div', { class: 'nothing sentence' }, problemText(error)));
    }
  });

  async function showMore() {
    const number = list.children.length;
    wanted = number + PAGE;
    await refresh();
    list.children[number]?.focus();
  }

  const begin = h(
    'a',
    { class: 'button primary', href: addressTo([]), 'aria-keyshortcuts': 'm' },
    icon('write'),
    t('New message'),
  );
  const rule = messageRuleNotice(isOff => (begin.hidden = isOff));
  const element = current
    ? h('nav', { class: 'talks', 'aria-label': t('All messages') }, h('header', {}, begin), list, more)
    : h(
        'div',
        { class: 'talks' },
        h('header', {}, h('h1', { tabindex: '-1' }, t('Messages')), begin),
        rule,
        unsent,
        list,
        more,
        loadRuleNotice(),
      );
  let news = 0;
  function outdate() {
    news++;
    changed();
  }
  onChange(element, () => news, refresh);
  return {
    title: t('Messages'),
    element,
    ready: refresh(),
    keys: { m: () => go(addressTo([])) },
    end: hear({
      message: outdate,
      live: ({ detail }) => (detail.inbox || deletedUserIn(detail)) && outdate(),
      listening: outdate,
    }),
  };
}

// ------------------------------------------------------------ a new message

/** Returns the reader's talk with exactly these people; nothing if there is none, or no answer. */
async function talkWith(people) {
  const answer = people.length > 0 && (await call('GET', talksAddress() + query({ people, withoutUnread: true })).catch(() => {}));
  return answer?.talks?.[0];
}

/** Its draft belongs to its recipients. The address follows them, so a reload finds both. */
async function newView(people, go) {
  const kept = draftIn(placeFor({ people }));
  kept.open();
  const known = kept.isEmpty && (await talkWith(people));
  if (known) {
    return { title: t('Messages'), element: h('div'), shown: () => go(`/messages/${known.id}`, { replace: true }) };
  }
  const earlier = h('p', { class: 'muted', role: 'status' });
  let named;
  const addressees = new Recipients(people, async names => {
    named = names;
    form.drawReaders({ people: names });
    if (placeFor({ people: addressees.entered }) !== kept.place && element.isConnected) {
      form.keep();
      history.replaceState(history.state, '', addressTo(addressees.entered));
    }
    earlier.replaceChildren();
    const talk = await talkWith(names);
    if (talk && named === names) {
      const link = parts => h('a', { href: `/messages/${talk.id}` }, parts);
      earlier.append(...rich('This continues <link>your earlier conversation</link>.', { link }));
    }
  });
  const form = messageForm({
    audience: () => ({ people: addressees.entered }),
    destination: async () => {
      const people = await addressees.accepted();
      return people && { people };
    },
  });
  addressees.input.addEventListener('keydown', event => {
    if (event.key === 'Enter' && !event.defaultPrevented) {
      event.preventDefault(); // otherwise the text would get this key
      form.elements.text.focus();
    }
  });
  form.drawReaders({ people: [] });
  const element = h(
    'div',
    { class: 'new-talk' },
    h('h1', { tabindex: '-1' }, t('New message')),
    messageRuleNotice(isOff => (addressees.element.hidden = form.hidden = isOff && kept.isEmpty)),
    addressees.element,
    form,
    earlier,
    unsentMessageList(entry => !entry.talk),
  );

  /** Moves on to the conversation that the reader has begun. Another tab may have sent the message. */
  function onMessage({ detail: message }) {
    const isBegun = message.kind === 'TEXT' && message.author === me() && placeFor({ people: namedIn([message]) }) === kept.place;
    if (isBegun && kept.isEmpty && element.isConnected) {
      go(`/messages/${message.talk}#write`, { replace: true });
    }
  }

  return {
    title: t('New message'),
    element,
    passing: true,
    shown: () => (people.length ? form.elements.text : addressees.input).focus(),
    end: hear({ message: onMessage }),
  };
}
