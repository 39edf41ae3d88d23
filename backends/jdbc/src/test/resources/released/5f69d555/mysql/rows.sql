-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1798729822604803,1798729822605312,'locker 1\ndrawn 2\nhold e4evvu3bi9ssgsu3hq38v23gph/2 shared token=1841899338320769024 since=1798729822579339 holder=ann%20(pid%201)\nhold npq02uok6r5rs5e4r01nrg39tl/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1798729822635416,1798729822635673,'locker 1\ndrawn 1\nhold e4evvu3bi9ssgsu3hq38v23gph/4 exclusive holder=ann%20(pid%201)\n'),
('job',1798729822819504,1798729822819807,'locker 1\ndrawn 1\nlinger npq02uok6r5rs5e4r01nrg39tl/5 exclusive token=1841899338560191488 since=1798729822812896 until=1798731022818612 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1798729822712722,1798729822713438,'locker 1\ndrawn 3\nhold e4evvu3bi9ssgsu3hq38v23gph/1 exclusive token=1841899338282997760 since=1798729822542602 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait npq02uok6r5rs5e4r01nrg39tl/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait npq02uok6r5rs5e4r01nrg39tl/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1798729822612354,1798729822612681,'locker 1\ndrawn 1\nhold e4evvu3bi9ssgsu3hq38v23gph/3 2/3 holder=ann%20(pid%201)\n'),
('to',1798729822641568,1798729822641832,'locker 1\ndrawn 1\nhold e4evvu3bi9ssgsu3hq38v23gph/5 exclusive holder=ann%20(pid%201)\n'),
('value',1798729822792648,1798729822793240,'locker 1\ndrawn 1\nvalue at=1798729822737424 until=2057929822740969 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('e4evvu3bi9ssgsu3hq38v23gph',1800000000,1798731622461231,'ann (pid 1)'),
('npq02uok6r5rs5e4r01nrg39tl',1800000000,1798731622582424,'bob, 100% ~ über');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1798729822792648),
(94,1798729822712722),
(112,1798729822635416),
(134,1798729822612354),
(196,1798729822641568),
(245,1798729822604803),
(248,1798729822819504);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('e4evvu3bi9ssgsu3hq38v23gph','orders/42',1798729822695897);
