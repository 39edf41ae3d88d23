package io.locker.dynamodb;

import static software.amazon.awssdk.utils.StringUtils.isNotBlank;

import io.locker.api.LockException;
import io.locker.dynamodb.request.DynamoDbErrors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The credentials of one source. The SDK's default chain tries the next source if one fails, and that one may belong to
 * another account, whose table has other locks. This class is thread-safe.
 */
final class DynamoDbIdentity implements AwsCredentialsProvider, AutoCloseable {
    private static final String PROFILE_IDENTITY =
            "aws_access_key_id|aws_secret_access_key|role_arn|web_identity_token_file"
                    + "|credential_process|login_session|sso_.*";

    private final String source;
    private final Supplier<AwsCredentialsProvider> factory;
    private final AtomicReference<@Nullable AwsCredentialsProvider> current = new AtomicReference<>();

    /** Whether a failure without a known cause may pass, because the source is a service or has worked before. */
    private volatile boolean mayRecover;

    private DynamoDbIdentity(String source, boolean isService, Supplier<AwsCredentialsProvider> factory) {
        this.source = source;
        this.factory = factory;
        mayRecover = isService;
    }

    static DynamoDbIdentity ofKey(String id, Supplier<String> secret) {
        return new DynamoDbIdentity(
                "address", false, () -> StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret.get())));
    }

    /** Chooses the first source that is configured, in the SDK's order, without using the network. */
    static DynamoDbIdentity ofEnvironment() {
        if (isNotBlank(System.getProperty(SdkSystemSetting.AWS_ACCESS_KEY_ID.property()))) {
            return new DynamoDbIdentity("system-properties", false, SystemPropertyCredentialsProvider::create);
        }
        if (isNotBlank(System.getenv(SdkSystemSetting.AWS_ACCESS_KEY_ID.environmentVariable()))) {
            return new DynamoDbIdentity("environment", false, EnvironmentVariableCredentialsProvider::create);
        }
        if (isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return new DynamoDbIdentity("web-identity", false, WebIdentityTokenFileCredentialsProvider::create);
        }
        String name = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
        if (ProfileFile.defaultProfileFile()
                .profile(name)
                .map(profile -> profile.properties().keySet().stream().anyMatch(key -> key.matches(PROFILE_IDENTITY)))
                .orElse(isNotBlank(name) && !name.equals("default"))) {
            return new DynamoDbIdentity("profile:" + name, false, () -> ProfileCredentialsProvider.create(name));
        }
        return isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)
                        || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
                ? new DynamoDbIdentity(
                        "container",
                        true,
                        () -> ContainerCredentialsProvider.builder().build())
                : new DynamoDbIdentity("instance", true, InstanceProfileCredentialsProvider::create);
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return isNotBlank(setting.getStringValue().orElse(""));
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            AwsCredentialsProvider provider = current.get();
            if (provider == null) {
                AwsCredentialsProvider created = factory.get();
                AwsCredentialsProvider earlier = current.compareAndExchange(null, created);
                provider = earlier == null ? created : earlier;
                discard(earlier == null ? null : created);
            }
            AwsCredentials credentials = provider.resolveCredentials();
            mayRecover = true;
            return credentials;
        } catch (LockException e) {
            throw e;
        } catch (RuntimeException e) {
            close(); // a provider that has read a half-written file would fail for ever
            throw DynamoDbErrors.noCredentials(e, source, mayRecover);
        }
    }

    /** Forgets the credentials. A later request reads the same source again. */
    @Override
    public void close() {
        discard(current.getAndSet(null));
    }

    private static void discard(@Nullable AwsCredentialsProvider provider) {
        if (provider instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
