/** What the host has, by path. Ann is the reader. She administers the community, and manages the group "choir". */
export const TIME = '2025-12-31T12:00:00Z';
export const ANN = { id: '1', name: 'ann', displayName: 'Ann', about: 'Sings', hasPassword: true };
export const BEN = { id: '2', name: 'ben', hasPassword: true };
export const CHOIR = { name: 'choir', displayName: 'Choir', role: 'MANAGER', memberCount: 2, managers: ['ann'] };
export const POST = { index: '10', author: 'ben', text: 'Hello', createTime: TIME };

export const COMMUNITY = {
  name: 'School',
  readers: 'MEMBERS',
  joiners: 'INVITED',
  messages: 'ALLOWED',
  standing: 'ADMINISTRATOR',
  administrators: ['ann', 'eve'],
  rules: ['Be kind'],
  sendsEmail: true,
};

/** Returns the answers about Ben, with further fields. @param {object} [fields] */
export const ben = fields => ({
  '/v1/users/ben': { ...BEN, ...fields },
  '/v1/users': { users: [{ ...BEN, ...fields }] },
  '/v1/users:batchGet': { users: [ANN, { ...BEN, ...fields }] },
});

export const HOST = {
  ...ben(),
  '/v1/community': COMMUNITY,
  '/v1/users/ann': ANN,
  '/v1/groups': { groups: [CHOIR] },
  '/v1/groups/choir': CHOIR,
};
