/** The rules for the page's folders and imports. design/contributors/web-ui.md explains them. */
import { posix } from 'node:path';
import ts from 'typescript';

/** From the bottom to the top. A script at the root is above them all. */
const LAYERS = ['i18n', 'base', 'transport', 'store', 'widgets', 'drafts', 'features', 'shell'];
const ENTRY_POINTS = ['api.js', 'app.js', 'worker.js'];
/** These alone may open a connection. The last two belong to other pages. */
const MAY_CONNECT = /^(transport\/|shell\/boot\.js|api\.js|features\/entrance\/authorize\.js)/;

const layerOf = file => (file.includes('/') ? LAYERS.indexOf(file.split('/')[0]) : LAYERS.length);
const folderOf = file => file.split('/', file.startsWith('features/') ? 2 : 1).join('/');

/** Returns a circle in a graph, as a path that ends where it begins. @param {Map<string, Set<string>>} graph */
function circleIn(graph, path = [], done = new Set()) {
  for (const next of path.length ? (graph.get(path.at(-1)) ?? []) : graph.keys()) {
    const circle = path.includes(next)
      ? [...path.slice(path.indexOf(next)), next]
      : !done.has(next) && circleIn(graph, [...path, next], done);
    if (circle) {
      return circle;
    }
    done.add(next);
  }
}

/** Returns what breaks the rules. Lazy imports count, and types in comments do not. @param {Record<string, string>} sources by path */
export function problemsIn(sources) {
  const problems = [];
  const graph = new Map();
  for (const [file, source] of Object.entries(sources)) {
    if (layerOf(file) < 0 || !(file.includes('/') || ENTRY_POINTS.includes(file))) {
      problems.push(`${file} is in no layer. Move it into one of: ${LAYERS.join(', ')}.`);
    }
    if (!MAY_CONNECT.test(file) && /(?<![.#\w])fetch\(|new (XMLHttpRequest|EventSource|WebSocket)\b/.test(source)) {
      problems.push(`${file} opens a connection. Use transport/.`);
    }
    for (const { fileName } of ts.preProcessFile(source).importedFiles) {
      const target = posix.join(posix.dirname(file), fileName);
      if (layerOf(target) > layerOf(file)) {
        problems.push(`${file} imports ${target} from a higher layer. Let that one register itself.`);
      } else if (folderOf(target) !== folderOf(file)) {
        graph.set(folderOf(file), (graph.get(folderOf(file)) ?? new Set()).add(folderOf(target)));
      }
    }
  }
  const circle = circleIn(graph);
  return circle ? [...problems, `These folders import each other: ${circle.join(' → ')}.`] : problems;
}
