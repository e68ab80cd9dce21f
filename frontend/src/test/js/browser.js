/**
 * A browser for unit tests. Each tab runs the page's real modules with globals of its own. Tabs share the storage and
 * a clock that only the test advances. Each request waits until the test answers it. There is no layout.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import vm from 'node:vm';
import FakeTimers from '@sinonjs/fake-timers';
// The bundled build loads in half the time, and each test file has a process of its own.
import { parseHTML } from 'linkedom/worker';

const PAGE = new URL('../../main/resources/parley/frontend/web/', import.meta.url);

export const HOSTS = ['http://one.test', 'http://two.test', 'http://three.test'];

/** Sets up a tab. Its pauses have no jitter. */
const PRELUDE = `
  globalThis.window = globalThis;
  Math.random = () => 0.5;
  globalThis.CustomEvent = class extends Event {
    constructor(type, { detail }) { super(type); this.detail = detail; }
  };`;

const SESSION_STORAGE = {
  getItem(key) {
    return this[key] ?? null;
  },
  setItem(key, value) {
    this[key] = value;
  },
  removeItem(key) {
    delete this[key];
  },
};

/** Resolves when all work that waits for no timer and no request is done. */
export const settle = () => new Promise(setImmediate);

/** A call of `fetch`. */
class Request {
  #resolve;
  #reject;
  #stream;

  /** @param {string} address @param {RequestInit} options */
  constructor(address, { method = 'GET', headers = {}, body, signal, cache }) {
    Object.assign(this, { method, headers, signal, cache, url: new URL(address), key: headers['Idempotency-Key'] });
    this.body = body && JSON.parse(body);
    this.response = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    signal.addEventListener('abort', () => this.fail());
  }

  /** @param {object} json */
  answer(json, status = 200) {
    this.#resolve({ ok: status === 200, status, json: async () => json, text: async () => JSON.stringify(json) });
    return settle();
  }

  /** Sends a part of an event stream. @param {string | Uint8Array} part */
  emit(part) {
    if (!this.#stream) {
      const start = stream => {
        this.#stream = stream;
      };
      this.#resolve({ ok: true, headers: new Map(), body: new ReadableStream({ start }) });
    }
    this.#stream.enqueue(Buffer.from(part));
    return settle();
  }

  /** Breaks the connection. */
  fail() {
    const error = new TypeError('The connection is lost.');
    this.#reject(error);
    this.#stream?.error(error);
    return settle();
  }
}

class Tab {
  #modules = new Map();
  #events = new EventTarget();
  #observed = new Map();
  isOpen = true;

  /** @param {Browser} browser @param {Record<string, string>} session what its session storage begins with */
  constructor(browser, session) {
    const { clock } = browser;
    const whileOpen = schedule => (work, ms) => schedule(() => this.isOpen && work(), ms);
    const setTimeout = whileOpen(clock.setTimeout);
    const observed = this.#observed;
    const page = parseHTML('<html><body><p id="said"></p></body></html>');
    this.window = vm.createContext({
      ...{ AbortController, Event, EventTarget, TextDecoderStream, TextEncoder, URL, URLSearchParams },
      document: page.document,
      location: new URL(HOSTS[0]),
      navigator: { onLine: true, language: 'en' },
      localStorage: browser.storageFor(this),
      sessionStorage: Object.assign(Object.create(SESSION_STORAGE), session),
      crypto: { getRandomValues: bytes => bytes.fill(++browser.draws) },
      addEventListener: this.#events.addEventListener.bind(this.#events),
      removeEventListener: this.#events.removeEventListener.bind(this.#events),
      Date: clock.Date,
      setTimeout,
      setInterval: whileOpen(clock.setInterval),
      clearTimeout: clock.clearTimeout,
      clearInterval: clock.clearInterval,
      AbortSignal: {
        timeout(ms) {
          const controller = new AbortController();
          setTimeout(() => controller.abort(), ms);
          return controller.signal;
        },
      },
      fetch(address, options) {
        const request = new Request(address, options);
        (/^\/(livez|readyz)$/.test(request.url.pathname) ? browser.probes : browser.requests).push(request);
        return request.response;
      },
      queueMicrotask,
      MutationObserver: page.MutationObserver,
      reportError: error => browser.onError(error),
      innerHeight: 800,
      scrollY: 0,
      scrollBy() {},
      scrollTo() {},
      getSelection: () => ({ isCollapsed: true }),
      IntersectionObserver: class {
        constructor(listener) {
          this.observe = element => observed.set(element, listener);
          this.unobserve = element => observed.delete(element);
        }
      },
    });
    vm.runInContext(PRELUDE, this.window);
  }

