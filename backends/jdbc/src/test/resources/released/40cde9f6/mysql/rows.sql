-- schema: mysql-2291baef.sql
-- rows
INSERT INTO `locker_lock` VALUES
('',0,0,''),
('catalogue',1798889159654889,1798889159655231,'locker 1\ndrawn 2\nhold va69dj5mtqc8ldc3nda2m9vo23/2 shared token=1842062499470769152 since=1798889159639665 holder=ann%20(pid%201)\nhold bnqoi2cugqc4re0sdfc0k6pblk/1 update holder=bob,%20100%25%20~%20über\n'),
('from',1798889159665915,1798889159666104,'locker 1\ndrawn 1\nhold va69dj5mtqc8ldc3nda2m9vo23/4 exclusive holder=ann%20(pid%201)\n'),
('job',1798889159711151,1798889159711374,'locker 1\ndrawn 1\nlinger bnqoi2cugqc4re0sdfc0k6pblk/5 exclusive token=1842062499542261760 since=1798889159709424 until=1798890359711106 holder=bob,%20100%25%20~%20über\n'),
('orders/42',1798889159696922,1798889159697158,'locker 1\ndrawn 3\nhold va69dj5mtqc8ldc3nda2m9vo23/1 exclusive token=1842062499439430656 since=1798889159609181 holder=ann%20(pid%201) purpose=ship%20\"größe\";%20a=b\nwait bnqoi2cugqc4re0sdfc0k6pblk/2 exclusive 2 holder=bob,%20100%25%20~%20über purpose=cancel\nwait bnqoi2cugqc4re0sdfc0k6pblk/3 shared 3 holder=bob,%20100%25%20~%20über\n'),
('pool',1798889159660603,1798889159660839,'locker 1\ndrawn 1\nhold va69dj5mtqc8ldc3nda2m9vo23/3 2/3 holder=ann%20(pid%201)\n'),
('to',1798889159667701,1798889159667871,'locker 1\ndrawn 1\nhold va69dj5mtqc8ldc3nda2m9vo23/5 exclusive holder=ann%20(pid%201)\n'),
('value',1798889159707246,1798889159707473,'locker 1\ndrawn 1\nvalue at=1798889159704650 until=2058089159702678 text=line%201%0Aline%202%09%25%20;%20✓\n');
-- rows
INSERT INTO `locker_schema` VALUES
(1,1);
-- rows
INSERT INTO `locker_session` VALUES
('bnqoi2cugqc4re0sdfc0k6pblk',1800000000,1798890959641442,'bob, 100% ~ über'),
('va69dj5mtqc8ldc3nda2m9vo23',1800000000,1798890959601103,'ann (pid 1)');
-- rows
INSERT INTO `locker_stripe` VALUES
(-1,0),
(52,1798889159707246),
(94,1798889159696922),
(112,1798889159665915),
(134,1798889159660603),
(196,1798889159667701),
(245,1798889159654889),
(248,1798889159711151);
-- rows
INSERT INTO `locker_wake` VALUES
('','',0),
('va69dj5mtqc8ldc3nda2m9vo23','orders/42',1798889159691064);
