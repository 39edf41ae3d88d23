package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.JpaModel.Basket;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;

/** Spring Data inspects the queries that it creates, and inside a locked method these are proxies. */
@Tag("ci")
class LockedJpaRepositoryTest {
    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication();

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    interface Baskets extends JpaRepository<Basket, Integer> {
        Basket findByAddressCity(String city);

        Page<Basket> findByAddressCity(String city, Pageable page);

        Stream<Basket> streamByAddressCity(String city);

        @Query("select b from basket b where b.id = :id")
        Basket declared(int id);

        @Query(value = "select b.*, 0 as doubled from basket b where id = :id", nativeQuery = true)
        Basket inSql(int id);
    }

    @Test
    void theResultOfEveryKindOfQueryMethodIsChecked() {
        APPLICATION.resetRows();
        Baskets baskets = new JpaRepositoryFactory(APPLICATION.entities).getRepository(Baskets.class);
        List<Supplier<Basket>> ways = List.of(
                () -> baskets.findById(1).orElseThrow(),
                () -> baskets.findAllById(List.of(1)).get(0),
                () -> baskets.findByAddressCity("Oslo"),
                () -> baskets.findByAddressCity("Oslo", Pageable.ofSize(1))
                        .getContent()
                        .get(0),
                () -> {
                    try (Stream<Basket> found = baskets.streamByAddressCity("Oslo")) {
                        return found.findFirst().orElseThrow();
                    }
                },
                () -> baskets.declared(1),
                () -> baskets.inSql(1));
        for (Supplier<Basket> way : ways) {
            APPLICATION.inView(() -> {
                assertThat(baskets.findById(1)).isPresent();
                APPLICATION.anotherWriter("update basket set total = total + 10");
                int earlier = warnings.containing("differs from its row").size();
                APPLICATION
                        .newService()
                        .lockedTransaction(null, () -> assertThat(way.get()).isNotNull());
                assertThat(warnings.containing("differs from its row")).hasSize(earlier + 1);
                assertThatThrownBy(() -> APPLICATION.service.lockedTransaction(null, () -> way.get().total++))
                        .isInstanceOf(OptimisticLockingFailureException.class);
            });
        }
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(10 * ways.size());
    }
}
