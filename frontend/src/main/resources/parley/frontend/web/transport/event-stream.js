/**
 * Parses server-sent events by the rules of the HTML standard. The page cannot use EventSource, which sends no
 * Authorization header and chooses its own host and time to reconnect.
 */

/**
 * @typedef {object} StreamEvent
 * @property {string} type
 * @property {string} data
 * @property {string} id the stream's latest id; empty before the first one
 */

/** Unicode's other line breaks are ordinary text here. */
const LINE_END = /\r\n|\r|\n/;

export class EventStreamParser {
  /** The delay that the host has set for a reconnection; 0 if it has set none. */
  retryMs = 0;
  /** The interval of heartbeats that the host has announced last; 0 if it has announced none. */
  heartbeatMs = 0;
  #unfinishedLine = '';
  #endedWithReturn = false;
  #id = '';
  #type = '';
  /** @type {string[]} */
  #data = [];

  /**
   * Takes the next part of a stream, and returns the events that it completes.
   *
   * @param {string} part decoded, without the byte order mark, and not empty
   * @returns {StreamEvent[]}
   */
  push(part) {
    const lines = part.slice(this.#endedWithReturn && part[0] === '\n' ? 1 : 0).split(LINE_END);
    this.#endedWithReturn = part.endsWith('\r');
    lines[0] = this.#unfinishedLine + lines[0];
    this.#unfinishedLine = lines.pop() ?? '';

    const events = [];
    for (const line of lines) {
      if (line) {
        this.#readField(line);
      } else {
        if (this.#data.length) {
          events.push({ type: this.#type || 'message', data: this.#data.join('\n'), id: this.#id });
        }
        this.#type = '';
        this.#data = [];
      }
    }
    return events;
  }

  /** A comment is a field without a name. @param {string} line */
  #readField(line) {
    const [name] = line.split(':', 1);
    const value = line.slice(name.length + 1).replace(/^ /, '');
    if (name === 'data') {
      this.#data.push(value);
    } else if (name === 'event') {
      this.#type = value;
    } else if (name === 'id' && !value.includes('\0')) {
      this.#id = value;
    } else if (name === 'retry' && /^\d+$/.test(value)) {
      this.retryMs = Number(value);
    } else if (name === '' && /^heartbeat \d+$/.test(value)) {
      this.heartbeatMs = Number(value.split(' ')[1]);
    }
  }
}
