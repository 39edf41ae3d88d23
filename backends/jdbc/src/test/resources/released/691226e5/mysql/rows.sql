-- schema: mysql-80040f6.sql
-- rows
INSERT INTO `locker_lock` VALUES
('catalogue',1798580844635650,1798580844635918,'locker 1\ndrawn 2\nhold 04dv9mq94d7m5abkrjdi6jqfno/2 shared token=1841746784840751104 since=1798580844572841 holder=ann%20(pid%201)\nhold k3pdh7p6bmn032i18b44o06uho/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1798580844784424,1798580844784702,'locker 1\ndrawn 1\nhold 04dv9mq94d7m5abkrjdi6jqfno/4 exclusive holder=ann%20(pid%201)\n'),
('job',1798580845235269,1798580845235510,'locker 1\ndrawn 1\nlinger k3pdh7p6bmn032i18b44o06uho/5 exclusive token=1841746785493168128 since=1798580845208336 until=1798582045222168 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1798580845050611,1798580845050891,'locker 1\ndrawn 3\nhold 04dv9mq94d7m5abkrjdi6jqfno/1 exclusive token=1841746784734706688 since=1798580844467890 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait k3pdh7p6bmn032i18b44o06uho/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait k3pdh7p6bmn032i18b44o06uho/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1798580844688803,1798580844689246,'locker 1\ndrawn 1\nhold 04dv9mq94d7m5abkrjdi6jqfno/3 2/3 holder=ann%20(pid%201)\n'),
('to',1798580844795736,1798580844796006,'locker 1\ndrawn 1\nhold 04dv9mq94d7m5abkrjdi6jqfno/5 exclusive holder=ann%20(pid%201)\n'),
('value',1798580845185219,1798580845185463,'locker 1\ndrawn 1\nvalue at=1798580845131367 until=2057780845132535 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('04dv9mq94d7m5abkrjdi6jqfno',1800000000,1798582644229356,'ann (pid 1)'),
('k3pdh7p6bmn032i18b44o06uho',1800000000,1798582644582384,'bob, 100% ~ über');
-- rows
INSERT INTO `locker_stripe` VALUES
(52,1798580845185219),
(94,1798580845050611),
(112,1798580844784424),
(134,1798580844688803),
(196,1798580844795736),
(245,1798580844635650),
(248,1798580845235269);
-- rows
INSERT INTO `locker_wake` VALUES
('04dv9mq94d7m5abkrjdi6jqfno','orders/42',1798580844907875);