  /** Returns the exports of one or more modules. @param {string[]} names their paths in the page's folder */
  async load(...names) {
    const all = [];
    for (const name of names) {
      all.push((await this.#evaluate(new URL(name, PAGE))).namespace);
    }
    const getters = all.flatMap(exports =>
      Object.keys(exports).map(name => [name, { enumerable: true, get: () => exports[name] }]),
    );
    return Object.defineProperties({}, Object.fromEntries(getters));
  }

  /** @param {URL} url */
  async #evaluate(url) {
    const module = this.#module(url);
    if (module.status === 'unlinked') {
      await module.link((imported, { identifier }) => this.#module(new URL(imported, identifier)));
    }
    await module.evaluate();
    return module;
  }

  /** @param {URL} url */
  #module(url) {
    if (!this.#modules.has(url.href)) {
      const initializeImportMeta = meta => Object.assign(meta, { url: url.href });
      const importModuleDynamically = imported => this.#evaluate(new URL(imported, url));
      const options = { context: this.window, identifier: url.href, initializeImportMeta, importModuleDynamically };
      this.#modules.set(url.href, new vm.SourceTextModule(readFileSync(url, 'utf8'), options));
    }
    return this.#modules.get(url.href);
  }

  /** Dispatches an event at the window. @param {string} type */
  fire(type, fields = {}) {
    this.#events.dispatchEvent(Object.defineProperties(new Event(type), Object.getOwnPropertyDescriptors(fields)));
    return settle();
  }

  /** Tells an element's observer that it is near the screen. @param {Element} target @param {number} top in pixels */
  approach(target, top) {
    this.#observed.get(target)([{ target, isIntersecting: true, boundingClientRect: { top, bottom: top + 50 } }]);
    return settle();
  }

  crash() {
    this.isOpen = false;
  }

  async close() {
    await this.fire('pagehide');
    this.crash();
  }
}

/** Ann is signed in, and the page knows three hosts. */
export class Browser {
  #tabs = [];
  clock = FakeTimers.createClock(Date.UTC(2026, 0, 1));
  stored = { 'parley.session': '{"name":"ann","token":"secret"}', 'parley.hosts': JSON.stringify(HOSTS) };
  /** @type {Request[]} those that the test has not taken yet */
  requests = [];
  /** @type {Request[]} the requests for `/livez` and `/readyz`. Unless a test answers them, no call is hedged */
  probes = [];
  draws = 0;
  /** Takes the errors that a page survives. Unless a test expects them, they fail it. @param {Error} error */
  onError = error => {
    setImmediate(assert.ifError, error);
  };

  /** @param {Tab} [original] the tab that is reloaded or duplicated */
  open(original) {
    this.#tabs.push(new Tab(this, original?.window.sessionStorage));
    return this.#tabs.at(-1);
  }

  /** @param {number} ms */
  async advance(ms) {
    await this.clock.tickAsync(ms);
    await settle();
  }

  /** Takes the only new request. */
  take() {
    assert.equal(this.requests.length, 1, `expected one request, got [${this.requests.map(each => each.url)}]`);
    return this.requests.pop();
  }

  /** Requires that no tab sends anything for this long. */
  async assertSilent(ms = 120_000) {
    await this.advance(ms);
    assert.deepEqual(
      this.requests.map(each => `${each.method} ${each.url}`),
      [],
    );
  }

  /** Returns a tab's `localStorage`. Only the other tabs hear of its changes. @param {Tab} writer */
  storageFor(writer) {
    const getItem = key => this.stored[key] ?? null;
    const setItem = (key, newValue) => {
      if (newValue === getItem(key)) {
        return;
      }
      if (newValue === null) {
        delete this.stored[key];
      } else {
        this.stored[key] = newValue;
      }
      for (const tab of this.#tabs.filter(tab => tab !== writer)) {
        tab.window.setTimeout(() => tab.fire('storage', { key, newValue }));
      }
    };
    const methods = { getItem, setItem, removeItem: key => setItem(key, null) };
    return new Proxy(this.stored, { get: (_, name) => methods[name] });
  }
}
