-- Writes the first document of each lock that has neither a document nor a request.
-- KEYS from 4 on the hashes of different locks   ARGV from 3 on the name and the document of each
-- Answers with the time, then for each lock with its new revision, or with its hash if it was not written.
local answer, free, names = {now()}, {}, {}
for lock = 1, #KEYS - 3 do
    answer[lock + 1] = redis.call('HGETALL', KEYS[lock + 3])
    if #answer[lock + 1] == 0 and not isHeldBack(ARGV[2 * lock + 2]) then
        free[#free + 1] = lock
        names[#names + 1] = '0'
        names[#names + 1] = ARGV[2 * lock + 1]
    end
end
if #free == 0 then
    assertWritable()
    return answer
end
local revision = draw(#free) - #free
local writtenAt = text(now())
redis.call('ZADD', KEYS[3], unpack(names))
for _, lock in ipairs(free) do
    revision = revision + 1
    redis.call('HSET', KEYS[lock + 3], 'r', text(revision), 'w', writtenAt, 'd', ARGV[2 * lock + 2])
    answer[lock + 1] = revision
end
return answer
