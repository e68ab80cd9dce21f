-- Requests for wrk, with one thread. Arguments: post USER TOKEN, page USER TOKEN, or put, which is for etcd's JSON gateway.
-- Prints "result REQUESTS MICROSECONDS ERRORS".
local TEXT = 'We had coffee in the garden today after a long walk through town with friends, and it was very quiet'
local VALUE = string.rep('eHh4', 33) .. 'eA==' -- 100 bytes in base64
local requests, number = {}, 0
local kind, user, headers, run

function init(arguments)
  kind, user = arguments[1], arguments[2]
  headers = { ['Content-Type'] = 'application/json', Authorization = user and 'Bearer ' .. arguments[3] }
  run = io.open('/proc/sys/kernel/random/uuid'):read()
end

function requests.post()
  local body = string.format('{"text":"%s","requestId":"%s-%d"}', TEXT, run, number)
  return wrk.format('POST', '/v1/users/' .. user .. '/posts', headers, body)
end

function requests.page()
  return wrk.format('GET', '/api/v1/timelines/home', headers)
end

function requests.put()
  -- Any eight digits are base64.
  return wrk.format('POST', '/v3/kv/put', headers, string.format('{"key":"%08d","value":"%s"}', number, VALUE))
end

function request()
  number = number + 1
  return requests[kind]()
end

function done(summary)
  local errors = 0
  for _, count in pairs(summary.errors) do
    errors = errors + count
  end
  print(string.format('result %d %d %d', summary.requests, summary.duration, errors))
end
