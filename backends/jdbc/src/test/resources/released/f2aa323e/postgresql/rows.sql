-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict CbO27EZvYWLlUd68KWkrde3YlXZPORBXG5JooIpMFygn1ZUqWCRcI4fy2N7PaJs
-- rows
INSERT INTO released_f2aa323e.locker_epoch VALUES (true, 308, 1, 7726990536800716296, '2027-01-04 16:29:40.870796+00');
-- rows
INSERT INTO released_f2aa323e.locker_lock VALUES ('catalogue', 1359028226514317, '2027-01-04 16:29:43.672053+00', 'locker 1
drawn 2
hold hgmihihf0g21toj5ecfvrglhgo/2 shared token=1391644903950657536 since=1799080183648984 holder=ann%20(pid%201)
hold 416eeesr23a1qigqtmlq0nof32/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_f2aa323e.locker_lock VALUES ('pool', 1359028226514318, '2027-01-04 16:29:43.678457+00', 'locker 1
drawn 1
hold hgmihihf0g21toj5ecfvrglhgo/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_f2aa323e.locker_lock VALUES ('from', 1359028226514319, '2027-01-04 16:29:43.694039+00', 'locker 1
drawn 1
hold hgmihihf0g21toj5ecfvrglhgo/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_f2aa323e.locker_lock VALUES ('to', 1359028226514320, '2027-01-04 16:29:43.695679+00', 'locker 1
drawn 1
hold hgmihihf0g21toj5ecfvrglhgo/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_f2aa323e.locker_lock VALUES ('orders/42', 1359028226514325, '2027-01-04 16:29:43.734752+00', 'locker 1
drawn 3
hold hgmihihf0g21toj5ecfvrglhgo/1 exclusive token=1391644903950656512 since=1799080183599705 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait 416eeesr23a1qigqtmlq0nof32/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait 416eeesr23a1qigqtmlq0nof32/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_f2aa323e.locker_lock VALUES ('value', 1359028226514328, '2027-01-04 16:29:43.753288+00', 'locker 1
drawn 1
value at=1799080183749206 until=2058280183748816 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_f2aa323e.locker_lock VALUES ('job', 1359028226514330, '2027-01-04 16:29:43.760796+00', 'locker 1
drawn 1
linger 416eeesr23a1qigqtmlq0nof32/5 exclusive token=1391644903950672896 since=1799080183756681 until=1799081383759029 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_f2aa323e.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_f2aa323e.locker_session VALUES ('hgmihihf0g21toj5ecfvrglhgo', '00:30:00', '2027-01-04 16:29:43.592779+00', '2027-01-04 16:59:43.592779+00', 'ann (pid 1)', 'locker_c51f2c295d5e7737_signed');
INSERT INTO released_f2aa323e.locker_session VALUES ('416eeesr23a1qigqtmlq0nof32', '00:30:00', '2027-01-04 16:29:43.653838+00', '2027-01-04 16:59:43.653838+00', 'bob, 100% ~ über', 'locker_fb2acb6562ff91c8_signed');
-- rows
SELECT pg_catalog.setval('released_f2aa323e.locker_revision', 31854583194, true);
-- rows
SELECT pg_catalog.setval('released_f2aa323e.locker_wake_key', 8064887667629514585, true);
-- rows
\unrestrict CbO27EZvYWLlUd68KWkrde3YlXZPORBXG5JooIpMFygn1ZUqWCRcI4fy2N7PaJs
