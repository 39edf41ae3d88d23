package io.locker.zookeeper;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.credentials.Credentials;
import org.apache.zookeeper.KeeperException.Code;

/** Turns ZooKeeper's error codes into exceptions that say what is known and what to do. */
final class ZooKeeperErrors {
    private ZooKeeperErrors() {}

    /** Returns whether the code leaves it unknown if the request was executed. */
    static boolean isUnanswered(Code code) {
        return switch (code) {
            case CONNECTIONLOSS, SESSIONEXPIRED, SESSIONMOVED, OPERATIONTIMEOUT, REQUESTTIMEOUT -> true;
            default -> false;
        };
    }

    /** Whether a znode was not as the request expected it. */
    static boolean isConflict(Code code) {
        return code == Code.NONODE || code == Code.NODEEXISTS || code == Code.BADVERSION || code == Code.NOTEMPTY;
    }

    /** ZooKeeper accepts every password as some identity, so a wrong one shows only as a missing permission. */
    private static boolean isDenied(Code code) {
        return switch (code) {
            case NOAUTH, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH, INVALIDACL -> true;
            default -> false;
        };
    }

    /** The exception for a request that changed nothing. */
    static BackendUnavailableException refused(Code code, ZooKeeperAddress address) {
        String fields = " address=" + address + " code=" + code;
        String lasting = switch (code) {
            case NOAUTH -> "ZooKeeper denies access; check the user, the password and the ACL of the root.";
            case AUTHFAILED -> "The login to ZooKeeper failed; check the JAAS section named by the parameter 'sasl'.";
            case SESSIONCLOSEDREQUIRESASLAUTH -> "ZooKeeper requires SASL authentication; set the parameter 'sasl'.";
            case INVALIDACL -> "The client is not authenticated with ZooKeeper; provide credentials, or set acl=open.";
            case QUOTAEXCEEDED -> "The root has reached its quota in ZooKeeper; raise the quota.";
            case UNIMPLEMENTED ->
                "The ZooKeeper server does not support a required operation; Locker requires version 3.6 or later.";
            case EPHEMERALONLOCALSESSION ->
                "ZooKeeper cannot create ephemeral znodes in a local session; set"
                        + " localSessionsUpgradingEnabled=true on the servers.";
            default -> null;
        };
        if (lasting != null) {
            Credentials digest = address.login().digest();
            String message = lasting + fields + (code == Code.NOAUTH && digest != null ? digest.hint() : "");
            return BackendUnavailableException.lasting(
                    message, isDenied(code) ? NotPermittedException.refusedLogin(message, null) : null);
        }
        if (code == Code.NONODE) {
            return new BackendUnavailableException(
                    "Locker's znodes were deleted; the next request creates them again." + fields, null);
        }
        String passing = isUnanswered(code) ? "ZooKeeper did not respond in time." : "ZooKeeper refused a request.";
        return new BackendUnavailableException(passing + fields, null);
    }

    /** Returns the exception for an unreachable ensemble. ZooKeeper's client reports the reason only in its log. */
    static BackendUnavailableException unreachable(ZooKeeperAddress address) {
        String sentence = address.tls() == null
                ? "ZooKeeper cannot be reached, or has no leader."
                : "ZooKeeper cannot be reached or has no leader, or a certificate was rejected.";
        return new BackendUnavailableException(sentence + " address=" + address, null);
    }

    static BackendUnavailableException foreignZnode(String path) {
        return BackendUnavailableException.lasting(
                "A znode below the root was not created by Locker; delete it, or choose another root. path=" + path,
                null);
    }
}
