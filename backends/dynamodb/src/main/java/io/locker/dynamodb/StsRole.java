package io.locker.dynamodb;

import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The credentials of a role, from a client of STS that Locker builds. The SDK's own would know neither the address's
 * region nor the profiles as {@link AwsProfiles} reads them. Only this class needs the artifact {@code sts}.
 *
 * <p>The library does not bring {@code sts} or {@code sso}. Their presence changes which identity the SDK's default
 * chain finds, and so could change that of the application's clients.
 *
 * @param sts the client, which closes the credentials that it signs with
 */
record StsRole(StsCredentialsProvider role, StsClient sts) implements AwsCredentialsProvider, SdkAutoCloseable {

    /** Assumes a role with a token. The settings are those of a profile, or empty for those of the environment. */
    static AwsCredentialsProvider ofWebIdentity(Map<String, String> settings, ProfileFile profiles, Region region) {
        StsClient sts = client(AnonymousCredentialsProvider.create(), profiles, region);
        var role = StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts);
        if (!settings.isEmpty()) {
            role.roleArn(settings.get("role_arn"))
                    .roleSessionName(sessionName(settings))
                    .webIdentityTokenFile(Path.of(settings.getOrDefault("web_identity_token_file", "")));
        }
        return new StsRole(role.build(), sts);
    }

    /** Assumes the role of a profile with other credentials. */
    static AwsCredentialsProvider of(
            Map<String, String> settings, AwsCredentialsProvider signer, ProfileFile profiles, Region region) {
        StsClient sts = client(signer, profiles, region);
        return new StsRole(
                StsAssumeRoleCredentialsProvider.builder()
                        .stsClient(sts)
                        .refreshRequest(request -> request.roleArn(settings.get("role_arn"))
                                .roleSessionName(sessionName(settings))
                                .externalId(settings.get("external_id")))
                        .build(),
                sts);
    }

    /** The default has the SDK's form, which a trust policy may require. */
    private static String sessionName(Map<String, String> settings) {
        return settings.getOrDefault("role_session_name", "aws-sdk-java-" + new SplittableRandom().nextLong(1L << 40));
    }

    private static StsClient client(AwsCredentialsProvider signer, ProfileFile profiles, Region region) {
        return StsClient.builder()
                .region(region)
                .credentialsProvider(signer)
                .overrideConfiguration(settings -> settings.defaultProfileFile(profiles))
                .build();
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return role.resolveCredentials();
    }

    @Override
    public void close() {
        role.close();
        sts.close();
    }
}
