-- What stands before the scripts that may grant a lock, or tell a client whether it can. The last of KEYS is the
-- server's record. The script that follows is the body of a function, and its answer comes after those of observe.
local pausedUntil, serverRun = observe(table.remove(KEYS), 0)

-- A grant without a token is made by the write that stores it.
local function isHeldBack(document)
    if pausedUntil > 0 then
        for hold in string.gmatch(document, '\nhold [^\n]*') do
            if not string.find(hold, ' token=', 1, true) then
                return true
            end
        end
    end
    return false
end
