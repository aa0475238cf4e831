'use strict';
const byId = (id) => document.getElementById(id);

// element creates an element with properties and children. Texts are never parsed as HTML.
function element(tag, props, ...children) {
  const e = Object.assign(document.createElement(tag), props);
  e.append(...children.filter(Boolean));
  return e;
}

// prose turns the parts of a text between backticks into code.
const prose = (text = '') => text.split('`').map((part, i) => (i % 2 ? element('code', {}, part) : part));
const paragraph = (text) => text && element('p', {}, ...prose(text));
const heading = (text) => element('h3', {}, ...prose(text));

// disclosure calls content when it is opened for the first time, because a type can contain itself.
function disclosure(props, summary, content) {
  const e = element('details', props, element('summary', {}, ...summary));
  e.fill = () => { if (e.children.length === 1) e.append(element('div', {}, ...content())); };
  e.addEventListener('toggle', e.fill);
  return e;
}

// resolve follows the references of a document, and keeps the name of their target as title.
function resolve(doc, o) {
  if (o.allOf) {
    const parts = o.allOf.map((part) => resolve(doc, part));
    const properties = Object.assign({}, ...parts.map((part) => part.properties));
    return { ...parts[0], ...o, allOf: undefined, properties, required: parts.flatMap((part) => part.required ?? []) };
  }
  if (!o.$ref) return o;
  const keys = o.$ref.split('/').slice(1);
  return { title: keys.at(-1), ...resolve(doc, keys.reduce((at, key) => at[key], doc)), ...o, $ref: undefined };
}

// typeText names a type as TypeScript would.
function typeText(doc, schema) {
  const s = resolve(doc, schema);
  if (s.anyOf) return s.anyOf.map((part) => typeText(doc, part)).join(' | ');
  if (s.const || s.enum) return (s.enum ?? [s.const]).map((v) => JSON.stringify(v)).join(' | ');
  return [s.type ?? 'any'].flat().map((type) => {
    if (type === 'array') return typeText(doc, s.items).replace(/.* \| .*/, '($&)') + '[]';
    if (type === 'object') return s.additionalProperties ? `map of ${typeText(doc, s.additionalProperties)}` : s.title ?? type;
    return (type === 'string' && s.format) || type;
  }).join(' | ');
}

// limitsText lists the limits of a value, for example " (at least 2 characters)".
function limitsText(s) {
  const limits = [];
  for (const [key, text] of [['minLength', 'at least # characters'], ['maxLength', 'at most # characters'], ['minimum', 'from #'],
    ['maximum', 'to #'], ['minItems', 'at least # items'], ['maxItems', 'at most # items'], ['pattern', '#'], ['default', 'default #']]) {
    if (s[key] !== undefined) limits.push(text.replace('#', () => s[key]).replace(/( 1 [a-z]+)s$/, '$1'));
  }
  return limits.length ? ` (${limits.join(', ')})` : '';
}

// objectsIn returns the objects with fields that a value may be, or may have as items.
function objectsIn(doc, schema) {
  const s = resolve(doc, schema);
  if (s.properties) return Object.keys(s.properties).length ? [s] : [];
  return (s.anyOf ?? [s.items ?? s.additionalProperties].filter(Boolean)).flatMap((part) => objectsIn(doc, part));
}

// fields lists the fields of an object, the required ones first.
function fields(doc, { properties, required = [] }, openFields = []) {
  const names = [...required, ...Object.keys(properties).filter((name) => !required.includes(name))];
  return element('ul', { className: 'fields' }, ...names.map((name) =>
    element('li', {}, value(doc, required.includes(name) ? name : name + '?', properties[name], openFields.includes(name)))));
}

// value shows the name, type and description of a value. One that has fields can be opened.
function value(doc, name, schema, open) {
  const objects = objectsIn(doc, schema);
  const s = resolve(doc, schema);
  const line = [element('code', {}, element('b', {}, name), ' ', element('span', { className: 'dim' }, typeText(doc, schema) + limitsText(s)))];
  if (!objects.length) return element('div', {}, ...line, s.type !== 'object' || schema.description ? paragraph(s.description) : null);
  return disclosure({ open }, [...line, paragraph(schema.description)], () =>
    objects.flatMap((o) => [objects.length > 1 && heading(o.title), fields(doc, o)]));
}

// socketDetails shows the frames of an AsyncAPI operation.
function socketDetails(doc, op) {
  const payload = (message) => resolve(doc, message).payload;
  const frame = fields(doc, payload(op.messages[0]), ['d']);
  if (!op.reply) return [heading('Frame'), frame];
  const [ok, err] = op.reply.messages.map((message) => payload(message).properties);
  return [heading('Request'), frame, heading('Reply'), value(doc, 'ok', ok.ok, true), value(doc, 'err', err.err, false)];
}

