/** Lets other features add to a post. Each has a `register.js` for that, which `shell/reading.js` imports. */

/** @typedef {import('../../store/posts.js').Post} Post */
/** @typedef {import('../../store/posts.js').Entry} Entry */
/** @typedef {Record<string, any>} Content the text, files and poll of a post, a message or a draft */

/**
 * @typedef {object} MenuItem
 * @property {number} rank its place in the menu
 * @property {string} action names it for styles, keys and tests
 * @property {string} icon
 * @property {string} label
 * @property {(post: Post, article: HTMLElement) => unknown} run gets the post as it is at the tap
 * @property {Record<string, unknown>} [attributes]
 */

/**
 * Labels and menus are asked again after each change of the store. They are redrawn if they differ.
 *
 * @typedef {object} Part
 * @property {(content: Content, context: string | undefined) => Element | false | undefined} [body] stands below the text
 * @property {(post: Post) => {look: string, icon: string, text: string} | false} [label]
 * @property {(entry: Entry) => Element | false} [footer] stands above the buttons
 * @property {(post: Post) => (MenuItem | false)[]} [menu] only members get these
 * @property {(post: Post) => MenuItem[]} [boostMenu]
 * @property {(post: Post, article: HTMLElement, button: HTMLElement) => unknown} [reply]
 * @property {(posts: Post[]) => unknown} [prepare] loads what `body` needs, before a list shows these posts
 */

/** @type {Part[]} */
export const parts = [];

/** @param {Part} part */
export const addToPosts = part => parts.push(part);
