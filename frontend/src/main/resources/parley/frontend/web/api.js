/** Lists the calls of the HTTP interface, from its own description, and lets people try them. */
import { h } from './widgets/dom.js';
import { field, form } from './widgets/form.js';
import { refuseExposedSecrets } from './transport/call.js';
import { token } from './transport/session.js';

const SHOWN_MAX = 200_000;

let description;

/** Follows a `$ref`. */
const resolve = part =>
  part?.$ref
    ? part.$ref
        .slice(2)
        .split('/')
        .reduce((found, name) => found[name], description)
    : part;

const firstSentence = text => text.split(/\.\s/, 1)[0].replace(/\.?$/, '.');

/** Converts a line of text. Words in backticks become code. */
const marked = line => line.split('`').map((part, i) => (i % 2 ? h('code', {}, part) : part));

/**
 * Converts a description into paragraphs. An indented line is an item of a list, and begins with a term. Lines that are
 * indented further continue it.
 */
function prose(text) {
  const lines = text.replace(/\n {4,}/g, ' ').split('\n');
  return h(
    'div',
    { class: 'description' },
    lines
      .filter(line => line.trim())
      .map(line => {
        const [, term, rest] = line.match(/^ {2}(\S+) +(.*)$/) ?? [];
        return term ? h('p', { class: 'item' }, h('code', {}, term), ' ', marked(rest)) : h('p', {}, marked(line));
      }),
  );
}

/** Returns an example for a schema. */
function example(schema) {
  const { type, format, properties } = resolve(schema);
  if (type === 'object') {
    return Object.fromEntries(Object.entries(properties).map(([name, value]) => [name, example(value)]));
  }
  return format === 'date-time' ? '2026-01-31T12:00:00Z' : format ? '1' : 'text';
}

/** Returns whether people enter such a field of a body as JSON. */
const takesJson = schema => ['object', 'array'].includes(resolve(schema).type);

/** Returns the schema of a JSON body, if the operation has one. */
const bodyOf = operation => resolve(operation.requestBody?.content['application/json']?.schema);

function input({ name, in: place, schema, required, description }) {
  const { type, format, enum: names } = resolve(schema);
  const kinds = { array: 'one or more, comma-separated', boolean: 'true or false' };
  const kind = !place && takesJson(schema) ? 'JSON' : (kinds[type] ?? names?.join(', ') ?? format);
  const secret = /password/i.test(name) && 'password';
  return field(
    [h('bdi', {}, name), required && ' (required)'].filter(Boolean),
    h('input', { name, type: secret || 'text', placeholder: kind, autocomplete: 'off' }),
    description,
  );
}

/** Puts each value into the part of the request that the description names. */
function request(operation, path, values) {
  const query = new URLSearchParams();
  /** @type {Record<string, string>} */
  const headers = {};
  for (const { name, in: place, schema } of operation.parameters ?? []) {
    if (place === 'path') {
      path = path.replace(`{${name}}`, encodeURIComponent(values[name]));
    } else if (place === 'header' && values[name]) {
      headers[name] = values[name];
    } else if (values[name]) {
      const all = schema.type === 'array' ? values[name].split(',') : [values[name]];
      all.forEach(value => query.append(name, value.trim()));
    }
  }
  const [type] = Object.keys(operation.requestBody?.content ?? {});
  const body = bodyOf(operation);
  const given = Object.entries(body?.properties ?? {})
    .filter(([name]) => values[name])
    .map(([name, schema]) => `"${name}":${takesJson(schema) ? values[name] : JSON.stringify(values[name])}`);
  return {
    address: String(query) ? `${path}?${query}` : path,
    headers,
    type: values.file ? values.file.type : type,
    body: values.file ?? (body ? `{${given.join(',')}}` : values.lines),
  };
}

