-- KEYS 1 the revision, 2 the names   ARGV 1 what precedes a name in a lock's key, 2 what precedes a session's id
-- Answers with the revision, then with the id of each claim and whether its session is alive. Such an id is the
-- session's id, a slash and a number. The limit keeps the server from stalling.
local answer = {tonumber(redis.call('GET', KEYS[1]) or '0') or 0}
for _, name in ipairs(redis.call('ZRANGEBYLEX', KEYS[2], '-', '+', 'LIMIT', 0, 10000)) do
    for claim, session in string.gmatch(redis.call('HGET', ARGV[1] .. name, 'd') or '', '\n%a+ (([^%s/]+)/%d+) ') do
        answer[#answer + 1] = claim
        answer[#answer + 1] = redis.call('EXISTS', ARGV[2] .. session)
    end
end
return answer
