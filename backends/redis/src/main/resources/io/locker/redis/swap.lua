-- ARGV 3 how to publish, 4 the beginning of channels, 5 the expected revision, 6 '1' if a document follows, 7 the
-- document, 8 '1' if the requests taken must be all there are, 9 how many are taken, then their ids, then the sessions
-- to wake, then offset, length and tail of a splice. If that length is not 0, the document is only the head.
local tail = table.remove(ARGV)
local length = tonumber(table.remove(ARGV))
local offset = tonumber(table.remove(ARGV))
local fields = redis.call('HLEN', KEYS[1])
local present = redis.call('HGET', KEYS[1], 'r') or '0'
local taken = tonumber(ARGV[9])
local requests = fields
if present ~= '0' then
    requests = fields - 3
end

local fits = present == ARGV[5] and (ARGV[8] ~= '1' or requests == taken) and (length == 0 or isKnown())
for at = 10, 9 + taken do
    fits = fits and redis.call('HEXISTS', KEYS[1], ARGV[at]) == 1
end
local document = ARGV[7]
if fits and length > 0 then
    document = document .. string.sub(redis.call('HGET', KEYS[1], 'd'), offset + 1, offset + length) .. tail
end
if not fits or isHeldBack(document) then
    assertWritable()
    return {0, now(), '0', record(delta)}
end

-- A lock that is there can be handed over and released also when the memory is full.
if fields > 0 then
    redis.call('PERSIST', KEYS[1])
end
-- A removal draws no number: whatever is drawn later is greater than what is removed.
local revision = '0'
if ARGV[6] == '1' then
    revision = text(draw(1))
    redis.call('HSET', KEYS[1], 'r', revision, 'w', text(now()), 'd', document)
    if fields == 0 then
        redis.call('ZADD', KEYS[3], 0, ARGV[1])
    end
elseif present ~= '0' then
    redis.call('HDEL', KEYS[1], 'r', 'w', 'd')
end
for at = 10, 9 + taken do
    requests = requests - redis.call('HDEL', KEYS[1], ARGV[at])
end
-- A client that knows no pauses looks for a grant to make only if the inbox has a request. This one changes nothing.
if pausedUntil > 0 and requests == 0 and (string.find(document, '\nwait ') or string.find(document, '\nupgrade ')) then
    requests = redis.call('HSET', KEYS[1], text(draw(1)), 'withdraw pause/1')
end
if requests == 0 and ARGV[6] ~= '1' and fields > 0 then
    redis.call('ZREM', KEYS[3], ARGV[1])
end
-- The document is what the caller sent, and does not come back.
local left = {}
if requests > 0 then
    left = record(function() return '' end)
end
-- A wake-up cannot carry the pause.
local carries = ARGV[6] == '1' and #ARGV > 9 + taken and pausedUntil == 0
wake(ARGV[3], ARGV[4], 10 + taken, carries and signer(revision, document, left))
return {1, now(), revision, left}
