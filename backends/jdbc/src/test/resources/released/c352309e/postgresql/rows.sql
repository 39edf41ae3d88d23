-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict WP2iVmLS6Awi1qB9f6d7qmEGxMZ5g4pH1gF2nuPY5us8kC3xLk6Hbbc51LDwrtl
-- rows
INSERT INTO released_c352309e.locker_epoch VALUES (true, 0, 1, 7725913549040572603, '2027-01-01 18:50:27.935427+00');
-- rows
INSERT INTO released_c352309e.locker_lock VALUES ('catalogue', 4398046511109, '2027-01-01 18:50:33.905668+00', 'locker 1
drawn 2
hold 6fdc41l8pcgh9pni3es67i4tpf/2 shared token=4503599627372544 since=1798829433831976 holder=ann%20(pid%201)
hold mfsfq7rrkfd9lvdfhcfiakk36i/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_c352309e.locker_lock VALUES ('pool', 4398046511110, '2027-01-01 18:50:33.917617+00', 'locker 1
drawn 1
hold 6fdc41l8pcgh9pni3es67i4tpf/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_c352309e.locker_lock VALUES ('from', 4398046511111, '2027-01-01 18:50:33.933493+00', 'locker 1
drawn 1
hold 6fdc41l8pcgh9pni3es67i4tpf/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_c352309e.locker_lock VALUES ('to', 4398046511112, '2027-01-01 18:50:33.942573+00', 'locker 1
drawn 1
hold 6fdc41l8pcgh9pni3es67i4tpf/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_c352309e.locker_lock VALUES ('orders/42', 4398046511117, '2027-01-01 18:50:34.033886+00', 'locker 1
drawn 3
hold 6fdc41l8pcgh9pni3es67i4tpf/1 exclusive token=4503599627371520 since=1798829433661809 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait mfsfq7rrkfd9lvdfhcfiakk36i/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait mfsfq7rrkfd9lvdfhcfiakk36i/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_c352309e.locker_lock VALUES ('value', 4398046511120, '2027-01-01 18:50:34.064532+00', 'locker 1
drawn 1
value at=1798829434056928 until=2058029434055367 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_c352309e.locker_lock VALUES ('job', 4398046511122, '2027-01-01 18:50:34.072341+00', 'locker 1
drawn 1
linger mfsfq7rrkfd9lvdfhcfiakk36i/5 exclusive token=4503599627387904 since=1798829434068874 until=1798830634070855 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_c352309e.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_c352309e.locker_session VALUES ('6fdc41l8pcgh9pni3es67i4tpf', '00:30:00', '2027-01-01 18:50:33.483907+00', '2027-01-01 19:20:33.483907+00', 'ann (pid 1)', 'locker_a45b010601aa46af_signed');
INSERT INTO released_c352309e.locker_session VALUES ('mfsfq7rrkfd9lvdfhcfiakk36i', '00:30:00', '2027-01-01 18:50:33.849024+00', '2027-01-01 19:20:33.849024+00', 'bob, 100% ~ über', 'locker_e0f2a1cfdf7afb90_signed');
-- rows
SELECT pg_catalog.setval('released_c352309e.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_c352309e.locker_wake_key', 1943121853969446632, true);
-- rows
\unrestrict WP2iVmLS6Awi1qB9f6d7qmEGxMZ5g4pH1gF2nuPY5us8kC3xLk6Hbbc51LDwrtl
