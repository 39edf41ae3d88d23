package io.locker.nis;

import io.locker.api.LockException;
import io.locker.nis.rpc.NisAddress;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import java.nio.file.Path;
import java.util.Set;

/** The provider of backends with addresses of the form {@code nis://master/domain?secretFile=FILE}. */
public final class NisBackendProvider implements BackendProvider {

    @Override
    public Set<String> schemes() {
        return Set.of("nis");
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        checkup.reportEncryption(false);
    }

    @Override
    public Backend open(OpenRequest request) {
        BackendUri uri = request.uri();
        uri.allowOnly(Set.of("secretFile", "ypservPort", "yppasswddPort"));
        NisAddress address = NisAddress.of(uri);
        Path secretFile = uri.file("secretFile")
                .orElseThrow(() -> new IllegalArgumentException(
                        "A NIS address must name the secret of its accounts, as in ?secretFile=FILE. address=" + uri));
        NisAccountClient passwd = new NisAccountClient(address, secretFile);
        BucketStore buckets = new BucketStore(passwd, request.requestTimeout(), request.time());
        try {
            passwd.checkHeader(buckets.deadline());
        } catch (LockException e) {
            buckets.close();
            throw e;
        }
        return new NisBackend(buckets, request.time());
    }
}
