-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict vOGVuKR0ZDhbc5IZEUTXmfvyHMWVaxIONEMsw91mJIasm5yHxVDGBA49GPa6DE3
-- rows
INSERT INTO released_31ed0bea.locker_epoch VALUES (true, 0, 1, 7727256206597237925, '2027-01-05 09:40:36.670646+00');
-- rows
INSERT INTO released_31ed0bea.locker_lock VALUES ('catalogue', 4398046511109, '2027-01-05 09:40:37.507293+00', 'locker 1
drawn 2
hold saf3rjbg4aj8trkum5pu7ji996/2 shared token=4503599627372544 since=1799142037492983 holder=ann%20(pid%201)
hold hui62926kn9jgb4v378qgncnhb/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_31ed0bea.locker_lock VALUES ('pool', 4398046511110, '2027-01-05 09:40:37.50978+00', 'locker 1
drawn 1
hold saf3rjbg4aj8trkum5pu7ji996/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_31ed0bea.locker_lock VALUES ('from', 4398046511111, '2027-01-05 09:40:37.512558+00', 'locker 1
drawn 1
hold saf3rjbg4aj8trkum5pu7ji996/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_31ed0bea.locker_lock VALUES ('to', 4398046511112, '2027-01-05 09:40:37.513371+00', 'locker 1
drawn 1
hold saf3rjbg4aj8trkum5pu7ji996/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_31ed0bea.locker_lock VALUES ('orders/42', 4398046511117, '2027-01-05 09:40:37.525792+00', 'locker 1
drawn 3
hold saf3rjbg4aj8trkum5pu7ji996/1 exclusive token=4503599627371520 since=1799142037477602 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait hui62926kn9jgb4v378qgncnhb/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait hui62926kn9jgb4v378qgncnhb/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_31ed0bea.locker_lock VALUES ('value', 4398046511120, '2027-01-05 09:40:37.532881+00', 'locker 1
drawn 1
value at=1799142037531297 until=2058342037533300 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_31ed0bea.locker_lock VALUES ('job', 4398046511122, '2027-01-05 09:40:37.535825+00', 'locker 1
drawn 1
linger hui62926kn9jgb4v378qgncnhb/5 exclusive token=4503599627387904 since=1799142037533883 until=1799143237534815 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_31ed0bea.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_31ed0bea.locker_session VALUES ('saf3rjbg4aj8trkum5pu7ji996', '00:30:00', '2027-01-05 09:40:37.472368+00', '2027-01-05 10:10:37.472368+00', 'ann (pid 1)', 'locker_ff1e1868ed0f1d4a_signed');
INSERT INTO released_31ed0bea.locker_session VALUES ('hui62926kn9jgb4v378qgncnhb', '00:30:00', '2027-01-05 09:40:37.496442+00', '2027-01-05 10:10:37.496442+00', 'bob, 100% ~ über', 'locker_bbe77b7eb49f4077_signed');
-- rows
SELECT pg_catalog.setval('released_31ed0bea.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_31ed0bea.locker_wake_key', -3600689520641967205, true);
-- rows
\unrestrict vOGVuKR0ZDhbc5IZEUTXmfvyHMWVaxIONEMsw91mJIasm5yHxVDGBA49GPa6DE3
