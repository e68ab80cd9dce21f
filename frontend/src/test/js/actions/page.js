/** The whole page in a tab, a member who uses it, and a host that answers from a table. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Browser, settle } from '../browser.js';
import { allowFiles } from '../my-data/files.js';
import { activate, completeWindow, fire } from './dom.js';
import { PAGE, placesIn } from './sites.js';

const HTML = readFileSync(new URL('index.html', PAGE), 'utf8');
const SETTINGS = { pictureTypes: 'image/png', textBytesMax: '4096', nameBytesMax: '64', takesPasswords: 'true' };

process.env.TZ = 'UTC';

const withoutIncidentals = (name, value) => (name === 'requestId' || name === 'authorTime' ? undefined : value);

/** Writes a request as `PUT /v1/path {name:value}`. */
const describe = ({ method, url, body }) =>
  [method, url.pathname + url.search, body && JSON.stringify(body, withoutIncidentals).replace(/["\\]/g, '')]
    .filter(Boolean)
    .join(' ');

export class Page {
  browser = new Browser();
  tab = this.browser.open();
  document = this.tab.window.document;
  /** @type {'answers' | 'holds writes' | 'is unreachable'} */
  host = 'answers';
  /** The writes that have reached the host. */
  writes = [];
  /** The places in the sources that have made these writes, or the forms that were submitted. */
  places = new Set();
  /** The fields that the member has filled in, with their values. */
  input = new Map();
  #held = [];

  /** @param {Record<string, object | ((request: object) => object)>} answers by path, or by method and path */
  constructor(answers) {
    const { window } = this.tab;
    const { fetch } = window;
    const { createElement } = this.document;
    this.answers = answers;
    this.events = completeWindow(this.tab);
    allowFiles(this.tab);
    window.fetch = (address, options) => {
      const response = fetch(address, options);
      const request = this.browser.requests.at(-1);
      // A probe of a host is not among the requests.
      if (request?.response === response) {
        request.places = options.method === 'GET' ? [] : placesIn(new Error());
      }
      return response;
    };
    this.document.createElement = tag =>
      Object.assign(createElement.call(this.document, tag), tag === 'form' && { places: placesIn(new Error()) });
    this.events.addEventListener('submit', ({ target }) => this.#reach(target.places), true);
  }

  /** @param {string} address */
  async open(address) {
    const { document } = this;
    document.body.innerHTML = HTML.slice(HTML.indexOf('<a class="skip"'), HTML.indexOf('</body>'));
    document.body.append(Object.assign(document.createElement('template'), { id: 'reading-modules' }));
    Object.assign(document.documentElement.dataset, SETTINGS);
    this.tab.window.history.replaceState(null, '', address);
    // The router gives up preloading all modules at this failure. That saves most of the test's time.
    (await this.tab.load('transport/modules.js')).onDemand(() => assert.fail());
    const { show, go } = await this.tab.load('shell/router.js', 'shell/session.js');
    this.go = address => {
      this.input.clear();
      go(address);
    };
    show(new URL(this.tab.window.location));
    await this.wait(1_000);
  }

  #reach(places = []) {
    for (const place of places) {
      this.places.add(place);
    }
  }

  #answer(request) {
    const { method, url, body } = request;
    const resource = this.answers[url.pathname];
    const answer = this.answers[`${method} ${url.pathname}`] ?? resource ?? {};
    const json = typeof answer === 'function' ? answer(request) : { ...answer, ...(answer === resource && body) };
    return request.answer(structuredClone(json), json.reason ? json.status : 200);
  }

  async #serve(request) {
    if (this.host === 'is unreachable') {
      await request.fail();
    } else if (request.method !== 'GET') {
      this.writes.push(describe(request));
      this.#reach(request.places);
      if (this.host === 'holds writes') {
        this.#held.push(request);
      } else {
        await this.#answer(request);
      }
    } else if (!request.url.pathname.endsWith('/events')) {
      await this.#answer(request);
    }
  }

  /** Lets time pass, in which the host serves the requests. @param {number} ms */
  async wait(ms) {
    for (const step of [0, 0, ms]) {
      await this.browser.advance(step);
      for (const link of this.document.head.querySelectorAll('link')) {
        fire(link, 'load');
      }
      while (this.browser.requests.length) {
        await this.#serve(this.browser.requests.shift());
      }
    }
  }

  /** Refuses the writes that the host has held, because their condition has failed. */
  async refuseHeld() {
    this.host = 'answers';
    for (const request of this.#held.splice(0)) {
      await request.answer({ reason: 'STATE_CHANGED' }, 412);
    }
  }

  /** Changes what the host has, as another tab of the same browser does. @param {object} [changes] by path */
  async changeElsewhere(changes = {}) {
    for (const [path, change] of Object.entries(changes)) {
      this.answers[path] = { ...this.answers[path], ...change };
    }
    await this.tab.fire('storage', { key: 'parley.write', newValue: 'true' });
    await this.wait(1_000);
  }

  /** Finds what the member can reach: an open dialog covers the rest. A single word is a `data-action`. */
  find(selector) {
    const scope = [...this.document.querySelectorAll('dialog[open]')].at(-1) ?? this.document.querySelector('main');
    return scope.querySelector(/^[a-z-]+$/.test(selector) ? `[data-action=${selector}]` : selector);
  }

  #get(selector) {
    return this.find(selector) ?? assert.fail(`There is no ${selector} in: ${this.text()}`);
  }

  /** Taps, always at the same point of the screen. @param {Element} element */
  tap(element) {
    activate(element, { detail: 1, clientX: 0, clientY: 0, timeStamp: this.browser.clock.now });
    return settle();
  }

  /** Taps a control, or fills in fields by their names. A value also names a radio button, and true a checkbox. */
  async perform(step) {
    if (typeof step === 'string') {
      return this.tap(this.#get(step));
    } else if (typeof step === 'function') {
      return step(this);
    }
    for (const [name, value] of Object.entries(step)) {
      const selector = /^[\w-]+$/.test(name) ? `[name=${name}]` : name;
      const field = this.find(`${selector}[type=radio][value="${value}"]`) ?? this.#get(selector);
      field.focus();
      if (field.matches('[type=radio], [type=checkbox]')) {
        activate(field);
      } else {
        field.value = value;
        fire(field, 'input');
        fire(field, 'change');
      }
      this.input.set(field, [field.value, field.checked]);
    }
  }

  /** Returns whether the browser would ask before a reload. */
  warns() {
    return !fire(this.events, 'beforeunload');
  }

  /** Returns what a reload would keep. */
  stored() {
    return JSON.stringify([this.browser.stored, this.tab.window.sessionStorage]);
  }

  text() {
    return [...this.document.querySelectorAll('#connection, main, dialog, #said, #saving')]
      .map(element => element.textContent)
      .join(' | ');
  }
}
