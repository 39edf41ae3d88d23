-- schema: mysql-dbdc1380.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1798580691599998,1798580691600519,'locker 1\ndrawn 2\nhold v73iftl88hl9ab4uhd0j8qkho2/2 shared token=1841746628162918400 since=1798580691565716 holder=ann%20(pid%201)\nhold 6mf9j9mgsnmr7kb1qtkngdmjpt/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1798580691632990,1798580691633363,'locker 1\ndrawn 1\nhold v73iftl88hl9ab4uhd0j8qkho2/4 exclusive holder=ann%20(pid%201)\n'),
('job',1798580691787830,1798580691788130,'locker 1\ndrawn 1\nlinger 6mf9j9mgsnmr7kb1qtkngdmjpt/5 exclusive token=1841746628384709632 since=1798580691783335 until=1798581891792029 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1798580691723135,1798580691723804,'locker 1\ndrawn 3\nhold v73iftl88hl9ab4uhd0j8qkho2/1 exclusive token=1841746628112387072 since=1798580691516964 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait 6mf9j9mgsnmr7kb1qtkngdmjpt/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait 6mf9j9mgsnmr7kb1qtkngdmjpt/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1798580691613738,1798580691614943,'locker 1\ndrawn 1\nhold v73iftl88hl9ab4uhd0j8qkho2/3 2/3 holder=ann%20(pid%201)\n'),
('to',1798580691637920,1798580691639745,'locker 1\ndrawn 1\nhold v73iftl88hl9ab4uhd0j8qkho2/5 exclusive holder=ann%20(pid%201)\n'),
('value',1798580691767834,1798580691768160,'locker 1\ndrawn 1\nvalue at=1798580691748085 until=2057780691746689 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('6mf9j9mgsnmr7kb1qtkngdmjpt',1800000000,1798582491568245,'bob, 100% ~ über'),
('v73iftl88hl9ab4uhd0j8qkho2',1800000000,1798582491427448,'ann (pid 1)');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1798580691767834),
(94,1798580691723135),
(112,1798580691632990),
(134,1798580691613738),
(196,1798580691637920),
(245,1798580691599998),
(248,1798580691787830);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('v73iftl88hl9ab4uhd0j8qkho2','orders/42',1798580691689160);
