-- What stands before each script that looks at a lock. KEYS and ARGV begin alike in all of them:
--   KEYS 1 the lock's hash, 2 the revision, 3 the names
--   ARGV 1 the lock's name, 2 '1' if the answer is to be confirmed by replicas
--
-- A lock is one hash: r its revision, w when that was written, d the document, and one field for each request in the
-- inbox, named by its id. Ids are drawn like revisions, so their order is that of arrival. A key without fields is
-- gone.
--
-- Nothing is undone when a later line fails, so everything is looked at before the first write. When the memory is full
-- Redis refuses most writes, but only as the first one of a script. So a script that may run then begins with PERSIST,
-- which is always let through and changes nothing; one that makes something new does not.
--
-- While a cluster moves the slot to another node, a key that is gone cannot be made anew on this one. So no script lets
-- a key go that it writes or reads later.

-- Stands where nothing else is written. A server that has lost its replicas, or cannot save, refuses writes, and what
-- it says of a lock may be out of date. With '1' something is written for WAIT to wait for: who asks must not rely on a
-- write of somebody else that may still be lost. Without a revision there has never been a lock.
local function assertWritable()
    redis.call('PERSIST', KEYS[2])
    if ARGV[2] == '1' then
        local last = redis.call('GET', KEYS[2])
        if last then
            redis.call('SET', KEYS[2], last)
        end
    end
end

-- Draws numbers and returns the last of them. They follow the clock, so that they also grow when the last writes were
-- lost, and never go back with it. A clock beyond the year 2112 is not believed. All stay below 2^53, where Lua's
-- numbers are exact.
local function draw(many)
    local byClock = many
    if now() <= 4503599627370496 then
        byClock = now() + many - 1
    end
    -- The clock is nearly always ahead, so one command does. Redis 6.0 refuses its GET.
    local before = redis.pcall('SET', KEYS[2], text(byClock), 'GET')
    local isSet = type(before) ~= 'table'
    if not isSet then
        before = redis.call('GET', KEYS[2])
    end
    local counter = tonumber(before or '0')
    if not counter or counter + many >= 9007199254740992 then
        redis.call('SET', KEYS[2], before)
        error('The revisions are used up, or their counter is no number.')
    end
    local last = math.max(counter + many, byClock)
    if last > byClock or not isSet then
        redis.call('SET', KEYS[2], text(last))
    end
    return last
end

-- A wake-up that cannot be sent must not undo a write: it is a hint.
local function wake(command, channel, first, messageFor)
    for at = first, #ARGV do
        redis.pcall(command, channel .. ARGV[at], messageFor and messageFor(ARGV[at]) or ARGV[1])
    end
end
