/** Lets a tab read text files. */

const MARKS = { efbbbf: 'utf-8', fffe: 'utf-16le', feff: 'utf-16be' };

/** Follows the File API: a byte order mark comes first, and then the label. */
class FileReader {
  /** @param {Blob} blob @param {string} label */
  async readAsText(blob, label) {
    const bytes = Buffer.from(await blob.arrayBuffer());
    const mark = Object.keys(MARKS).find(hex => bytes.toString('hex', 0, 3).startsWith(hex));
    this.result = new TextDecoder(MARKS[mark] ?? label).decode(bytes);
    this.onload();
  }
}

/** @param {{window: object}} tab */
export const allowFiles = tab => Object.assign(tab.window, { FileReader, TextDecoder, TextEncoder });
