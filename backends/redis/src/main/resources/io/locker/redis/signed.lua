-- What stands before the script that swaps. A session asks for the record in its wake-ups by a key at the end of its
-- text. The class WakeUpMessage has the format.

-- A longer record is cheaper to read as a difference.
local LONGEST_MESSAGE = 4000

-- Returns a function that makes the message for a session, or nil if the record is too long.
local function signer(revision, document, hash)
    if #document > LONGEST_MESSAGE then
        return nil
    end
    local message = ARGV[1] .. '\n' .. text(now()) .. ' ' .. revision .. ' ' .. #document .. ':' .. document
    for at = 1, #hash, 2 do
        if tonumber(hash[at]) and #message <= LONGEST_MESSAGE then
            message = message .. hash[at] .. ' ' .. #hash[at + 1] .. ':' .. hash[at + 1]
        end
    end
    if #message > LONGEST_MESSAGE then
        return nil
    end
    -- The keys of sessions are not in KEYS: while a cluster moves the slot, a dead session would hold up the swap.
    local sessions = string.sub(ARGV[4], 1, -3) .. 's:'
    return function(session)
        local about = redis.pcall('GET', sessions .. session)
        local key = type(about) == 'string' and string.match(about, '\nwake%-key=(%x+)$')
        return key and message .. '\n' .. redis.sha1hex(key .. message .. key)
    end
end
