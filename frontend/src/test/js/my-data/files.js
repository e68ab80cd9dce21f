/** Lets a tab read text files. */

const MARKS = { efbbbf: 'utf-8', fffe: 'utf-16le', feff: 'utf-16be' };

/** Follows the File API: a byte order mark comes first, then a known label, and then UTF-8. */
class FileReader {
  /** @param {Blob} blob @param {string | null} label */
  async readAsText(blob, label) {
    const bytes = Buffer.from(await blob.arrayBuffer());
    const mark = Object.keys(MARKS).find(hex => bytes.toString('hex', 0, 3).startsWith(hex));
    const decoder = new TextDecoder(MARKS[mark] ?? label?.match(/^windows-1252$/i)?.[0] ?? 'utf-8');
    // Unless it streams, Node 20 decodes Windows-1252 as Latin-1.
    this.result = decoder.decode(bytes, { stream: true }) + decoder.decode();
    this.onload();
  }
}

/** @param {{window: object}} tab */
export const allowFiles = tab => Object.assign(tab.window, { FileReader, TextDecoder, TextEncoder, atob });
