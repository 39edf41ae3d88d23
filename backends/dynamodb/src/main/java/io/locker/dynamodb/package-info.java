/**
 * Locks in Amazon DynamoDB.
 *
 * <p>The manual's page {@code docs/backends/dynamodb.md} says how to set the backend up, and under which conditions it
 * is safe. The rules below are for rare cases.
 *
 * <h2>Requests</h2>
 *
 * <p>A client sends up to 16 concurrent requests, each with a connection and a thread. Four of them are reserved for
 * heartbeats. It sends one {@code DescribeTable} when it opens.
 *
 * <h2>Credentials</h2>
 *
 * <p>The client renews its credentials when they expire, or when DynamoDB refuses them. While their source is slow or
 * down, it goes on using the old ones. If a profile's {@code credential_process} hangs, the client starts another, and
 * you must kill the hanging one yourself.
 *
 * <p>Requests for credentials use the SDK's proxy settings. Requests to the table use Locker's proxy settings.
 *
 * <p>If the client's clock is wrong, the client signs its requests with DynamoDB's time, so they still succeed.
 *
 * <p>To assume a role, the client must reach STS in the region of your AWS configuration, such as {@code AWS_REGION}.
 * If you have configured none, it calls STS's global endpoint, or in China and GovCloud the address's region.
 *
 * <p>The {@code locker} command includes the SDK's artifacts for all sources of credentials. Web identities, SSO and
 * containers are tested against mocks; {@code aws login} and instances are not tested.
 */
@NullMarked
package io.locker.dynamodb;

import org.jspecify.annotations.NullMarked;
