/**
 * Locks in the Leases of a Kubernetes namespace.
 *
 * <p>A client has four connections for calls, two for heartbeats, and one for each session's watch. To list locks, it
 * downloads all locks of the {@code prefix}, even if you ask only for some names. Further pages of the same listing can
 * be up to 30 s old.
 *
 * <p>A client that polls 32 locks or more makes the server examine all Leases of the namespace. If other programs have
 * many Leases, give Locker a namespace of its own.
 *
 * <h2>Credentials</h2>
 *
 * <p>Credentials in the address replace those of the pod or the kubeconfig.
 *
 * <p>You can rotate credentials while a client runs. The client uses a changed token file at once, and other new
 * credentials within 55 s. To change its server or namespace, you must restart it.
 *
 * <p>From a kubeconfig, Locker reads {@code token}, {@code tokenFile}, client certificates, {@code exec},
 * {@code certificate-authority}, {@code tls-server-name} and {@code proxy-url}. It refuses a kubeconfig that uses
 * {@code auth-provider}, impersonation, {@code insecure-skip-tls-verify} or a server without TLS.
 *
 * <p>A {@code proxy-url} must be <code>http://[USER:PASSWORD&#64;]HOST:PORT</code> or {@code socks5://HOST:PORT}.
 *
 * <p>Locker runs a kubeconfig's credential plugin again in the last minute before its credential expires. If the
 * credential has expired and the plugin fails, calls fail as in an outage of the cluster, and the exception shows the
 * plugin's output. While the plugin is merely slow, calls wait for it.
 *
 * <p>Where no plugin can run, get a token with {@code kubectl}, and put it into a file. The token expires after an hour
 * unless you pass {@code --duration}, so replace the file before then:
 *
 * <pre>{@code
 * (umask 077; kubectl create token -n shop locker-client > ~/locker-token)
 * LOCKER_AT='kubernetes:shop?tokenFile=~/locker-token' locker doctor
 * }</pre>
 *
 * <h2>Errors</h2>
 *
 * <table>
 * <caption>HTTP statuses</caption>
 * <tr><th>Status <th>What the client does
 * <tr><td>401 <td>If its credentials have changed, it retries with the new ones. Otherwise it reports that the login
 *     was refused
 * <tr><td>403 <td>It throws {@code NotPermittedException}, and names the verb that was denied. Check that the namespace
 *     exists, and that you have applied Locker's Role to it
 * <tr><td>429 <td>It pauses as {@code Retry-After} asks, for at most 10 s. Throttled calls do not pause its heartbeats
 * </table>
 *
 * <p>An API server that is still starting answers every request with 403. The client therefore treats a 403 as an
 * outage if the denied verb has worked before, or if the server's {@code /readyz} fails. It then throws
 * {@code BackendUnavailableException} for two minutes, and {@code NotPermittedException} only after that. You see the
 * same delay if you take a permission away from a running client.
 *
 * <p>If the user lacks the verb {@code watch}, the client logs a warning, and its waiters poll. {@code locker doctor}
 * lists all missing verbs.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.kubernetes;

import org.jspecify.annotations.NullMarked;
