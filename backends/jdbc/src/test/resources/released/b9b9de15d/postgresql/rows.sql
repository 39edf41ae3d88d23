-- schema: postgresql-baaddbf3.sql
-- rows
\restrict tusumbeHvJvcLG5bkXt32xkskKJLA9lvfcswFlFBBzQgWaml9BvbPp7eVVEmnUy
-- rows
INSERT INTO released_b9b9de15d.locker_epoch VALUES (true, 309, 1, 7728628163343532319, '2027-01-09 02:24:30.625446+00');
-- rows
INSERT INTO released_b9b9de15d.locker_lock VALUES ('catalogue', 1363608126449380, '2027-01-09 02:24:32.700572+00', 'locker 1
drawn 2
hold k2eeoo535sjj7fsdk6olvmv5ag/2 shared token=1396334721484162048 since=1799461472671550 holder=ann%20(pid%201)
hold 73kf66au6bts1bms6kudtochrl/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_b9b9de15d.locker_lock VALUES ('pool', 1363608126449381, '2027-01-09 02:24:32.708405+00', 'locker 1
drawn 1
hold k2eeoo535sjj7fsdk6olvmv5ag/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_b9b9de15d.locker_lock VALUES ('from', 1363608126449382, '2027-01-09 02:24:32.719497+00', 'locker 1
drawn 1
hold k2eeoo535sjj7fsdk6olvmv5ag/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_b9b9de15d.locker_lock VALUES ('to', 1363608126449383, '2027-01-09 02:24:32.721856+00', 'locker 1
drawn 1
hold k2eeoo535sjj7fsdk6olvmv5ag/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_b9b9de15d.locker_lock VALUES ('orders/42', 1363608126449388, '2027-01-09 02:24:32.753585+00', 'locker 1
drawn 3
hold k2eeoo535sjj7fsdk6olvmv5ag/1 exclusive token=1396334721484161024 since=1799461472643423 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait 73kf66au6bts1bms6kudtochrl/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait 73kf66au6bts1bms6kudtochrl/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_b9b9de15d.locker_lock VALUES ('value', 1363608126449391, '2027-01-09 02:24:32.763877+00', 'locker 1
drawn 1
value at=1799461472759752 until=2058661472759181 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_b9b9de15d.locker_lock VALUES ('job', 1363608126449393, '2027-01-09 02:24:32.773031+00', 'locker 1
drawn 1
linger 73kf66au6bts1bms6kudtochrl/5 exclusive token=1396334721484177408 since=1799461472768763 until=1799462672770724 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_b9b9de15d.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_b9b9de15d.locker_session VALUES ('k2eeoo535sjj7fsdk6olvmv5ag', '00:30:00', '2027-01-09 02:24:32.636624+00', '2027-01-09 02:54:32.636624+00', 'ann (pid 1)', 'locker_f529022c36338758_signed');
INSERT INTO released_b9b9de15d.locker_session VALUES ('73kf66au6bts1bms6kudtochrl', '00:30:00', '2027-01-09 02:24:32.681687+00', '2027-01-09 02:54:32.681687+00', 'bob, 100% ~ über', 'locker_b9e0ab4ca52a96d1_signed');
-- rows
SELECT pg_catalog.setval('released_b9b9de15d.locker_revision', 213708007153, true);
-- rows
SELECT pg_catalog.setval('released_b9b9de15d.locker_wake_key', -5002186993707297996, true);
-- rows
\unrestrict tusumbeHvJvcLG5bkXt32xkskKJLA9lvfcswFlFBBzQgWaml9BvbPp7eVVEmnUy
