-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1799461479493717,1799461479494234,'locker 1\ndrawn 2\nhold 0c5mku7r5ko7bghiqoasdhibkm/2 shared token=1842648554975458304 since=1799461479468580 holder=ann%20(pid%201)\nhold eb4j7fejb6ful9teiq03tk40ha/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1799461479527433,1799461479528026,'locker 1\ndrawn 1\nhold 0c5mku7r5ko7bghiqoasdhibkm/4 exclusive holder=ann%20(pid%201)\n'),
('job',1799461479625388,1799461479625688,'locker 1\ndrawn 1\nlinger eb4j7fejb6ful9teiq03tk40ha/5 exclusive token=1842648555121794048 since=1799461479611374 until=1799462679617348 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1799461479592665,1799461479592933,'locker 1\ndrawn 3\nhold 0c5mku7r5ko7bghiqoasdhibkm/1 exclusive token=1842648554951742464 since=1799461479446823 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait eb4j7fejb6ful9teiq03tk40ha/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait eb4j7fejb6ful9teiq03tk40ha/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1799461479499723,1799461479500054,'locker 1\ndrawn 1\nhold 0c5mku7r5ko7bghiqoasdhibkm/3 2/3 holder=ann%20(pid%201)\n'),
('to',1799461479532772,1799461479533020,'locker 1\ndrawn 1\nhold 0c5mku7r5ko7bghiqoasdhibkm/5 exclusive holder=ann%20(pid%201)\n'),
('value',1799461479607481,1799461479607781,'locker 1\ndrawn 1\nvalue at=1799461479602157 until=2058661479601225 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('0c5mku7r5ko7bghiqoasdhibkm',1800000000,1799463279432938,'ann (pid 1)'),
('eb4j7fejb6ful9teiq03tk40ha',1800000000,1799463279473180,'bob, 100% ~ über');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1799461479607481),
(94,1799461479592665),
(112,1799461479527433),
(134,1799461479499723),
(196,1799461479532772),
(245,1799461479493717),
(248,1799461479625388);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('0c5mku7r5ko7bghiqoasdhibkm','orders/42',1799461479581010);
