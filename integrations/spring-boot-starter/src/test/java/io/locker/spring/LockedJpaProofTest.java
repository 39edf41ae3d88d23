package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.OptimisticLockingFailureException;

/** The write check accepts what the database or a converter makes of a value, and still finds another writer. */
@Tag("ci")
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class LockedJpaProofTest {
    @AutoClose
    private static final JpaApplication APPLICATION =
            new JpaApplication("jdbc:h2:mem:" + UUID.randomUUID(), true, List.of(Message.class));

    private final JpaApplication.Service service = APPLICATION.service;

    /** Has no equals method. */
    static class Secret {
        final List<String> words;

        Secret(String text) {
            words = List.of(text.split(" "));
        }
    }

    static class Salted implements AttributeConverter<Secret, String> {
        @Override
        public @Nullable String convertToDatabaseColumn(@Nullable Secret value) {
            return value == null ? null : UUID.randomUUID() + ":" + String.join(" ", value.words);
        }

        @Override
        public @Nullable Secret convertToEntityAttribute(@Nullable String column) {
            return column == null ? null : new Secret(column.substring(column.indexOf(':') + 1));
        }
    }

    static class Hashed implements AttributeConverter<String, String> {
        @Override
        public @Nullable String convertToDatabaseColumn(@Nullable String value) {
            return value == null ? null : UUID.randomUUID() + ":" + value.hashCode();
        }

        @Override
        public @Nullable String convertToEntityAttribute(@Nullable String column) {
            return column;
        }
    }

    @Embeddable
    record Country(String code) {
        Country {
            code = code.toUpperCase(Locale.ROOT);
        }
    }

    @Entity(name = "message")
    @DynamicInsert
    static class Message {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        int id;

        int attempts;
        Country country;

        @JdbcTypeCode(SqlTypes.JSON)
        String payload;

        @Convert(converter = Salted.class)
        Secret secret;

        @Convert(converter = Hashed.class)
        String password;

        @Column(columnDefinition = "uuid")
        String trace;

        @Column(columnDefinition = "date")
        LocalDateTime due;

        @Column(columnDefinition = "integer")
        double weight;

        @ColumnTransformer(write = "upper(?)")
        String unit;

        @ColumnDefault("'new'")
        @Nullable
        String state = "set";
    }

    private static void alter(Message message, String column) {
        switch (column) {
            case "payload" ->
                message.payload = "{\"b\": [1.0, 1e2, \"\\u0041\\/\"],\n \"a\": " + message.attempts + "}";
            case "secret" -> message.secret = new Secret("attempt " + message.attempts);
            case "password" -> message.password = "attempt " + message.attempts;
            case "trace" -> message.trace = "ABCDEF00-0000-0000-0000-00000000000" + message.attempts;
            case "due" -> message.due = LocalDateTime.of(2030, 1, 1, 9, message.attempts);
            case "weight" -> message.weight = message.attempts + 0.25;
            case "unit" -> message.unit = "kwh" + message.attempts;
            default -> message.state = message.attempts == 0 ? null : "sent";
        }
    }

    private static Message save(String alteredColumn) {
        Message message = new Message();
        alter(message, alteredColumn);
        APPLICATION.inTransaction(() -> APPLICATION.entities.persist(message));
        return message;
    }

    private void assertRefusedAfter(String change, Message message) {
        APPLICATION.anotherWriter("update message set " + change + " where id = " + message.id);
        assertThatThrownBy(() -> service.lockedTransaction(message, () -> message.attempts++))
                .isInstanceOf(OptimisticLockingFailureException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payload", "secret", "password", "trace", "due", "weight", "unit", "state"})
    void aValueThatIsStoredDifferentlyFailsNoWrite(String column) {
        APPLICATION.inView(() -> {
            Message message = save(column);
            message.attempts++;
            service.lockedTransaction(message, () -> alter(message, column));
            service.lockedTransaction(message, () -> message.attempts++);
            assertThat(APPLICATION.number("select attempts from message where id = " + message.id))
                    .isEqualTo(2);
            assertRefusedAfter("attempts = 9", message);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"payload = json '{\"b\":[100,1,\"A/\"],\"a\":0}'", "secret = 'salt:other'", "weight = 1"})
    void anotherWriterIsFoundInARowThatTheSessionHasWritten(String change) {
        APPLICATION.inView(() -> assertRefusedAfter(change, save(change.substring(0, change.indexOf(' ')))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"trace = random_uuid()", "due = date '2031-01-01'", "unit = 'MWH'", "state = 'lost'"})
    void anotherWriterIsFoundInARowThatTheSessionHasRead(String change) {
        int id = save(change.substring(0, change.indexOf(' '))).id;
        APPLICATION.inView(() -> assertRefusedAfter(change, APPLICATION.entities.find(Message.class, id)));
    }

    @Test
    void anEmbeddableThatNormalizesItsColumnsFailsNoWrite() {
        int id = save("weight").id;
        APPLICATION.anotherWriter("update message set code = 'no'");
        APPLICATION.inView(() -> {
            Message message = APPLICATION.entities.find(Message.class, id);
            service.lockedTransaction(message, () -> message.attempts++);
            assertRefusedAfter("code = 'se'", message);
        });
    }
}
