-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict gP4Cq4F5iFppRnW7BFGRgUQutpXv8BkgjSbBa24ePO2WSyZhjPleMEpYAEGKZve
-- rows
INSERT INTO released_d38c6225.locker_epoch VALUES (true, 0, 1, 7726546227138825202, '2027-01-03 11:45:32.158636+00');
-- rows
INSERT INTO released_d38c6225.locker_lock VALUES ('catalogue', 4398046511109, '2027-01-03 11:45:34.564247+00', 'locker 1
drawn 2
hold rhc00ohn16modf9q9d8v92uuf4/2 shared token=4503599627372544 since=1798976734525909 holder=ann%20(pid%201)
hold v7m7hi3d861sdfac86u9adcooj/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_d38c6225.locker_lock VALUES ('pool', 4398046511110, '2027-01-03 11:45:34.583222+00', 'locker 1
drawn 1
hold rhc00ohn16modf9q9d8v92uuf4/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_d38c6225.locker_lock VALUES ('from', 4398046511111, '2027-01-03 11:45:34.592146+00', 'locker 1
drawn 1
hold rhc00ohn16modf9q9d8v92uuf4/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_d38c6225.locker_lock VALUES ('to', 4398046511112, '2027-01-03 11:45:34.596618+00', 'locker 1
drawn 1
hold rhc00ohn16modf9q9d8v92uuf4/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_d38c6225.locker_lock VALUES ('orders/42', 4398046511117, '2027-01-03 11:45:34.64539+00', 'locker 1
drawn 3
hold rhc00ohn16modf9q9d8v92uuf4/1 exclusive token=4503599627371520 since=1798976734460713 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait v7m7hi3d861sdfac86u9adcooj/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait v7m7hi3d861sdfac86u9adcooj/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_d38c6225.locker_lock VALUES ('value', 4398046511120, '2027-01-03 11:45:34.662341+00', 'locker 1
drawn 1
value at=1798976734655951 until=2058176734658906 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_d38c6225.locker_lock VALUES ('job', 4398046511122, '2027-01-03 11:45:34.674503+00', 'locker 1
drawn 1
linger v7m7hi3d861sdfac86u9adcooj/5 exclusive token=4503599627387904 since=1798976734667567 until=1798977934670774 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_d38c6225.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_d38c6225.locker_session VALUES ('rhc00ohn16modf9q9d8v92uuf4', '00:30:00', '2027-01-03 11:45:34.447057+00', '2027-01-03 12:15:34.447057+00', 'ann (pid 1)', 'locker_f20506286306dc09_signed');
INSERT INTO released_d38c6225.locker_session VALUES ('v7m7hi3d861sdfac86u9adcooj', '00:30:00', '2027-01-03 11:45:34.53149+00', '2027-01-03 12:15:34.53149+00', 'bob, 100% ~ über', 'locker_a721ce8011ddab23_signed');
-- rows
SELECT pg_catalog.setval('released_d38c6225.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_d38c6225.locker_wake_key', 2681677270587845157, true);
-- rows
\unrestrict gP4Cq4F5iFppRnW7BFGRgUQutpXv8BkgjSbBa24ePO2WSyZhjPleMEpYAEGKZve