/** Shows an answer while it arrives. It may be endless. */
async function show(response, shown) {
  const status = `${response.status} ${response.statusText}\n\n`;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    text = (text + part.value).slice(-SHOWN_MAX);
    shown.textContent = status + text;
  }
  const isJson = response.headers.get('content-type') === 'application/json';
  shown.textContent = status + (isJson ? JSON.stringify(JSON.parse(text), null, 2) : text);
}

function trial(operation, method, path, credentials) {
  const shown = h('pre', { hidden: true, tabindex: '0', 'aria-live': 'polite' });
  const body = bodyOf(operation);
  const content = operation.requestBody?.content ?? {};
  const fields = [
    ...(operation.parameters ?? []).map(input),
    ...Object.entries(body?.properties ?? {}).map(([name, schema]) =>
      input({ name, schema, required: body.required?.includes(name), description: schema.description }),
    ),
  ];
  if (content['application/jsonl']) {
    const lines = Object.entries(example(content['application/jsonl'].schema)).map(([name, value]) => JSON.stringify({ [name]: value }));
    const area = h('textarea', { name: 'lines' });
    area.value = lines.join('\n');
    fields.push(field('Request body (one JSON object per line)', area));
  }
  if (content['application/octet-stream']) {
    fields.push(field('File', h('input', { name: 'file', type: 'file' })));
  }
  let running;
  const stop = h('button', { type: 'button', hidden: true, onclick: () => running.abort() }, 'Stop');
  const element = form(fields, 'Send', async values => {
    const { address, headers, type, body: sent } = request(operation, path, values);
    refuseExposedSecrets(address, values, credentials.value);
    running = new AbortController();
    stop.hidden = false;
    shown.hidden = false;
    shown.textContent = `${method} ${address}`;
    try {
      const response = await fetch(address, {
        method,
        headers: {
          ...headers,
          ...(type && { 'Content-Type': type }),
          ...(credentials.value && { Authorization: `Bearer ${credentials.value}` }),
        },
        body: sent,
        credentials: 'omit',
        cache: 'no-store',
        signal: running.signal,
      });
      await show(response, shown);
    } catch (error) {
      if (error.name !== 'AbortError') {
        throw error;
      }
    } finally {
      stop.hidden = true;
    }
  });
  element.querySelector('.buttons').prepend(stop);
  return [element, shown];
}

function route(path, method, operation, credentials) {
  const summary = firstSentence(operation.description);
  const details = h(
    'details',
    { id: operation.operationId },
    h(
      'summary',
      {},
      h('b', {}, method),
      h('code', {}, path),
      h('small', {}, marked(summary)),
    ),
  );
  const rest = operation.description.slice(summary.length);
  const open = () => details.append(prose(rest), ...trial(operation, method, path, credentials));
  details.addEventListener('toggle', open, { once: true });
  return details;
}

/** Lists the calls that have a tag. */
function section(tag, credentials) {
  const routes = Object.entries(description.paths).flatMap(([path, operations]) =>
    Object.entries(operations)
      .filter(([, operation]) => operation.tags.includes(tag.name))
      .map(([method, operation]) => route(path, method.toUpperCase(), operation, credentials)),
  );
  return h('section', {}, h('h2', {}, tag.name), h('p', {}, tag.description), ...routes);
}

async function start() {
  const response = await fetch('/openapi.json');
  description = await response.json();
  const credentials = h('input', { name: 'token', type: 'password', autocomplete: 'off', value: token() });
  document
    .querySelector('main')
    .replaceChildren(
      h('h1', {}, 'HTTP API'),
      h('details', {}, h('summary', {}, 'About this API'), prose(description.info.description)),
      field(
        'Token',
        credentials,
        'Sent with every request. Yours is filled in if you’re signed in; otherwise, get one with SignIn.',
        'Show token',
      ),
      ...description.tags.map(tag => section(tag, credentials)),
    );
}

start().catch(error => document.querySelector('main').replaceChildren(h('p', { class: 'problem' }, error.message)));
