-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict HuGnxqq9qPc3fZrEKrQrIa2KAbD1cU9OfSdy5fybUMczhcYwbHaEwwTYWGiEtMJ
-- rows
INSERT INTO released_abba17b7.locker_epoch VALUES (true, 0, 1, 7724845181844872756, '2026-12-29 21:44:37.934043+00');
-- rows
INSERT INTO released_abba17b7.locker_lock VALUES ('catalogue', 4398046511109, '2026-12-29 21:44:41.241644+00', 'locker 1
drawn 2
hold es5ldtmmgb8km7jnjud7u45uve/2 shared token=4503599627372544 since=1798580681190256 holder=ann%20(pid%201)
hold b43bk25il94u18k74g7tg75mm5/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_abba17b7.locker_lock VALUES ('pool', 4398046511110, '2026-12-29 21:44:41.253295+00', 'locker 1
drawn 1
hold es5ldtmmgb8km7jnjud7u45uve/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_abba17b7.locker_lock VALUES ('from', 4398046511111, '2026-12-29 21:44:41.278485+00', 'locker 1
drawn 1
hold es5ldtmmgb8km7jnjud7u45uve/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_abba17b7.locker_lock VALUES ('to', 4398046511112, '2026-12-29 21:44:41.282098+00', 'locker 1
drawn 1
hold es5ldtmmgb8km7jnjud7u45uve/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_abba17b7.locker_lock VALUES ('orders/42', 4398046511117, '2026-12-29 21:44:41.367003+00', 'locker 1
drawn 3
hold es5ldtmmgb8km7jnjud7u45uve/1 exclusive token=4503599627371520 since=1798580681125733 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait b43bk25il94u18k74g7tg75mm5/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait b43bk25il94u18k74g7tg75mm5/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_abba17b7.locker_lock VALUES ('value', 4398046511120, '2026-12-29 21:44:41.395444+00', 'locker 1
drawn 1
value at=1798580681384445 until=2057780681386203 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_abba17b7.locker_lock VALUES ('job', 4398046511122, '2026-12-29 21:44:41.408736+00', 'locker 1
drawn 1
linger b43bk25il94u18k74g7tg75mm5/5 exclusive token=4503599627387904 since=1798580681403718 until=1798581881406813 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_abba17b7.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_abba17b7.locker_session VALUES ('es5ldtmmgb8km7jnjud7u45uve', '00:30:00', '2026-12-29 21:44:41.032142+00', '2026-12-29 22:14:41.032142+00', 'ann (pid 1)', 'locker_8314a5b8ca14575a_signed');
INSERT INTO released_abba17b7.locker_session VALUES ('b43bk25il94u18k74g7tg75mm5', '00:30:00', '2026-12-29 21:44:41.200275+00', '2026-12-29 22:14:41.200275+00', 'bob, 100% ~ über', 'locker_8bdbdd1abe5556f6_signed');
-- rows
SELECT pg_catalog.setval('released_abba17b7.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_abba17b7.locker_wake_key', -7601364266779886464, true);
-- rows
\unrestrict HuGnxqq9qPc3fZrEKrQrIa2KAbD1cU9OfSdy5fybUMczhcYwbHaEwwTYWGiEtMJ
