package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.LockName;
import io.locker.spi.BackendUri;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * The paths below a root, and the ACL that new znodes get.
 *
 * <pre>{@code
 * ROOT/clock                written by every transaction; its stat gives the zxid and the leader's time
 * ROOT/locks/NAME           a lock; NAME is percent-encoded
 * ROOT/locks/NAME/m-RANDOM  distinguishes this znode from an earlier one of the same name
 * ROOT/locks/NAME/r-...     a request in the inbox
 * ROOT/sessions/ID          a session: its lease and its holder
 * ROOT/wake                 empty; a wake-up creates and deletes znodes here in one transaction
 * }</pre>
 *
 * <p>The root and its four children stay even when no lock is in use.
 */
record ZnodeLayout(String root, List<ACL> acl) {
    static final int ANY_VERSION = -1;

    static ZnodeLayout of(ZooKeeperAddress address) {
        return new ZnodeLayout(
                address.root(),
                address.login().creatorOnly() ? ZooDefs.Ids.CREATOR_ALL_ACL : ZooDefs.Ids.OPEN_ACL_UNSAFE);
    }

    String clock() {
        return root + "/clock";
    }

    String locks() {
        return root.concat("/locks");
    }

    String lock(LockName name) {
        return child(locks(), encode(name.value()));
    }

    String sessions() {
        return root + "/sessions";
    }

    String session(String id) {
        return child(sessions(), id);
    }

    String wakeUps() {
        return root.concat("/wake");
    }

    String wakeUps(String session) {
        return child(wakeUps(), session);
    }

    Op create(String path, String data, CreateMode mode) {
        return Op.create(path, data.getBytes(UTF_8), acl, mode);
    }

    Op createEmpty(String path) {
        return create(path, "", CreateMode.PERSISTENT);
    }

    static String child(String parent, String name) {
        return String.join("/", parent, name);
    }

    static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    static String text(byte @Nullable [] data) {
        return data == null ? "" : new String(data, UTF_8);
    }

    /** Percent-encodes a name: ZooKeeper forbids slashes, many characters, and the names "." and "..". */
    static String encode(String name) {
        String encoded = URLEncoder.encode(name, UTF_8).replace("+", "%20");
        return encoded.startsWith(".") ? "%2E" + encoded.substring(1) : encoded;
    }

    /** Returns the lock that the name of a znode stands for; empty if it stands for none. */
    static Optional<LockName> decode(String znode) {
        try {
            return Optional.of(new LockName(BackendUri.decode(znode)))
                    .filter(name -> encode(name.value()).equals(znode));
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }
}
