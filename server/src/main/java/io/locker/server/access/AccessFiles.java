package io.locker.server.access;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The files that configure access control.
 *
 * @param rules the groups, and the permissions of users and groups
 * @param tokens the users' access tokens; empty if all users present certificates
 */
public record AccessFiles(Path rules, Optional<Path> tokens) {}
