-- Notices that the server has changed, and pauses grants then. The class RedisGrantPause has the rules.
--
-- The server's record is a hash. Its field 'server' has these words: the replication ID, the run ID, the replication ID
-- before the last promotion, when the server last changed (0 for never), the length of the pause from then on, and the
-- ID of the cluster node. Each other field is a lease in use. Times are in microseconds, and lengths in milliseconds.
--
-- The last of ARGV has four words from the client: the longest pause that it accepts, the longest lease that it knows,
-- the run ID of the server that it knows, and when it last heard from that one. A dash stands for what is unknown.
local cap, knownLease, knownRun, knownAt = string.match(table.remove(ARGV), '(%S+) (%d+) (%S+) (%d+)')

-- Returns an ID from the text of INFO, or nil. Zeros stand for none.
local function idIn(info, field)
    local id = string.match(info, field .. ':(%x+)')
    return id and string.find(id, '[^0]') and id or nil
end

local function longestLease(key)
    local longest = 0
    local hash = redis.call('HGETALL', key)
    for at = 1, #hash, 2 do
        longest = math.max(longest, tonumber(hash[at]) or 0)
    end
    return longest
end

-- Returns a time by which the change had happened. Redis tells when it started, but not when it was promoted. Nor does
-- its start count if the client heard from the former server after that, as after a switch to a copy.
local function changeTime(info)
    local uptime = tonumber(string.match(info, 'uptime_in_seconds:(%d+)'))
    if not uptime or not string.find(info, 'master_replid2:0+%s') then
        return now()
    end
    local start = math.min(now(), (math.floor(now() / 1000000) - uptime + 1) * 1000000)
    return start > tonumber(knownAt) and start or now()
end

-- Returns the ID of this cluster node, and whether the slot has been moved here from the given node, which loses
-- nothing. That node then still has other slots, which a promotion would have taken. Or it was drained, and may have
-- become a replica: then it has not failed, and this node was never promoted.
local function findNode(info, former, promoted)
    local nodes = string.find(info, '_mode:cluster', 1, true) and redis.pcall('CLUSTER', 'NODES')
    if type(nodes) ~= 'string' then
        return '-', false
    end
    local flags = former ~= '-' and string.match(nodes, former .. ' %S+ (%S+) %S+ %d+ %d+ %d+ ')
    local hasSlots = flags == 'master' and string.find(nodes, former .. ' %S+ master %S+ %d+ %d+ %d+ %S+ %d') ~= nil
    local isDrained = not promoted and (flags == 'master' or flags == 'slave')
    return string.match(nodes, '(%x+) %S+ myself') or '-', hasSlots or isDrained
end

-- Brings the record up to date with the text of INFO, and returns the run ID, the time of the change and the length.
-- Only a session or a pause makes a new record, so that a client that only reads leaves no key.
local function identify(key, stored, info, lease)
    local _, run, promotion, since, length, node = string.match(stored or '', '(%S+) (%S+) (%S+) (%d+) (%d+) (%S+)')
    since, length = tonumber(since) or 0, tonumber(length) or 0
    local present = idIn(info, 'run_id')
    if not present then
        return '?', since, length
    end
    -- The first replica changes the replication ID too, but only a promotion keeps the former one.
    local promoted = idIn(info, 'master_replid2')
    local knewOther = knownRun ~= '-' and knownRun ~= present
    local isOther = run ~= nil and (run ~= present or (promoted ~= nil and promoted ~= promotion))
    local known = math.max(tonumber(knownLease), lease)
    if not (stored or knewOther or lease > 0) then
        return present, 0, 0
    end
    local hasMoved = false
    if run ~= present then
        node, hasMoved = findNode(info, node or '-', promoted)
    end
    if hasMoved then
        -- A change long ago keeps the clients that knew the other node from writing a pause.
        since = now() < since + length * 1000 and since or 1
    elseif isOther or (knewOther and since == 0) then
        length = math.max(now() < since + length * 1000 and length or 0, known, longestLease(key))
        since = changeTime(info)
    elseif knewOther then
        length = math.max(length, tonumber(knownLease))
        -- A new client took the start of a copy for the switch, but the former server has worked until a moment ago.
        local heardAt = tonumber(knownAt)
        if not promoted and since > 1 and heardAt > since and now() < heardAt + length * 1000 then
            since = now()
        end
    end
    if since > 0 and length == 0 then
        length = known
    end
    local record = string.format(
        '%s %s %s %.0f %.0f %s', idIn(info, 'master_replid') or '-', present, promoted or '-', since, length, node)
    if record ~= stored then
        redis.call('PERSIST', key)
        redis.call('HSET', key, 'server', record)
    end
    return present, since, length
end

-- Returns the end of the pause for this client or 0, the run ID or '?' if the server hides it, and the length of the
-- pause. Each restart and each promotion changes the replication ID, so the usual call reads nothing but one field.
--   lease  that of the session which is being opened or renewed, or 0
--   info   the text of INFO, from a client whose server forbids that command in scripts; or nil
local function observe(key, lease, info)
    local stored = redis.call('HGET', key, 'server')
    local history, run, since, length = string.match(stored or '', '(%S+) (%S+) %S+ (%d+) (%d+)')
    local isTold = type(replication) == 'string'
    if isTold and run == knownRun and (since == '0' or length ~= '0')
            and string.find(replication, 'master_replid:' .. history, 1, true) then
        since, length = tonumber(since), tonumber(length)
    else
        local about = isTold and redis.pcall('INFO', 'server')
        info = info or (type(about) == 'string' and about .. replication) or ''
        run, since, length = identify(key, stored, info, lease)
    end
    local ends = since + math.min(length, tonumber(cap) or length) * 1000
    if ends == since or ends <= now() then
        return 0, run, 0
    end
    return ends, run, length
end
