/** Carries what happens between modules. State needs no event: it belongs in the store, and views follow it. */

/**
 * Every event, with its `detail`.
 *
 * @typedef {object} Events
 * @property {undefined} session the reader has signed in or out
 * @property {undefined} unproven a host no longer accepts the token
 * @property {undefined} denied a host has refused something, so the reader's standing may have changed
 * @property {string} login asks for a sign-in, with the username to fill in
 * @property {string} open asks to go to an address
 * @property {string | false | undefined} redraw asks to create the view again, or to replace it by that of an address
 * @property {undefined} outdated the views behind the back button list other things now
 * @property {undefined} stale so does Home
 * @property {Record<string, any>} live a WatchHomeTimelineResponse from the stream. It also has its post's `entry`, and `isInboxChanged`
 * @property {undefined} listening the stream may have missed events, so their owners read them again
 * @property {any} posted the entry of a post that the cluster has taken from the outbox
 * @property {Record<string, any>} message a TalkMessage, from the stream or by the reader
 * @property {string} membership the reader's role in this group, or her right to post there, has changed
 */

const bus = new EventTarget();

/** @template {keyof Events} Type @param {Type} type @param {Events[Type]} [detail] */
export function tell(type, detail) {
  bus.dispatchEvent(new CustomEvent(type, { detail }));
}

/** @param {EventTarget} target @param {[string, any][]} listeners by type */
function subscribe(target, listeners) {
  for (const [type, listener] of listeners) {
    target.addEventListener(type, listener);
  }
  return () => {
    for (const [type, listener] of listeners) {
      target.removeEventListener(type, listener);
    }
  };
}

/**
 * Listens to several types of events. Returns a function that ends this.
 *
 * @param {{[Type in keyof Events]?: (event: CustomEvent<Events[Type]>) => unknown}} listeners
 */
export const hear = listeners => subscribe(bus, Object.entries(listeners));

/** Does the same for events of the browser. @param {string[]} types @param {(event: Event) => unknown} listener */
export const onDocument = (types, listener) =>
  subscribe(
    document,
    types.map(type => [type, listener]),
  );
