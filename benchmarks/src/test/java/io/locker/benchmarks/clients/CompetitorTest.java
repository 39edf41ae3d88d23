package io.locker.benchmarks.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class CompetitorTest {
    private static final List<Competitor> ALL = List.of(Competitor.values());

    @Test
    void aBackendStandsForItsUsualCompetitors() {
        List<Competitor> usual = List.of(Competitor.LOCKER_MYSQL, Competitor.SPRING_MYSQL, Competitor.CURATOR);

        assertThat(Competitor.parse("mariadb,zookeeper,redisson-fair", ALL, usual))
                .containsExactly(
                        Competitor.REDISSON_FAIR, Competitor.LOCKER_MYSQL, Competitor.SPRING_MYSQL, Competitor.CURATOR);
    }

    @Test
    void aCompetitorThatIsNotOfferedIsRefused() {
        List<Competitor> offered = List.of(Competitor.CURATOR);

        assertThatThrownBy(() -> Competitor.parse("jetcd", offered, offered))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("There is no such competitor. name=jetcd known=[curator, zookeeper]");
    }
}
