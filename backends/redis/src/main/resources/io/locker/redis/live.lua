-- KEYS 1 the revision, 2 the names   ARGV 1 what precedes a name in a lock's key, 2 what precedes a session's id
-- Answers with the revision, with 1 if the server is in use, then with the keys and numbers of LiveLocks.holders. What
-- the server does not tell is left out. The limit keeps the server from stalling.
local answer = {tonumber(redis.call('GET', KEYS[1]) or '0') or 0, 0}
local function add(key, number)
    answer[#answer + 1] = key
    answer[#answer + 1] = number
end

-- Only PEXPIRE renews a session. Until the server has run one, a lock from before its start is a leftover.
local info = redis.pcall('INFO', 'all')
info = type(info) == 'string' and info or ''
local uptime = string.find(info, 'cmdstat_', 1, true) and string.match(info, 'uptime_in_seconds:(%d+)')
local renews = string.find(info, 'cmdstat_pexpire:', 1, true)
local start = uptime and not renews and (redis.call('TIME')[1] - uptime - 1) * 1000000

-- PEXPIRETIME needs Redis 7, and a right that the user may lack.
local ends = 0
for _, name in ipairs(redis.call('ZRANGEBYLEX', KEYS[2], '-', '+', 'LIMIT', 0, 10000)) do
    local isOld = start and (tonumber(redis.call('HGET', ARGV[1] .. name, 'w')) or start) < start
    for claim, session in string.gmatch(redis.call('HGET', ARGV[1] .. name, 'd') or '', '\n%a+ (([^%s/]+)/%d+) ') do
        local alive = redis.call('EXISTS', ARGV[2] .. session)
        add(claim, alive)
        answer[2] = math.max(answer[2], isOld and 0 or alive)
        if isOld or renews then
            add('renewed ' .. session, renews and alive or 0)
        end
        ends = ends and tonumber(redis.pcall('PEXPIRETIME', ARGV[2] .. session))
        if ends then
            add('end ' .. session, math.max(ends, 0))
        end
    end
end
return answer
