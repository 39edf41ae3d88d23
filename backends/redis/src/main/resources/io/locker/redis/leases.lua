-- Keeps the leases in use in the server's record. The field of a lease has the number of its sessions, and a time by
-- which they have all expired unless one is renewed. A field is dropped only after the server was identified: a
-- restarted or promoted one may have missed the renewals.

-- Observes the server, and counts a session that is opened (1), renewed (0) or closed (-1). Answers with the end of the
-- pause, the run ID, the longest lease for the client to remember, and the time.
local function useLease(key, lease, change, info)
    local pausedUntil, run, longest = observe(key, change < 0 and 0 or lease, info)
    local hash = redis.call('HGETALL', key)
    local sessions, ends = 0, 0
    for at = 1, #hash, 2 do
        local other = tonumber(hash[at])
        local count, time = string.match(hash[at + 1], '^(%d+) (%d+)$')
        if other and tonumber(time) < now() and run ~= '?' then
            redis.call('HDEL', key, hash[at])
        elseif other == lease then
            sessions, ends = tonumber(count), tonumber(time)
        elseif other then
            longest = math.max(longest, other)
        end
    end
    sessions = change == 0 and math.max(sessions, 1) or sessions + change
    if sessions <= 0 or lease == 0 then
        redis.call('HDEL', key, text(lease))
        return {pausedUntil, run, longest, now()}
    end
    -- The extra half saves most heartbeats a write.
    if change ~= 0 or ends < now() + lease * 1000 then
        ends = change < 0 and ends or now() + lease * 1500
        redis.call('PERSIST', key)
        redis.call('HSET', key, text(lease), text(sessions) .. ' ' .. text(ends))
    end
    return {pausedUntil, run, math.max(longest, lease), now()}
end
