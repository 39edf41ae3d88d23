-- Removes the document of each lock that has the expected revision. Redis allows these writes when its memory is full.
-- KEYS from 4 on the hashes of different locks   ARGV from 3 on the name and the expected revision of each
-- Answers with the time, then for each lock with 0 if nothing is left of it, or with its hash as it was before. The
-- time is 0 if nothing is left of any.
local answer, gone, names, awaited = {0}, {}, {}, {}
for lock = 1, #KEYS - 3 do
    local hash = redis.call('HGETALL', KEYS[lock + 3])
    local fits = false
    for at = 1, #hash, 2 do
        fits = fits or (hash[at] == 'r' and hash[at + 1] == ARGV[2 * lock + 2])
    end
    if fits and #hash == 6 then
        gone[#gone + 1] = KEYS[lock + 3]
        names[#names + 1] = ARGV[2 * lock + 1]
        answer[lock + 1] = 0
    else
        if fits then
            awaited[#awaited + 1] = KEYS[lock + 3]
        end
        answer[1] = now()
        answer[lock + 1] = hash
    end
end
if #gone > 0 then
    redis.call('ZREM', KEYS[3], unpack(names))
    redis.call('DEL', unpack(gone))
elseif #awaited == 0 then
    assertWritable()
end
for _, key in ipairs(awaited) do
    redis.call('HDEL', key, 'r', 'w', 'd')
end
return answer
