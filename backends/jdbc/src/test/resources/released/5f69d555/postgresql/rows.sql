-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict xIJD0qs9pPVwynVx7usj6Wb14chjRe2CCacIYwHdAaeBsSoGuXzClxBcpfGqApP
-- rows
INSERT INTO released_5f69d555.locker_epoch VALUES (true, 0, 1, 7725485717167006305, '2026-12-31 15:10:13.223424+00');
-- rows
INSERT INTO released_5f69d555.locker_lock VALUES ('catalogue', 4398046511109, '2026-12-31 15:10:15.431394+00', 'locker 1
drawn 2
hold 35ut9efg3a4cisgfa2dm3hu8fq/2 shared token=4503599627372544 since=1798729815384199 holder=ann%20(pid%201)
hold e7fk74j1j0p1ef3q5lrca1rgaa/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_5f69d555.locker_lock VALUES ('pool', 4398046511110, '2026-12-31 15:10:15.437764+00', 'locker 1
drawn 1
hold 35ut9efg3a4cisgfa2dm3hu8fq/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_5f69d555.locker_lock VALUES ('from', 4398046511111, '2026-12-31 15:10:15.454773+00', 'locker 1
drawn 1
hold 35ut9efg3a4cisgfa2dm3hu8fq/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_5f69d555.locker_lock VALUES ('to', 4398046511112, '2026-12-31 15:10:15.457345+00', 'locker 1
drawn 1
hold 35ut9efg3a4cisgfa2dm3hu8fq/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_5f69d555.locker_lock VALUES ('orders/42', 4398046511117, '2026-12-31 15:10:15.569803+00', 'locker 1
drawn 3
hold 35ut9efg3a4cisgfa2dm3hu8fq/1 exclusive token=4503599627371520 since=1798729815332642 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait e7fk74j1j0p1ef3q5lrca1rgaa/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait e7fk74j1j0p1ef3q5lrca1rgaa/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_5f69d555.locker_lock VALUES ('value', 4398046511120, '2026-12-31 15:10:15.622049+00', 'locker 1
drawn 1
value at=1798729815598377 until=2057929815602452 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_5f69d555.locker_lock VALUES ('job', 4398046511122, '2026-12-31 15:10:15.640432+00', 'locker 1
drawn 1
linger e7fk74j1j0p1ef3q5lrca1rgaa/5 exclusive token=4503599627387904 since=1798729815630835 until=1798731015636319 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_5f69d555.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_5f69d555.locker_session VALUES ('35ut9efg3a4cisgfa2dm3hu8fq', '00:30:00', '2026-12-31 15:10:15.270045+00', '2026-12-31 15:40:15.270045+00', 'ann (pid 1)', 'locker_df9231c660d8d26c_signed');
INSERT INTO released_5f69d555.locker_session VALUES ('e7fk74j1j0p1ef3q5lrca1rgaa', '00:30:00', '2026-12-31 15:10:15.401162+00', '2026-12-31 15:40:15.401162+00', 'bob, 100% ~ über', 'locker_c0ae71e91c9a9211_signed');
-- rows
SELECT pg_catalog.setval('released_5f69d555.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_5f69d555.locker_wake_key', -579802872583460621, true);
-- rows
\unrestrict xIJD0qs9pPVwynVx7usj6Wb14chjRe2CCacIYwHdAaeBsSoGuXzClxBcpfGqApP
