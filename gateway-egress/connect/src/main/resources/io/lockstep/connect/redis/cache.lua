-- Changes the cache atomically, if the caller holds the writer lease. ARGV: action, key prefix, the caller's token, then the action's own.
local action, prefix, token = ARGV[1], ARGV[2], ARGV[3]
local writer, cursor, keys = prefix .. 'writer', prefix .. 'cursor', prefix .. 'keys'
local lease_ms = 10000

local function acquire()
  if redis.call('SET', writer, token, 'NX', 'PX', lease_ms) then
    return redis.call('GET', cursor) or ''
  end
  return false
end

local function release()
  redis.call('DEL', writer)
end

local function clear()
  for _, key in ipairs(redis.call('SMEMBERS', keys)) do
    redis.call('DEL', key)
  end
  redis.call('DEL', keys, cursor)
end

-- Without a cursor, the next writer refills the cache.
local function is_complete()
  local complete = true
  for _, key in ipairs(redis.call('SMEMBERS', keys)) do
    if redis.call('EXISTS', key) == 0 then
      redis.call('SREM', keys, key)
      redis.call('DEL', cursor)
      complete = false
    end
  end
  return complete
end

-- Arguments: the cursor or '', the stream length, then HSET or XADD, key, field or id, and value for each change.
local function write()
  if not is_complete() then
    return false
  end
  for i = 6, #ARGV, 4 do
    local key = prefix .. ARGV[i + 1]
    redis.call('SADD', keys, key)
    if ARGV[i] == 'HSET' then
      redis.call('HSET', key, ARGV[i + 2], ARGV[i + 3])
    else
      -- XADD refuses an id that the stream already has, which makes a replay idempotent.
      local reply = redis.pcall('XADD', key, 'MAXLEN', ARGV[5], ARGV[i + 2], 'json', ARGV[i + 3])
      if type(reply) == 'table' and reply.err and not string.find(reply.err, 'equal or smaller') then
        return reply
      end
    end
  end
  if ARGV[4] ~= '' then
    redis.call('SET', cursor, ARGV[4])
  end
  return redis.call('PEXPIRE', writer, lease_ms)
end

if action == 'acquire' then
  return acquire()
elseif redis.call('GET', writer) ~= token then
  return false
end
return ({ write = write, clear = clear, release = release })[action]()
