-- KEYS from 4 on the hashes of the locks
assertWritable()
local hashes = {}
for at = 4, #KEYS do
    hashes[at - 3] = redis.call('HGETALL', KEYS[at])
end
return {now(), hashes}
