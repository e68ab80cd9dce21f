/** An administrator's tab, and a host that answers from a table. */
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

export const STATE_CHANGED = [{ reason: 'STATE_CHANGED' }, 412];

/**
 * @param {string[]} modules
 * @param {Record<string, any>} host answers by method and path: a body, a body with a status, or a function of the request
 */
export async function office(modules, host = {}) {
  const browser = new Browser();
  const tab = browser.open();
  const member = memberIn(tab);
  const { document } = tab.window;
  const create = document.createElement;
  // The test's DOM has no layout, and lacks these properties.
  const getBoundingClientRect = () => ({ top: 100, bottom: 200, left: 100, right: 200 });
  document.createElement = tag =>
    Object.assign(create(tag), { getBoundingClientRect }, { input: { value: '' }, dialog: { open: true } }[tag]);
  Object.assign(tab.window, { Blob });
  Object.assign(document.documentElement.dataset, { pictureTypes: 'image/png' });
  const page = await tab.load('store/community.js', ...modules);
  const users = [];
  const community = { standing: 'ADMINISTRATOR', readers: 'MEMBERS', joiners: 'APPROVED', messages: 'ALLOWED' };
  const writes = [];
  const answers = {
    'GET /v1/community': community,
    'GET /v1/users:batchGet': ({ url }) => ({
      users: users.filter(user => url.searchParams.getAll('names').includes(user.name)),
    }),
  };

  /** Answers all requests, and those that follow from them. */
  async function serve(ms = 0) {
    for (await browser.advance(ms); browser.requests.length; await browser.advance(0)) {
      const request = browser.requests.shift();
      const { method, url, body } = request;
      const key = `${method} ${url.pathname}`;
      if (method !== 'GET') {
        writes.push([key + url.search, body].filter(Boolean));
      }
      const answer = host[key] ?? answers[key] ?? users.find(user => key === `GET /v1/users/${user.name}`) ?? {};
      await request.answer(...[typeof answer === 'function' ? answer(request) : answer].flat());
    }
  }

  const find = selector => [...document.querySelectorAll(selector)].at(-1);
  const served = async work => (await Promise.all([work, settle().then(() => serve())]))[0];
  await served(page.learnCommunity());
  return {
    ...{ browser, tab, member, page, host, users, community, writes, serve, served, find },
    text: selector => find(selector)?.textContent,
    show: (...content) => served(document.body.append(...content.flat().filter(Boolean))),
    tap: action => served(find(`[data-action=${action}]`).click()),
    /** Takes an action from the menu in a dialog. */
    pick: value => served(find('dialog').close(value)),
    submit: (form = 'dialog form') => served(member.fire(find(form), 'submit')),
  };
}
