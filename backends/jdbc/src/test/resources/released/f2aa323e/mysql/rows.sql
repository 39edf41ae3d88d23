-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1799080190350553,1799080190350705,'locker 1\ndrawn 2\nhold mvqeqm8nssr3ri71u3hhg59itn/2 shared token=1842258114907513856 since=1799080190339586 holder=ann%20(pid%201)\nhold qr8vj14t1qmmjh40b3buaoupb7/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1799080190359794,1799080190359922,'locker 1\ndrawn 1\nhold mvqeqm8nssr3ri71u3hhg59itn/4 exclusive holder=ann%20(pid%201)\n'),
('job',1799080190405715,1799080190405860,'locker 1\ndrawn 1\nlinger qr8vj14t1qmmjh40b3buaoupb7/5 exclusive token=1842258114973464576 since=1799080190403932 until=1799081390405358 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1799080190392148,1799080190392307,'locker 1\ndrawn 3\nhold mvqeqm8nssr3ri71u3hhg59itn/1 exclusive token=1842258114882996224 since=1799080190315687 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait qr8vj14t1qmmjh40b3buaoupb7/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait qr8vj14t1qmmjh40b3buaoupb7/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1799080190353783,1799080190354004,'locker 1\ndrawn 1\nhold mvqeqm8nssr3ri71u3hhg59itn/3 2/3 holder=ann%20(pid%201)\n'),
('to',1799080190360924,1799080190361030,'locker 1\ndrawn 1\nhold mvqeqm8nssr3ri71u3hhg59itn/5 exclusive holder=ann%20(pid%201)\n'),
('value',1799080190402166,1799080190402310,'locker 1\ndrawn 1\nvalue at=1799080190399509 until=2058280190397465 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('mvqeqm8nssr3ri71u3hhg59itn',1800000000,1799081990306607,'ann (pid 1)'),
('qr8vj14t1qmmjh40b3buaoupb7',1800000000,1799081990341478,'bob, 100% ~ über');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1799080190402166),
(94,1799080190392148),
(112,1799080190359794),
(134,1799080190353783),
(196,1799080190360924),
(245,1799080190350553),
(248,1799080190405715);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('mvqeqm8nssr3ri71u3hhg59itn','orders/42',1799080190386677);
