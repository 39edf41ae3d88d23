-- The server's time in microseconds, which is the same throughout a script.
local micros, microsText
local function now()
    if not micros then
        local time = redis.call('TIME')
        microsText = time[1] .. string.sub('00000', #time[2]) .. time[2]
        micros = tonumber(microsText)
    end
    return micros
end

-- Formatting a number costs about as much as a command, and most numbers are the time.
local function text(number)
    return number == micros and microsText or string.format('%.0f', number)
end
