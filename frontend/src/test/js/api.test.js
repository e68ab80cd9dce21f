import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from './browser.js';
import { memberIn } from './forms.js';

const DESCRIPTION = {
  info: { description: 'About.' },
  tags: [
    { name: 'Posts', description: 'Writing.' },
    { name: 'Cluster', description: 'Health.' },
  ],
  paths: {
    '/livez': { get: { operationId: 'Livez', tags: ['Cluster'], description: 'Responds.' } },
    '/v1/groups/{group}/posts': {
      post: {
        operationId: 'CreateGroupPost',
        tags: ['Posts'],
        description: 'Creates a post. Only members can.',
        parameters: [
          { name: 'group', in: 'path', required: true, schema: { type: 'string' } },
          { name: 'parley-features', in: 'header', schema: { type: 'string' } },
        ],
        requestBody: { content: { 'application/json': { schema: { $ref: '#/components/schemas/Body' } } } },
      },
    },
  },
  components: { schemas: { Body: { type: 'object', required: ['post'], properties: { post: { type: 'object' } } } } },
};

test('the reference lists calls by their tags, and sends what its reader enters', async () => {
  const tab = new Browser().open();
  const { document } = tab.window;
  const member = memberIn(tab);
  document.body.append(document.createElement('main'));
  tab.window.fetch = async () => ({ json: async () => DESCRIPTION });
  await tab.load('api.js');
  await settle();
  const listed = [...document.querySelectorAll('h2, details[id]')].map(each => each.id || each.textContent);
  assert.deepEqual(listed, ['Posts', 'CreateGroupPost', 'Cluster', 'Livez']);

  const call = document.querySelector('#CreateGroupPost');
  await member.fire(call, 'toggle');
  assert.match(call.textContent, /post \(required\)/);
  assert.deepEqual(call.textContent.match(/Creates a post\.|Only members can\./g), [
    'Creates a post.',
    'Only members can.',
  ]);
  assert.equal(document.querySelector('.password .choice').textContent, 'Show token');
  const form = call.querySelector('form');
  form.elements.group.value = 'choir';
  form.elements['parley-features'].value = 'groups';
  form.elements.post.value = '{"author":"ann"}';
  const sent = [];
  tab.window.fetch = (address, { headers, body }) => {
    sent.push(address, headers['parley-features'], body);
    return new Promise(() => {});
  };
  await member.fire(form, 'submit');
  assert.deepEqual(sent, ['/v1/groups/choir/posts', 'groups', '{"post":{"author":"ann"}}']);
});
