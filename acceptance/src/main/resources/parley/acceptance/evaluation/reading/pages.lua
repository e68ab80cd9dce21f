-- Random readers for wrk, which must run one thread for each connection: a page may take several dependent requests.
-- Arguments: mastodon|page, home|older|profile|post|mix, the number of users, the id of reader0, the fewest posts of a
-- profile, a seed, the lowest and the highest index before which an older page begins.
-- Prints "page MICROSECONDS BYTES" for each complete page or post, and "error WHAT" for each failure.
local ffi = require('ffi')
ffi.cdef [[
  typedef struct { long seconds, nanos; } timespec;
  int clock_gettime(int clock, timespec *time);
  char *strstr(const char *text, const char *part);
]]
local CLOCK_MONOTONIC = 1
local TEXT = 'We had coffee in the garden today after a long walk through town with friends, and it was quiet #topic1'
local time = ffi.new('timespec')
local people, first_id, profile_posts, older_min, older_max, reader, bytes, failure, session, pending

local function micros()
  ffi.C.clock_gettime(CLOCK_MONOTONIC, time)
  return tonumber(time.seconds) * 1e6 + tonumber(time.nanos) / 1e3
end

-- Sends a GET, or a POST if there is a body. Returns the body of the response.
local function call(path, body)
  local headers = { Authorization = 'Bearer ' .. reader .. '.secret' }
  if body then
    headers['Content-Type'] = 'application/json'
    headers['Idempotency-Key'] = string.format('%d-%d', number, micros())
  end
  local status, answer = coroutine.yield(wrk.format(body and 'POST' or 'GET', path, headers, body))
  bytes = bytes + #answer
  if status ~= 200 then
    failure = failure or string.format('status %d for %s', status, path)
  end
  return answer
end

-- Checks a list, in which each item has `field` once. Lua's own search would take much time from the servers.
local function expect(answer, field, expected)
  local found, at = 0, ffi.C.strstr(answer, field)
  while at ~= nil do
    found, at = found + 1, ffi.C.strstr(at + 1, field)
  end
  if found < expected then
    failure = failure or string.format('%d of %d items with %s for %s', found, expected, field, reader)
  end
  return answer
end

local function list(path, field, expected)
  return expect(call(path), field, expected)
end

local mastodon, page = {}, {}

function mastodon.home()
  list('/api/v1/timelines/home', '"favourites_count"', 20)
end

function mastodon.older()
  list('/api/v1/timelines/home?max_id=' .. math.random(older_min, older_max), '"favourites_count"', 20)
end

function mastodon.profile(user)
  list('/api/v1/accounts/' .. (first_id + user) .. '/statuses', '"favourites_count"', math.min(20, profile_posts))
end

function mastodon.post()
  call('/api/v1/statuses', '{"status":"' .. TEXT .. '"}')
end

-- The timeline of home.js.
function page.home()
  local query = '?withOwn=true&withBoosts=true&fewerReplies=true&pageSize=30&withUsers=true'
  expect(list('/v1/users/' .. reader .. '/home' .. query, '"text"', 30), '"displayName"', 1)
end

function page.profile(user)
  local path, viewer = '/v1/users/reader' .. user, '?viewer=' .. reader
  call(path .. viewer)
  local query = viewer .. '&withBoosts=true&withoutReplies=true&pageSize=30&withUsers=true'
  list(path .. '/posts' .. query, '"text"', math.min(30, profile_posts))
end

function page.post()
  call('/v1/users/' .. reader .. '/posts', '{"text":"' .. TEXT .. '"}')
end

local function browse(api, requests)
  while true do
    reader, bytes, failure = 'reader' .. math.random(0, people - 1), 0, nil
    local start, choice = micros(), math.random()
    local action = api[requests] or choice < 0.6 and api.home or choice < 0.9 and api.profile or api.post
    action(math.random(0, people - 1))
    io.write(failure and 'error ' .. failure .. '\n' or string.format('page %d %d\n', micros() - start, bytes))
  end
end

local threads = 0

function setup(thread)
  threads = threads + 1
  thread:set('number', threads)
end

function init(args)
  people, first_id, profile_posts = tonumber(args[3]), tonumber(args[4]), tonumber(args[5])
  older_min, older_max = tonumber(args[7]), tonumber(args[8])
  math.randomseed(tonumber(args[6]) * 1000 + number)
  session = coroutine.wrap(browse)
  pending = session(args[1] == 'page' and page or mastodon, args[2])
end

function request()
  return pending
end

function response(status, _, body)
  pending = session(status, body or '')
end

function done(summary)
  for _, kind in ipairs { 'connect', 'read', 'write', 'timeout' } do
    io.write(string.rep('error socket: ' .. kind .. '\n', summary.errors[kind]))
  end
end
