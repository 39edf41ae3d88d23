-- KEYS 1 the session   ARGV 1 its time to live, 2 the key of the server's record, 3 its lease for a pause
-- Answers with 0 if the session is dead: nothing makes it anew. If it lives, the answer of useLease follows.
--
-- The record is not in KEYS: while a cluster moves the slot, it would hold up the heartbeat. Nor is it made here, since
-- it may be on the other node. The client asks for it separately then.
local alive = redis.call('PEXPIRE', KEYS[1], ARGV[1])
if alive == 1 and redis.pcall('EXISTS', ARGV[2]) == 1 then
    return {alive, useLease(ARGV[2], tonumber(ARGV[3]), 0)}
end
return {alive}
