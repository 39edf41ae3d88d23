package io.locker.dynamodb;

import static software.amazon.awssdk.utils.StringUtils.isNotBlank;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;

/**
 * The one source of a client's credentials. The SDK's default chain tries the next source if one fails, and that one
 * may belong to another account, whose table has other locks.
 *
 * @param isService whether a failure without a known cause may pass
 * @param factory creates a provider that reads the source afresh
 */
record CredentialSource(String name, boolean isService, Supplier<AwsCredentialsProvider> factory) {
    private static final String SSO = "sso_(session|account_id|role_name|region|start_url)";
    private static final String PROFILE_IDENTITY =
            "aws_access_key_id|aws_secret_access_key|role_arn|web_identity_token_file"
                    + "|credential_process|login_session|sso_.*";

    static CredentialSource ofKey(String id, Supplier<String> secret) {
        return new CredentialSource(
                "address", false, () -> StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret.get())));
    }

    /** Chooses the first source that is configured, in the SDK's order, without using the network. */
    static CredentialSource ofEnvironment(ProfileFile profiles, String region) {
        if (isNotBlank(System.getProperty(SdkSystemSetting.AWS_ACCESS_KEY_ID.property()))) {
            return new CredentialSource("system-properties", false, SystemPropertyCredentialsProvider::create);
        }
        if (isNotBlank(System.getenv(SdkSystemSetting.AWS_ACCESS_KEY_ID.environmentVariable()))) {
            return new CredentialSource("environment", false, EnvironmentVariableCredentialsProvider::create);
        }
        if (isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return new CredentialSource(
                    "web-identity",
                    false,
                    () -> StsRole.ofWebIdentity(Map.of(), profiles, stsRegion(profiles, region)));
        }
        String name = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
        if (profiles.profile(name)
                .map(profile -> AwsProfiles.has(profile, PROFILE_IDENTITY))
                .orElse(isNotBlank(name) && !name.equals("default"))) {
            return new CredentialSource(
                    "profile:" + name, false, () -> ofProfile(AwsProfiles.read(), name, region, new HashSet<>()));
        }
        return isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)
                        || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
                ? new CredentialSource(
                        "container",
                        true,
                        () -> ContainerCredentialsProvider.builder().build())
                : new CredentialSource("instance", true, () -> ofInstance(profiles, name));
    }

    boolean isProfile() {
        return name.startsWith("profile:");
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return isNotBlank(setting.getStringValue().orElse(""));
    }

    private static AwsCredentialsProvider ofInstance(ProfileFile profiles, String name) {
        return InstanceProfileCredentialsProvider.builder()
                .profileFile(profiles)
                .profileName(name)
                .build();
    }

    /** Follows roles to their source, with the SDK's precedence of settings, and leaves other profiles to the SDK. */
    private static AwsCredentialsProvider ofProfile(
            ProfileFile profiles, String name, String region, Set<String> seen) {
        Profile profile = profiles.profile(name)
                .filter(found -> seen.add(name))
                .orElseThrow(() ->
                        new IllegalArgumentException("A profile is missing, or is its own source. profile=" + name));
        Map<String, String> settings = profile.properties();
        boolean isRole = settings.containsKey("role_arn");
        if (isRole && settings.containsKey("web_identity_token_file")) {
            return StsRole.ofWebIdentity(settings, profiles, stsRegion(profiles, region));
        }
        String parent = settings.get("source_profile");
        if (isRole && !AwsProfiles.has(profile, SSO) && (parent != null) != settings.containsKey("credential_source")) {
            return StsRole.of(
                    settings,
                    parent == null ? ofNamedSource(profiles, profile) : ofProfile(profiles, parent, region, seen),
                    profiles,
                    profile.property("region").map(Region::of).orElseGet(() -> stsRegion(profiles, region)));
        }
        return ProfileCredentialsProvider.builder()
                .profileFile(profiles)
                .profileName(name)
                .build();
    }

    private static AwsCredentialsProvider ofNamedSource(ProfileFile profiles, Profile role) {
        String source = role.property("credential_source").orElseThrow();
        return switch (source.toLowerCase(Locale.ROOT)) {
            case "environment" ->
                AwsCredentialsProviderChain.of(
                        SystemPropertyCredentialsProvider.create(), EnvironmentVariableCredentialsProvider.create());
            case "ecscontainer" -> ContainerCredentialsProvider.builder().build();
            case "ec2instancemetadata" -> ofInstance(profiles, role.name());
            default -> throw new IllegalArgumentException("The credential_source is unknown. found=" + source);
        };
    }

    /** The region of the process comes first, because a private network may reach only that region's STS. */
    private static Region stsRegion(ProfileFile profiles, String ofAddress) {
        try {
            return DefaultAwsRegionProviderChain.builder()
                    .profileFile(() -> profiles)
                    .build()
                    .getRegion();
        } catch (SdkClientException none) {
            // A firewall may allow only the global endpoint, but that does not serve AWS's other partitions.
            boolean isOtherPartition = ofAddress.matches("(cn|us-gov|eusc|[a-z]+-iso[a-z]?)-.+");
            return isOtherPartition ? Region.of(ofAddress) : Region.AWS_GLOBAL;
        }
    }
}
