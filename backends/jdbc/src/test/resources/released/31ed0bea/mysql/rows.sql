-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1799142041444543,1799142041444673,'locker 1\ndrawn 2\nhold t0s72lhdpnqu5kbmf1jud71o63/2 shared token=1842321450432080896 since=1799142041437758 holder=ann%20(pid%201)\nhold bpg6trhs24ko5k69nbeacivsar/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1799142041448690,1799142041448821,'locker 1\ndrawn 1\nhold t0s72lhdpnqu5kbmf1jud71o63/4 exclusive holder=ann%20(pid%201)\n'),
('job',1799142041475199,1799142041475278,'locker 1\ndrawn 1\nlinger bpg6trhs24ko5k69nbeacivsar/5 exclusive token=1842321450469250048 since=1799142041473951 until=1799143241474936 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1799142041464017,1799142041464119,'locker 1\ndrawn 3\nhold t0s72lhdpnqu5kbmf1jud71o63/1 exclusive token=1842321450420792320 since=1799142041426787 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait bpg6trhs24ko5k69nbeacivsar/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait bpg6trhs24ko5k69nbeacivsar/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1799142041446414,1799142041446561,'locker 1\ndrawn 1\nhold t0s72lhdpnqu5kbmf1jud71o63/3 2/3 holder=ann%20(pid%201)\n'),
('to',1799142041449638,1799142041449710,'locker 1\ndrawn 1\nhold t0s72lhdpnqu5kbmf1jud71o63/5 exclusive holder=ann%20(pid%201)\n'),
('value',1799142041472617,1799142041472745,'locker 1\ndrawn 1\nvalue at=1799142041470829 until=2058342041467783 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('bpg6trhs24ko5k69nbeacivsar',1800000000,1799143841438973,'bob, 100% ~ über'),
('t0s72lhdpnqu5kbmf1jud71o63',1800000000,1799143841422504,'ann (pid 1)');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1799142041472617),
(94,1799142041464017),
(112,1799142041448690),
(134,1799142041446414),
(196,1799142041449638),
(245,1799142041444543),
(248,1799142041475199);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('t0s72lhdpnqu5kbmf1jud71o63','orders/42',1799142041460788);
