package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.quarkus.base.InheritedMethods;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SubmissionPublisher;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of locks, and the declarations that fail the application's build. */
final class LockedDeclarationTest {

    record Order(long id, Customer customer) {}

    record Shirt(int size) {}

    static class Customer {
        public String name = "not loaded";
        public String city = "Oslo";

        public String getName() {
            return "acme";
        }
    }

    abstract static class Bean {
        @Locked("order/{order.id}")
        void valid(Order order, String region) {}

        @Locked("a")
        CompletableFuture<String> future() {
            return new CompletableFuture<>();
        }

        @Locked("a")
        SubmissionPublisher<String> publisher() {
            return new SubmissionPublisher<>();
        }

        @Locked("a")
        abstract void unimplemented();

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        int skipsANumber() {
            return 0;
        }

        @Locked(value = "a", waitTime = "soon")
        void badTime() {}

        @Locked(value = "a", maxHold = "1s", holdAtLeast = "2s")
        void contradiction() {}

        @Locked("order/#{#id}")
        void springSyntax(long id) {}

        @Locked
        void unnamed() {}

        @Locked(value = "a", all = "b")
        void namedTwice() {}

        @Locked(all = "order/{orders.total}")
        void unknownOfEach(List<Order> orders) {}

        @Locked("order/{orders.id}")
        void ofEachInOneName(List<Order> orders) {}

        @Locked("order/{orders}")
        void listInOneName(List<Order> orders) {}

        @Locked(all = "shirt/{shirts.size}")
        void ambiguous(List<Shirt> shirts) {}
    }

    @Locked("a")
    interface Api {}

    private static LockName expand(String template, @Nullable Object... arguments) {
        return new NameTemplate(template, Calls.method(Bean.class, "valid"), false)
                .expand(arguments)
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "report, report",
        "stock/{region}/{1}, stock/eu/eu",
        "{order.id}@{0.customer.name}, 7@acme",
        "{order.customer.city}/{order.customer.city.length}, Oslo/4",
    })
    void placeholdersNameArgumentsAndTheirProperties(String template, String name) {
        assertThat(expand(template, new Order(7, new Customer()), "eu")).isEqualTo(new LockName(name));
    }

    @Test
    void anArgumentThatIsNotAValidNameIsEncoded() {
        assertThat(expand("a/{region}", null, "x\ny")).isEqualTo(LockName.encode("a/x\ny"));
    }

    @ParameterizedTest
    @CsvSource({
        "' ', must not be blank",
        "a/{region, unmatched brace",
        "a/{id}, unknown argument",
        "a/{2}, unknown argument",
        "a/{}, unknown argument",
        "a/{order.}, no public getter",
        "a/{order.total}, no public getter",
        "a/{region}, is null",
        "a/{region.length}, is null",
        "a/{order.customer}, has no toString()",
        "a/{order}, has no toString()",
    })
    void aTemplateThatGivesNoReliableNameIsRefused(String template, String problem) {
        assertThatThrownBy(() -> expand(template, new Order(7, new Customer()), null))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "future, is asynchronous",
        "publisher, is asynchronous",
        "unimplemented, no effect on an abstract",
        "skipsANumber, returns void or an Optional",
        "badTime, setting=waitTime found=soon",
        "contradiction, must not be shorter",
        "springSyntax, write {name}",
        "unnamed, must not be blank",
        "namedTwice, must not both be set",
        "unknownOfEach, no public getter",
        "ofEachInOneName, no public getter",
        "listInOneName, attribute all",
        "ambiguous, Both a collection and its elements",
    })
    void aMethodThatCannotBeLockedFailsTheBuild(String method, String problem) {
        assertThat(LockerExtension.problemsOf(Bean.class))
                .noneMatch(each -> each.endsWith("Bean.valid"))
                .filteredOn(each -> each.endsWith("Bean." + method))
                .singleElement()
                .asString()
                .contains(problem);
    }

    static class Heir extends InheritedMethods {}

    @Test
    void aPackagePrivateMethodFromAnotherPackageFailsTheBuild() {
        LockerExtension extension = new LockerExtension();
        extension.notePackagePrivateMethods(InheritedMethods.class);

        assertThat(extension.inheritedProblemsOf(InheritedMethods.class)).isEmpty();
        assertThat(extension.inheritedProblemsOf(Heir.class))
                .singleElement()
                .asString()
                .contains("InheritedMethods.hidden", "protected or public");
    }

    @Test
    void anAnnotatedInterfaceFailsTheBuild() {
        assertThat(LockerExtension.problemsOf(Api.class))
                .singleElement()
                .asString()
                .contains("on an interface");
    }
}
