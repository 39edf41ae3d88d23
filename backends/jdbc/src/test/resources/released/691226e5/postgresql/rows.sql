-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict VFRnanPsWggf47nEQXbrOvj6n2eyIS2e1absU6JtoNh13P4P5yNER5cm1Xo9eE6
-- rows
INSERT INTO released_691226e5.locker_epoch VALUES (true, 0, 1, 7724845792768140774, '2026-12-29 21:46:59.862091+00');
-- rows
INSERT INTO released_691226e5.locker_lock VALUES ('catalogue', 4398046511109, '2026-12-29 21:47:04.596248+00', 'locker 1
drawn 2
hold 2c3gevhcjuv318je077fb2g1fm/2 shared token=4503599627372544 since=1798580824479097 holder=ann%20(pid%201)
hold ac8d37kd9aovp1otkpv6fq5pgp/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_691226e5.locker_lock VALUES ('pool', 4398046511110, '2026-12-29 21:47:04.619705+00', 'locker 1
drawn 1
hold 2c3gevhcjuv318je077fb2g1fm/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_691226e5.locker_lock VALUES ('from', 4398046511111, '2026-12-29 21:47:04.644316+00', 'locker 1
drawn 1
hold 2c3gevhcjuv318je077fb2g1fm/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_691226e5.locker_lock VALUES ('to', 4398046511112, '2026-12-29 21:47:04.648747+00', 'locker 1
drawn 1
hold 2c3gevhcjuv318je077fb2g1fm/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_691226e5.locker_lock VALUES ('orders/42', 4398046511117, '2026-12-29 21:47:04.750536+00', 'locker 1
drawn 3
hold 2c3gevhcjuv318je077fb2g1fm/1 exclusive token=4503599627371520 since=1798580824350093 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait ac8d37kd9aovp1otkpv6fq5pgp/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait ac8d37kd9aovp1otkpv6fq5pgp/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_691226e5.locker_lock VALUES ('value', 4398046511120, '2026-12-29 21:47:04.776814+00', 'locker 1
drawn 1
value at=1798580824770376 until=2057780824769782 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_691226e5.locker_lock VALUES ('job', 4398046511122, '2026-12-29 21:47:04.797816+00', 'locker 1
drawn 1
linger ac8d37kd9aovp1otkpv6fq5pgp/5 exclusive token=4503599627387904 since=1798580824791091 until=1798582024799357 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_691226e5.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_691226e5.locker_session VALUES ('2c3gevhcjuv318je077fb2g1fm', '00:30:00', '2026-12-29 21:47:04.264495+00', '2026-12-29 22:17:04.264495+00', 'ann (pid 1)', 'locker_e52576eafc3e6411_signed');
INSERT INTO released_691226e5.locker_session VALUES ('ac8d37kd9aovp1otkpv6fq5pgp', '00:30:00', '2026-12-29 21:47:04.496389+00', '2026-12-29 22:17:04.496389+00', 'bob, 100% ~ über', 'locker_a16bbb44c2e77c10_signed');
-- rows
SELECT pg_catalog.setval('released_691226e5.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_691226e5.locker_wake_key', -7902437948207942076, true);
-- rows
\unrestrict VFRnanPsWggf47nEQXbrOvj6n2eyIS2e1absU6JtoNh13P4P5yNER5cm1Xo9eE6
