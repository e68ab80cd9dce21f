// The browser's half of Phone.java. It runs before the scripts of each page.
(() => {
  const ATTRIBUTES = ['aria-label', 'aria-description', 'title', 'placeholder', 'alt', 'label'];
  /** Commands, addresses and the hosts' diagnostics. A `bdi` is checked, because it may hold a fallback text. */
  const UNTRANSLATED = 'script, style, noscript, code, kbd, [translate=no]:not(bdi, time), [lang=en]';

  let requests = 0;
  const send = fetch;
  window.fetch = (...parameters) => {
    // Saving the page for outages has no deadline, and no view waits for it.
    if (String(parameters[0]).startsWith(`${location.origin}/static/`)) {
      return send(...parameters);
    }
    requests++;
    return send(...parameters).finally(() => requests--);
  };
  performance.setResourceTimingBufferSize(10_000);

  // Dates, units and lists come from Intl. In Cyrillic letters, they differ from hard-coded English.
  const cyrillic = ([locale, ...rest]) => [String(locale) === 'en-XA' ? 'uk' : locale, ...rest];
  for (const name of ['DateTimeFormat', 'ListFormat', 'NumberFormat', 'RelativeTimeFormat']) {
    Intl[name] = new Proxy(Intl[name], { construct: (Format, parameters) => new Format(...cyrillic(parameters)) });
  }
  Number.prototype.toLocaleString = function (...parameters) {
    return new Intl.NumberFormat(...parameters).format(this);
  };

  /** @param {string} text */
  const plain = text => text.replace(/[\u200F\u2068\u2069]/g, '').replace(/\s+/g, ' ');

  /**
   * Returns the rendered matches, or none while the previous view is still on the screen.
   * @param {string} selector
   */
  const shown = selector =>
    document.querySelector('main[aria-busy]')
      ? []
      : [...document.querySelectorAll(selector)].filter(element => element.checkVisibility());

  /**
   * Opens a control's menu, scrolls to the control, and focuses and returns it unless it is disabled or covered.
   * @param {string} selector
   */
  function reach(selector) {
    if (!shown(selector).length) {
      shown('[data-menu][aria-expanded=false]')
        .find(button => button.nextElementSibling.querySelector(selector))
        ?.click();
    }
    const [element] = shown(selector);
    if (!element || element.disabled) {
      return undefined;
    }
    element.scrollIntoView({ block: 'center', behavior: 'instant' });
    const [{ x, y, width, height }] = element.getClientRects();
    if (!element.contains(document.elementFromPoint(x + width / 2, y + height / 2))) {
      return undefined;
    }
    element.focus();
    return element;
  }

  /**
   * Returns the texts, also hidden ones, that have Latin letters outside the pseudo-language's brackets.
   * @param {string} names a pattern for the names that may stand there
   */
  function outsideCatalogue(names) {
    const found = [];
    function scan(place, text, depth = 0) {
      let outside = '';
      for (const character of text) {
        depth += (character === '⟦') - (character === '⟧');
        outside += depth ? ' ' : character;
      }
      if (/[a-z]/i.test(outside.replace(new RegExp(names, 'g'), ''))) {
        found.push(`${place}: ${text.trim()}`);
      }
      return depth;
    }
    function visit(element) {
      for (const name of ATTRIBUTES) {
        scan(`${element.localName}[${name}]`, element.getAttribute(name) ?? '');
      }
      if (element.matches(UNTRANSLATED)) {
        return;
      }
      for (const part of ['::before', '::after']) {
        scan(element.localName + part, getComputedStyle(element, part).content.match(/".*"/)?.[0] ?? '');
      }
      for (const child of element.childNodes) {
        if (child instanceof Text) {
          depth = scan(element.localName, child.data, depth);
        } else if (child instanceof Element) {
          visit(child);
        }
      }
    }
    let depth = 0; // a sentence may span several elements
    visit(document.documentElement);
    return depth ? [...found, 'unbalanced brackets'] : found;
  }

  window.phone = {
    outsideCatalogue,
    isIdle: () => !requests && !document.querySelector('main[aria-busy], body.starting'),
    requests: () =>
      performance
        .getEntriesByType('resource')
        .map(entry => `${entry.responseStatus} ${new URL(entry.name).pathname.replace(/^\/static\/\w+/, '')}`),
    // Dialogs and posts scroll or clip their content, so a long word there does not widen the page.
    overflowing: () =>
      shown('html, dialog, article, #navigation')
        .filter(element => element.scrollWidth > element.clientWidth + 1)
        .map(element => `${element.localName}: ${plain(element.innerText)}`),
    count: selector => shown(selector).length,
    shows: (selector, text) => shown(selector).some(element => plain(element.textContent).includes(plain(text))),
    tap(selector) {
      const element = reach(selector);
      element?.click();
      return Boolean(element);
    },
    select(selector, value) {
      const element = reach(selector);
      if (element) {
        element.value = value;
      }
      return element?.value === value && element.dispatchEvent(new Event('input', { bubbles: true }));
    },
    fill(selector, text) {
      const element = reach(selector);
      element?.select();
      return Boolean(element) && document.execCommand('insertText', false, text);
    },
  };
})();