// restDetails shows the request and the responses of an OpenAPI operation.
function restDetails(doc, op) {
  const bodies = (content = {}) => Object.entries(content).map(([type, media]) => value(doc, type, media.schema, true));
  const parts = [op.security.every((way) => Object.keys(way).length === 0) && paragraph('Public: no token needed.')];
  for (const [place, title] of [['path', 'Path'], ['query', 'Query']]) {
    const parameters = (op.parameters ?? []).filter((p) => p.in === place);
    const properties = Object.fromEntries(parameters.map((p) => [p.name, { ...p.schema, description: p.description }]));
    if (parameters.length) parts.push(heading(title), fields(doc, { properties, required: parameters.filter((p) => p.required).map((p) => p.name) }));
  }
  if (op.requestBody) parts.push(heading(op.requestBody.required ? 'Body' : 'Body (optional)'), ...bodies(op.requestBody.content));
  const errors = [];
  for (const [status, response] of Object.entries(op.responses)) {
    const r = resolve(doc, response);
    if (status < '300') parts.push(heading(`${status} ${r.description}`), ...bodies(r.content));
    if (status >= '400') errors.push(`${status} ${r.description}`);
  }
  return errors.length ? [...parts, heading('Errors'), paragraph(errors.join(', '))] : parts;
}

// card shows an operation or event. socket and rest are its descriptions in the two documents; one may be missing.
function card(asyncAPI, openAPI, id, { socket, rest }) {
  const op = socket ?? rest;
  const isEvent = socket?.action === 'send';
  const name = socket ? socket.title ?? id : rest['x-name'];
  const badge = (isEvent && 'event') || (!rest && 'WebSocket only') || (!socket && 'REST only');
  const e = disclosure({ className: 'entry', id }, [
    name && element('code', { className: 'name' }, name), rest && element('code', { className: 'dim' }, rest.route),
    badge && element('span', { className: 'badge' }, badge), paragraph(op.summary),
  ], () => [
    element('p', {}, ...prose(op.description || op.summary), ' ', element('a', { href: '#' + id }, 'Link')),
    ...(socket ? socketDetails(asyncAPI, socket) : restDetails(openAPI, rest)),
    socket && rest && disclosure({ className: 'part', open: byId('kind').value === 'rest' }, ['REST: ', element('code', {}, rest.route)], () =>
      [paragraph(rest.description.match(/(Limits|Native websocket): .*/)?.[0]), ...restDetails(openAPI, rest)]),
  ]);
  e.kinds = ['', socket && 'socket', isEvent && 'event', rest && 'rest'];
  e.words = [name, op.summary, socket?.description, rest?.route, rest?.operationId, rest?.description].join(' ').toLowerCase();
  return e;
}

// show fills the page with the entries of both documents, grouped by their tag.
function show(asyncAPI, openAPI) {
  byId('version').textContent = openAPI.info.version;
  byId('about-socket').append(...prose(asyncAPI.info.description));
  byId('about-rest').append(...prose(openAPI.info.description));
  const entries = new Map(Object.entries(asyncAPI.operations).map(([id, socket]) => [id, { socket }]));
  for (const [path, methods] of Object.entries(openAPI.paths)) {
    for (const [method, op] of Object.entries(methods)) {
      const id = op['x-name'] ?? op.operationId;
      entries.set(id, { ...entries.get(id), rest: { ...op, route: `${method.toUpperCase()} ${path}` } });
    }
  }
  const groups = new Map(['Connection', 'Events', ...openAPI.tags.map((tag) => tag.name)].map((name) => [name, []]));
  const rank = (id) => ({ hello: '0', 'on.ready': '1' })[id] ?? id; // a client needs these two first
  for (const [id, entry] of [...entries].sort(([a], [b]) => rank(a).localeCompare(rank(b)))) {
    const tag = entry.rest?.tags[0] ?? entry.socket.tags[0].name;
    groups.set(tag, [...groups.get(tag) ?? [], card(asyncAPI, openAPI, id, entry)]);
  }
  byId('entries').replaceChildren(...[...groups].map(([name, cards]) =>
    element('section', {}, element('h2', {}, name.replace(/([a-z])([A-Z])/g, '$1 $2')), ...cards)));
  filter();
  openLinkedEntry();
}

function filter() {
  const wanted = byId('filter').value.toLowerCase().split(/\s+/);
  const entries = [...document.querySelectorAll('.entry')];
  const matching = (textOf) => entries.filter((e) => e.kinds.includes(byId('kind').value) && wanted.every((word) => textOf(e).includes(word)));
  const byName = matching((e) => e.id.toLowerCase());
  const shown = new Set(byName.length ? byName : matching((e) => e.words));
  for (const e of entries) e.hidden = !shown.has(e);
  const sections = [...document.querySelectorAll('section')];
  for (const section of sections) section.hidden = !section.querySelector('.entry:not([hidden])');
  byId('nothing').hidden = !sections.length || sections.some((section) => !section.hidden);
}

function openLinkedEntry() {
  const e = byId(location.hash.slice(1));
  if (!e?.fill) return;
  if (e.hidden) {
    byId('filter').value = byId('kind').value = '';
    filter();
  }
  e.open = true;
  e.fill();
  e.scrollIntoView();
}

byId('filter').addEventListener('input', filter);
byId('kind').addEventListener('change', filter);
addEventListener('hashchange', openLinkedEntry);

async function load(path) {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path} has the status ${response.status}`);
  return response.json();
}

Promise.all(['/api/asyncapi.json', '/api/openapi.json'].map(load)).then((documents) => show(...documents)).catch((e) => {
  byId('entries').textContent = "The reference couldn't be loaded: " + e.message;
});
