/** The composer's link to a new post's policies. */
import { onDemand } from '../../transport/modules.js';
import { actionButton } from '../../widgets/action.js';
import { offerFor, offerTitle, policySummary } from './rules.js';

const importPolicy = onDemand(() => import('./dialog.js'));

/** @typedef {import('./rules.js').Policies} Policies */

/** A draft keeps its limits even while the community's settings are unknown, as in an outage. */
export class PolicyChoice {
  /** @type {Policies} */
  #policies = {};
  #destination;
  #onchange;

  button = actionButton('choose-policy', '', () => this.#choose(), {
    type: 'button',
    class: 'link',
    'aria-haspopup': 'dialog',
  });

  /**
   * @param {() => Record<string, any>} destination returns the post's audience, and what it answers
   * @param {() => void} onchange
   */
  constructor(destination, onchange) {
    this.#destination = destination;
    this.#onchange = onchange;
  }

  /** The choices that apply to the present audience. @returns {Policies} */
  get chosen() {
    const { reply, quote } = offerFor(this.#destination());
    const { replyPolicy, quotePolicy } = this.#policies;
    return { ...(reply && replyPolicy && { replyPolicy }), ...(quote && quotePolicy && { quotePolicy }) };
  }

  /** @param {Policies} draft */
  show({ replyPolicy, quotePolicy }) {
    this.#policies = { replyPolicy, quotePolicy };
    this.draw();
  }

  draw() {
    const title = offerTitle(offerFor(this.#destination()));
    const summary = policySummary(this.chosen);
    this.button.hidden = !title;
    this.button.textContent = summary || title;
    this.button.classList.toggle('limited', Boolean(summary));
  }

  async #choose() {
    const { chooseForDraft } = await importPolicy();
    await chooseForDraft(offerFor(this.#destination()), this.chosen, changes => {
      this.show({ ...this.#policies, ...changes });
      this.#onchange();
    });
  }
}
