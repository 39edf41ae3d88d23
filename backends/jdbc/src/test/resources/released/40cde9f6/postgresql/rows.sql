-- schema: postgresql-fb19cbfd.sql
-- rows
\restrict byP3jBrcH0mCckAbk0FayfzgtIqF6R9VfI4Yevcdp0BqVoSznD1e4WhyNSmttg7
-- rows
INSERT INTO released_40cde9f6.locker_epoch VALUES (true, 0, 1, 7726170076149711390, '2027-01-02 11:25:52.768231+00');
-- rows
INSERT INTO released_40cde9f6.locker_lock VALUES ('catalogue', 4398046511109, '2027-01-02 11:25:54.304326+00', 'locker 1
drawn 2
hold l7no3js1sc9f0d9bvk3dd4ifds/2 shared token=4503599627372544 since=1798889154281991 holder=ann%20(pid%201)
hold v4nivln67c23p6apnst7ofepu1/1 update holder=bob,%20100%25%20~%20über
');
INSERT INTO released_40cde9f6.locker_lock VALUES ('pool', 4398046511110, '2027-01-02 11:25:54.308622+00', 'locker 1
drawn 1
hold l7no3js1sc9f0d9bvk3dd4ifds/3 2/3 holder=ann%20(pid%201)
');
INSERT INTO released_40cde9f6.locker_lock VALUES ('from', 4398046511111, '2027-01-02 11:25:54.314579+00', 'locker 1
drawn 1
hold l7no3js1sc9f0d9bvk3dd4ifds/4 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_40cde9f6.locker_lock VALUES ('to', 4398046511112, '2027-01-02 11:25:54.315991+00', 'locker 1
drawn 1
hold l7no3js1sc9f0d9bvk3dd4ifds/5 exclusive holder=ann%20(pid%201)
');
INSERT INTO released_40cde9f6.locker_lock VALUES ('orders/42', 4398046511117, '2027-01-02 11:25:54.339943+00', 'locker 1
drawn 3
hold l7no3js1sc9f0d9bvk3dd4ifds/1 exclusive token=4503599627371520 since=1798889154258415 holder=ann%20(pid%201) purpose=ship%20"größe";%20a=b
wait v4nivln67c23p6apnst7ofepu1/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel
wait v4nivln67c23p6apnst7ofepu1/3 shared 3 holder=bob,%20100%25%20~%20über
');
INSERT INTO released_40cde9f6.locker_lock VALUES ('value', 4398046511120, '2027-01-02 11:25:54.348861+00', 'locker 1
drawn 1
value at=1798889154346269 until=2058089154345749 text=line%201%0Aline%202%09%25%20;%20✓
');
INSERT INTO released_40cde9f6.locker_lock VALUES ('job', 4398046511122, '2027-01-02 11:25:54.353134+00', 'locker 1
drawn 1
linger v4nivln67c23p6apnst7ofepu1/5 exclusive token=4503599627387904 since=1798889154350683 until=1798890354351997 holder=bob,%20100%25%20~%20über
');
-- rows
INSERT INTO released_40cde9f6.locker_schema VALUES (true, 1);
-- rows
INSERT INTO released_40cde9f6.locker_session VALUES ('l7no3js1sc9f0d9bvk3dd4ifds', '00:30:00', '2027-01-02 11:25:54.252598+00', '2027-01-02 11:55:54.252598+00', 'ann (pid 1)', 'locker_819ebc793dcea392_signed');
INSERT INTO released_40cde9f6.locker_session VALUES ('v4nivln67c23p6apnst7ofepu1', '00:30:00', '2027-01-02 11:25:54.287137+00', '2027-01-02 11:55:54.287137+00', 'bob, 100% ~ über', 'locker_95d5543ca111cebd_signed');
-- rows
SELECT pg_catalog.setval('released_40cde9f6.locker_revision', 18, true);
-- rows
SELECT pg_catalog.setval('released_40cde9f6.locker_wake_key', 3586307459686048988, true);
-- rows
\unrestrict byP3jBrcH0mCckAbk0FayfzgtIqF6R9VfI4Yevcdp0BqVoSznD1e4WhyNSmttg7
