-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1798829451960960,1798829451961512,'locker 1\ndrawn 2\nhold cioomdtbfitvl2lh6gtpoehler/2 shared token=1842001358679819264 since=1798829451841608 holder=ann%20(pid%201)\nhold r5i9kcmv5kepehhsi7eapko6be/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1798829452132627,1798829452132936,'locker 1\ndrawn 1\nhold cioomdtbfitvl2lh6gtpoehler/4 exclusive holder=ann%20(pid%201)\n'),
('job',1798829452666376,1798829452666964,'locker 1\ndrawn 1\nlinger r5i9kcmv5kepehhsi7eapko6be/5 exclusive token=1842001359505039360 since=1798829452641983 until=1798830652651984 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1798829452428729,1798829452429205,'locker 1\ndrawn 3\nhold cioomdtbfitvl2lh6gtpoehler/1 exclusive token=1842001358136299520 since=1798829451305598 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait r5i9kcmv5kepehhsi7eapko6be/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait r5i9kcmv5kepehhsi7eapko6be/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1798829451991538,1798829451991872,'locker 1\ndrawn 1\nhold cioomdtbfitvl2lh6gtpoehler/3 2/3 holder=ann%20(pid%201)\n'),
('to',1798829452151238,1798829452151648,'locker 1\ndrawn 1\nhold cioomdtbfitvl2lh6gtpoehler/5 exclusive holder=ann%20(pid%201)\n'),
('value',1798829452619252,1798829452619645,'locker 1\ndrawn 1\nvalue at=1798829452542203 until=2058029452507154 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('cioomdtbfitvl2lh6gtpoehler',1800000000,1798831250978937,'ann (pid 1)'),
('r5i9kcmv5kepehhsi7eapko6be',1800000000,1798831251858289,'bob, 100% ~ über');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1798829452619252),
(94,1798829452428729),
(112,1798829452132627),
(134,1798829451991538),
(196,1798829452151238),
(245,1798829451960960),
(248,1798829452666376);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('cioomdtbfitvl2lh6gtpoehler','orders/42',1798829452283331);
