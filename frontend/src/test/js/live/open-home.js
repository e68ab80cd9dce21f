/** A tab that shows Home, and whose stream the test writes. */
import { Browser, settle } from '../browser.js';
import '../views.js';

const TOGETHER_MS = 300;
const PARTS = ['announcement', 'compose', 'moderation', 'pin', 'policy', 'poll', 'sheet', 'quote'];

export class OpenHome {
  browser = new Browser();
  /** @type {Error[]} those that the page has survived */
  errors = [];
  /** @type {object[]} the requests for a stream */
  streams = [];

  static async open() {
    const home = new OpenHome();
    home.browser.onError = error => home.errors.push(error);
    home.tab = home.browser.open();
    const { document } = home.tab.window;
    Object.assign(home.tab.window, { requestAnimationFrame() {}, matchMedia: () => ({}) });
    document.documentElement.dataset.pictureTypes = 'image/png';
    home.net = await home.tab.load('transport/call.js', 'transport/hosts.js', 'transport/stream.js');
    // With these modules loaded, a post is drawn whole in one step.
    const { parts } = await home.tab.load(
      'features/post/parts.js',
      ...PARTS.map(name => `features/${name}/register.js`),
    );
    await home.tab.load('features/sheet/view.js');
    document.querySelector('link').dispatchEvent(new document.defaultView.Event('load'));
    await Promise.all(parts.map(part => part.prepare?.([{ poll: { sheet: {} }, quoteOf: '1' }])));
    home.view = (await home.tab.load('features/timeline/home.js')).homeView({ place: undefined, onwaiting() {} });
    document.body.append(home.view.element);
    await home.#serve();
    home.view.shown();
    return home;
  }

  /** Sends parts of the stream, and lets the page take their posts. @param {(string | Uint8Array)[]} parts */
  async send(...parts) {
    for (const part of parts) {
      await this.streams.at(-1).emit(part);
    }
    await this.browser.advance(TOGETHER_MS);
    await this.#serve();
  }

  /** Does the same, and shows the posts that wait. @param {(string | Uint8Array)[]} parts */
  async receive(...parts) {
    await this.send(...parts);
    this.view.feed.reveal();
    await this.#serve();
  }

  /** The texts of the timeline's posts and placeholders, newest first. */
  get texts() {
    const articles = [...this.view.feed.element.querySelectorAll('article')];
    return articles.map(article => (article.querySelector('.text') ?? article).textContent);
  }

  async #serve() {
    for (await settle(); this.browser.requests.length;) {
      const request = this.browser.requests.shift();
      if (request.url.pathname.endsWith('/events')) {
        this.streams.push(request);
      } else {
        await request.answer({ posts: [], users: [], groups: [], cursor: 'c1.0.0' });
      }
    }
  }
}
