package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * SOFAJRaft's snapshot storage, which can also fetch one from a node that is named by an IPv6 address. SOFAJRaft splits
 * {@code remote://host:port/reader} at the first colon of the host. So it gets a host without colons, and a client that
 * goes to the real one.
 */
final class Ipv6SnapshotStorage extends LocalSnapshotStorage {
    private static final Pattern IPV6_SOURCE = Pattern.compile("remote://(\\[[^\\]]+\\])(:.*)");

    /** SOFAJRaft deletes the temporary path that it is given. Without one, it uses a subdirectory of the storage. */
    private static final String NO_TEMPORARY_PATH = "";

    Ipv6SnapshotStorage(String directory, RaftOptions options) {
        super(directory, NO_TEMPORARY_PATH, options);
    }

    /** SOFAJRaft creates new options for each copy. */
    @Override
    public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
        Matcher source = IPV6_SOURCE.matcher(uri);
        if (!source.matches()) {
            return super.startToCopyFrom(uri, options);
        }
        String host = source.group(1);
        options.setRaftClientService(redirected(options.getRaftClientService(), host));
        return super.startToCopyFrom("remote://" + host.replace(':', '-') + source.group(2), options);
    }

    private static RaftClientService redirected(RaftClientService client, String host) {
        InvocationHandler toHost = (proxy, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof Endpoint named) {
                arguments[0] = new Endpoint(host, named.getPort());
            }
            try {
                return method.invoke(client, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        Class<RaftClientService> type = RaftClientService.class;
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, toHost));
    }
}
