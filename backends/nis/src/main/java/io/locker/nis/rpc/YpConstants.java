package io.locker.nis.rpc;

/** The constants of the NIS protocols, named as in {@code yp.x} and {@code yppasswd.x}. */
public final class YpConstants {
    public static final RpcProgram YPSERV = new RpcProgram("ypserv", 100_004, 2);
    public static final RpcProgram YPPASSWDD = new RpcProgram("yppasswdd", 100_009, 1);

    /** The maximum length of a key or a value, in bytes. */
    public static final int MAXRECORD = 1024;

    // The procedure of yppasswdd.
    public static final int UPDATE = 1;

    // The procedures of ypserv.
    public static final int NULL = 0;
    public static final int DOMAIN = 1;
    public static final int DOMAIN_NONACK = 2;
    public static final int MATCH = 3;
    public static final int FIRST = 4;
    public static final int NEXT = 5;
    public static final int ALL = 8;
    public static final int MASTER = 9;
    public static final int ORDER = 10;
    public static final int MAPLIST = 11;

    // The status in an answer of ypserv.
    public static final int TRUE = 1;
    public static final int NOMORE = 2;
    public static final int NOMAP = -1;
    public static final int NODOM = -2;
    public static final int NOKEY = -3;
    public static final int YPERR = -6;

    private YpConstants() {}
}
