package io.locker.dynamodb.request;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.retry.ClockSkew;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * A signed request, which helps to understand its refusal.
 *
 * @param http null if nothing was sent
 */
record SentRequest(@Nullable SdkHttpRequest http) {
    private static final DateTimeFormatter SIGNED_AT = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX", Locale.ROOT);

    /** Keys and signatures are at least this long, and a time is shorter. */
    private static final String LIKE_A_SECRET = "[A-Za-z0-9/+=]{20,}";

    /** The SDK's own test is not enough, because the exception that it throws has lost the offset of its clock. */
    boolean isRefusedForItsTime(RuntimeException failure) {
        if (!(failure instanceof AwsServiceException response) || response.statusCode() / 100 != 4) {
            return false;
        }
        AwsErrorDetails details = response.awsErrorDetails();
        if (details == null || http == null || !"InvalidSignatureException".equals(details.errorCode())) {
            return response.isClockSkewException();
        }
        Instant serverTime = ClockSkew.getServerTime(details.sdkHttpResponse()).orElse(null);
        return reason(response).matches("Signature (expired|not yet current).*")
                || header("X-Amz-Date")
                        .filter(date -> ClockSkew.isClockSkewed(SIGNED_AT.parse(date, Instant::from), serverTime))
                        .isPresent();
    }

    /** Returns the first line of the server's message, without credentials. Further lines quote the whole request. */
    String reason(AwsServiceException response) {
        AwsErrorDetails details = response.awsErrorDetails();
        String said = details == null ? "" : Objects.toString(details.errorMessage(), "");
        String line = said.strip().lines().findFirst().orElse("");
        return header("X-Amz-Security-Token")
                .filter(token -> !token.isEmpty())
                .map(token -> line.replace(token, "***"))
                .orElse(line)
                .replaceAll(LIKE_A_SECRET, "***");
    }

    private Optional<String> header(String name) {
        return http == null ? Optional.empty() : http.firstMatchingHeader(name);
    }
}
