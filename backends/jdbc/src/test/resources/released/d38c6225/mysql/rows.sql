-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1798976740652892,1798976740653187,'locker 1\ndrawn 2\nhold 4dh6uagdr6o2ngorji4hp4l0gn/2 shared token=1842152182410557440 since=1798976740635509 holder=ann%20(pid%201)\nhold 1e4b5refatm11gjga7f4u8np52/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1798976740667159,1798976740667349,'locker 1\ndrawn 1\nhold 4dh6uagdr6o2ngorji4hp4l0gn/4 exclusive holder=ann%20(pid%201)\n'),
('job',1798976740735670,1798976740735835,'locker 1\ndrawn 1\nlinger 1e4b5refatm11gjga7f4u8np52/5 exclusive token=1842152182511704064 since=1798976740734268 until=1798977940736281 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1798976740718715,1798976740718937,'locker 1\ndrawn 3\nhold 4dh6uagdr6o2ngorji4hp4l0gn/1 exclusive token=1842152182386383872 since=1798976740611997 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait 1e4b5refatm11gjga7f4u8np52/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait 1e4b5refatm11gjga7f4u8np52/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1798976740656826,1798976740657027,'locker 1\ndrawn 1\nhold 4dh6uagdr6o2ngorji4hp4l0gn/3 2/3 holder=ann%20(pid%201)\n'),
('to',1798976740675461,1798976740675632,'locker 1\ndrawn 1\nhold 4dh6uagdr6o2ngorji4hp4l0gn/5 exclusive holder=ann%20(pid%201)\n'),
('value',1798976740731145,1798976740731343,'locker 1\ndrawn 1\nvalue at=1798976740727874 until=2058176740723364 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('1e4b5refatm11gjga7f4u8np52',1800000000,1798978540640671,'bob, 100% ~ über'),
('4dh6uagdr6o2ngorji4hp4l0gn',1800000000,1798978540605706,'ann (pid 1)');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1798976740731145),
(94,1798976740718715),
(112,1798976740667159),
(134,1798976740656826),
(196,1798976740675461),
(245,1798976740652892),
(248,1798976740735670);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('4dh6uagdr6o2ngorji4hp4l0gn','orders/42',1798976740713232);
