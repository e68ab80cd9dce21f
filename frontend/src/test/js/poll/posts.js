/** Shows posts with polls and sign-up sheets in the tabs of `browser.js`. */
import { Browser } from '../browser.js';
import { memberIn } from '../forms.js';

/** Opens a tab that has the module for a kind of poll, and a member who uses it. */
export async function openTab(kind = 'sheet') {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  document.documentElement.dataset.pictureTypes = 'image/png';
  const { Element, HTMLElement } = document.defaultView;
  Object.assign(Element.prototype, { scrollIntoView() {}, getBoundingClientRect: () => ({ top: 100, bottom: 200 }) });
  Object.assign(tab.window, { HTMLElement });
  const member = memberIn(tab);
  const page = await tab.load('store/posts.js', `features/${kind}/view.js`);
  return {
    ...{ browser, tab, document, page, ...member },
    /** Stores a post as a list brings it, and adds its poll to the page. */
    show(post) {
      page.learnPosts({ posts: [post] });
      const form = (page.sheetOf ?? page.pollOf)(page.postAt(post.index));
      document.body.append(form);
      return form;
    },
    /** Takes the newest request whose path ends like this. */
    take(ending) {
      const at = browser.requests.findLastIndex(({ url }) => url.pathname.endsWith(ending));
      return at < 0 ? undefined : browser.requests.splice(at, 1)[0];
    },
    confirm: () => member.fire(document.querySelector('dialog form'), 'submit'),
  };
}
