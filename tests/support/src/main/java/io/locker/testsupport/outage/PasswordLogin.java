package io.locker.testsupport.outage;

/**
 * A login whose password the server checks on each new connection.
 *
 * @param address an address that contains {@code 127.0.0.1:port} and the user, but no password
 * @param port the server's port
 * @param password the correct password
 * @param parameter the parameter of the address that names a file with the password
 */
public record PasswordLogin(String address, int port, String password, String parameter) {

    /**
     * Creates a login that reads its password from {@code passwordFile}.
     *
     * @param address an address that contains {@code 127.0.0.1:port} and the user, but no password
     * @param port the server's port
     * @param password the correct password
     */
    public PasswordLogin(String address, int port, String password) {
        this(address, port, password, "passwordFile");
    }
}
