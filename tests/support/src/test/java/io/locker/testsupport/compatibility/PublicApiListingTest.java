package io.locker.testsupport.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PublicApiListingTest {

    @Test
    void everyVisiblePartOfATypeIsListed() {
        assertThat(PublicApiListing.of(List.of(ApiListingSample.class)))
                .containsExactly(
                        "package io.locker.testsupport.compatibility",
                        "public final class ApiListingSample is Comparable",
                        "    public <T> Optional<String> found(String,List<T>) throws IOException nullable: key",
                        "    public ApiListingSample(int)",
                        "    public int compareTo(ApiListingSample)",
                        "    public static final long LIMIT",
                        "public static final enum ApiListingSample$Kind is Enum",
                        "    public static final ApiListingSample$Kind FIRST");
    }

    @Test
    void aRemovedMemberIsReportedAlthoughAnotherTypeHasIt() {
        List<String> before = List.of("class A is B", "    void close()", "class C", "    void close()");
        List<String> after = List.of("class A is B", "class C", "    void close()", "    void open()");

        assertThat(PublicApiListing.difference(before, after))
                .containsExactly("- void close() in class A", "+ void open() in class C");
    }
}
