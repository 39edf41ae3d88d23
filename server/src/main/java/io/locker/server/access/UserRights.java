package io.locker.server.access;

import io.locker.api.LockName;

/** The permissions of one user at the time of a request. Immutable. */
public final class UserRights {
    private final Principal user;
    private final UserPermissions permissions;

    UserRights(Principal user, UserPermissions permissions) {
        this.user = user;
        this.permissions = permissions;
    }

    public Principal user() {
        return user;
    }

    /** Returns whether the user has a permission for a lock. */
    public boolean may(Permission permission, LockName lock) {
        return permissions.may(permission, lock.value());
    }

    /**
     * Returns whether the user may inspect every lock, by a rule for {@code *}: the only pattern that matches the empty
     * name.
     */
    public boolean mayInspectAll() {
        return permissions.may(Permission.INSPECT, "");
    }

    /** Returns whether the user may administer the server. */
    public boolean isAdministrator() {
        return permissions.mayAnywhere(Permission.ADMINISTER);
    }
}
