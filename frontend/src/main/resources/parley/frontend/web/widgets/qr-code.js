/** Draws a QR code that a host has encoded. */

const SVG = 'http://www.w3.org/2000/svg';
/** Scanners need this many light modules around a code. */
const QUIET_ZONE = 4;

/** @param {string[]} rows "1" is a dark module */
export function qrCode(rows) {
  const runs = rows.flatMap((row, y) =>
    [...row.matchAll(/1+/g)].map(run => `M${run.index} ${y}h${run[0].length}v1H${run.index}z`),
  );
  const modules = document.createElementNS(SVG, 'path');
  modules.setAttribute('d', runs.join(''));
  const side = rows.length + 2 * QUIET_ZONE;
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('viewBox', `${-QUIET_ZONE} ${-QUIET_ZONE} ${side} ${side}`);
  svg.classList.add('qr-code');
  svg.append(modules);
  return svg;
}
