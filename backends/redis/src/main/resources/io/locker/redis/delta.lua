-- What stands before the scripts that answer with one lock. The last two of ARGV are the version and the anchor of a
-- document that the client knows, or empty; the class KnownDocument says what stands in place of the document then.
local anchor = table.remove(ARGV)
local known = table.remove(ARGV)

local function isKnown()
    return known == redis.call('HGET', KEYS[1], 'r') .. ' ' .. redis.call('HGET', KEYS[1], 'w')
end

local function delta(document)
    if known == '' then
        return document
    elseif isKnown() then
        return '='
    end
    local _, last = string.find(document, anchor, 1, true)
    if not last then
        return '*' .. document
    end
    local first = string.find(document, '\nwait ', 1, true)
    local run = string.sub(document, first, last)
    return string.format('+%d %d %s ', first - 1, #run, redis.sha1hex(run))
        .. string.sub(document, 1, first - 1) .. string.sub(document, last + 1)
end

-- The fields of the lock, with what a function makes of the document.
local function record(shown)
    local hash = redis.call('HGETALL', KEYS[1])
    for at = 1, #hash, 2 do
        if hash[at] == 'd' then
            hash[at + 1] = shown(hash[at + 1])
        end
    end
    return hash
end
