-- KEYS 1 the server's record   ARGV 1 a lease or 0, 2 the change of its sessions, 3 the text of INFO if it is needed
return useLease(KEYS[1], tonumber(ARGV[1]), tonumber(ARGV[2]), ARGV[3])
