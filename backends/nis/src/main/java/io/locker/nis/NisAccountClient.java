package io.locker.nis;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.nis.rpc.Deadline;
import io.locker.nis.rpc.NisAddress;
import io.locker.nis.rpc.RpcConnection;
import io.locker.nis.rpc.XdrWriter;
import io.locker.nis.rpc.YpClient;
import io.locker.nis.rpc.YpConstants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Locker's accounts at the NIS master: read from the map {@code passwd.byname}, and changed through yppasswdd. */
final class NisAccountClient implements AutoCloseable {
    private final NisAddress address;
    private final Path secretFile;
    private final YpClient ypserv;
    private volatile AccountPasswordDeriver secret;

    NisAccountClient(NisAddress address, Path secretFile) {
        this.address = address;
        this.secretFile = secretFile;
        secret = AccountPasswordDeriver.read(secretFile);
        ypserv = new YpClient(address);
    }

    NisAddress address() {
        return address;
    }

    /** Reads an account as of the last build of the map, which may be behind the passwd file. */
    PasswdEntry read(String account, Deadline deadline) {
        String line = ypserv.match("passwd.byname", account, deadline)
                .orElseThrow(() -> BackendUnavailableException.lasting(
                        "The NIS domain lacks one of Locker's accounts; add the output of locker nis-accounts to its"
                                + " passwd file, and run make. address=" + address + " account=" + account,
                        null));
        try {
            return PasswdEntry.parse(line);
        } catch (IllegalArgumentException e) {
            throw unreadable(account, e);
        }
    }

    BackendUnavailableException unreadable(String account, IllegalArgumentException why) {
        return BackendUnavailableException.lasting(
                "An account contains data that Locker did not write. address=" + address + " account=" + account
                        + " why=" + why.getMessage(),
                why);
    }

    /** Reads the header, and checks that the accounts were made in this format and with this secret. */
    PasswdEntry checkHeader(Deadline deadline) {
        PasswdEntry header = read(NisAccounts.HEADER, deadline);
        if (!header.gecos().equals(NisAccounts.header(secret)) && !adoptSecret(header::gecos)) {
            String message = "The accounts were created with another secret, or in another format. address=" + address
                    + " found=\"" + header.gecos() + "\" expected=\"" + NisAccounts.header(secret) + '"';
            throw header.gecos().startsWith(NisAccounts.HEADER_PREFIX)
                    ? NotPermittedException.refusedLogin(message, null)
                    : new NotPermittedException(message, null);
        }
        return header;
    }

    /** Switches to the secret in the file if it has changed and the accounts use it. Returns whether it switched. */
    boolean adoptNewSecret(Deadline deadline) {
        return adoptSecret(() -> read(NisAccounts.HEADER, deadline).gecos());
    }

    private boolean adoptSecret(Supplier<String> storedHeader) {
        List<AccountPasswordDeriver> inFile;
        try {
            inFile = AccountPasswordDeriver.readings(secretFile);
        } catch (IllegalArgumentException e) {
            return false; // A running client does not need the file while its secret is valid.
        }
        for (AccountPasswordDeriver candidate : inFile) {
            String header = NisAccounts.header(candidate);
            if (!header.equals(NisAccounts.header(secret)) && header.equals(storedHeader.get())) {
                secret = candidate;
                return true;
            }
        }
        return false;
    }

    /**
     * Changes the GECOS field of an account if the passwd file still has the expected entry. Each call has a new
     * connection, so that a server that is down does not leave the outcome unknown.
     *
     * @return false if yppasswdd refused; it does not say why
     */
    boolean compareAndSet(PasswdEntry expected, String gecos, Deadline deadline) {
        PasswdEntry next = expected.withGecos(gecos);
        AccountPasswordDeriver current = secret;
        XdrWriter arguments = next.updateArguments(current.password(expected), current.passwordHash(next));
        try (RpcConnection yppasswdd = connect(deadline)) {
            return yppasswdd.call(YpConstants.UPDATE, arguments, deadline).readInt() == 0;
        } catch (IOException e) {
            throw new OutcomeUnknownException(
                    "A write got no response from yppasswdd, and may have been applied. address=" + address + " detail="
                            + e.getMessage(),
                    e);
        }
    }

    /** Makes yppasswdd build the map again, by a write that changes nothing. */
    void rebuild(Deadline deadline) {
        PasswdEntry header = checkHeader(deadline);
        compareAndSet(header, header.gecos(), deadline);
    }

    private RpcConnection connect(Deadline deadline) {
        try {
            return address.connect(YpConstants.YPPASSWDD, deadline);
        } catch (IOException e) {
            throw new BackendUnavailableException(
                    "Could not connect to yppasswdd on the NIS master. address=" + address + " detail="
                            + e.getMessage(),
                    e);
        }
    }

    void closeIdleConnections() {
        ypserv.closeIdle();
    }

    @Override
    public void close() {
        ypserv.close();
    }
}
