package io.locker.testsupport.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.provider.BackendProviderLookup;
import io.locker.protocol.DecodedRecord;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A fixture written by a released version, together with that version's report of its locks in {@code locks.txt}.
 * {@code tests/compatibility/write-released-data} creates the fixtures.
 *
 * <p>The checks compare what is stored, and ignore expiry, so they do not depend on today's date.
 *
 * @param directory the directory of the fixture
 */
public record ReleasedData(Path directory) {

    /** One key of a store, relative to the root of its address. */
    public record StoredValue(long revision, String key, String value) {}

    /** Returns the fixture in {@code src/test/resources/released/NAME} of the module under test. */
    public static ReleasedData named(String name) {
        return new ReleasedData(Path.of(System.getProperty("basedir", ""), "src/test/resources/released", name));
    }

    /** Extracts {@code data.zip} into a directory, and returns that directory. */
    public Path extractTo(Path target) throws IOException {
        try (InputStream file = Files.newInputStream(directory.resolve("data.zip"));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = target.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? path : path.resolveSibling(""));
                if (!entry.isDirectory()) {
                    Files.copy(zip, path);
                }
            }
        }
        return target;
    }

    /** Returns the keys in {@code values.txt}, in an order in which they can be created. */
    public List<StoredValue> values() throws IOException {
        return Files.readAllLines(directory.resolve("values.txt")).stream()
                .map(line -> line.split(" ", -1))
                .map(words -> new StoredValue(
                        Long.parseLong(words[0]),
                        URLDecoder.decode(words[1], UTF_8),
                        URLDecoder.decode(words[2], UTF_8)))
                .toList();
    }

    /** Returns the greatest token that the release reported. */
    public long greatestToken() throws IOException {
        return reported("token").mapToLong(Long::parseLong).max().orElseThrow();
    }

    private Stream<String> reported(String field) throws IOException {
        return Pattern.compile(field + "=(\\S+)")
                .matcher(Files.readString(directory.resolve("locks.txt")))
                .results()
                .map(match -> match.group(1));
    }

    /**
     * Asserts that the store at an address contains the reported locks. Then ends the release's sessions, and asserts
     * that a lock passes on with a greater token.
     */
    public void assertOpensAndPassesOn(String address) throws IOException, InterruptedException {
        BackendUri uri = BackendUri.parse(address);
        try (StoreBackend store = (StoreBackend)
                BackendProviderLookup.forScheme(uri).open(new OpenRequest(uri, Await.SOON, TimeSource.system()))) {
            assertMatches(store);
            reported("session").distinct().forEach(store.sessions()::close);
        }
        try (Locker locker = Locker.open(address, LockerOptions.defaults().withRequestTimeout(Await.SOON));
                Hold hold = locker.lock("orders/42").acquire(AcquireOptions.within(Await.EVENTUALLY))) {
            assertThat(hold.token().value()).isGreaterThan(greatestToken());
        }
    }

    /** Asserts that a store contains exactly the locks that the release reported. */
    public void assertMatches(StoreBackend store) throws IOException {
        assertMatches(store.names("", "", 100), store::read);
    }

    /**
     * Asserts that a store loaded from {@link #values()} contains exactly the locks that the release reported. Loading
     * assigns new revisions, and tokens derive from revisions, so the check uses the original ones.
     */
    public void assertMatches(StoreBackend store, Function<LockName, String> keyOfLock) throws IOException {
        Map<String, Long> revisions =
                values().stream().collect(Collectors.toMap(StoredValue::key, StoredValue::revision));
        assertMatches(store.names("", "", 100), name -> {
            LockRecord read = store.read(name);
            long revision = revisions.getOrDefault(keyOfLock.apply(name), 0L);
            return new LockRecord(revision, read.writtenAt(), read.document(), read.inbox(), read.now());
        });
    }

    /** Asserts that the given records contain exactly the locks that the release reported. */
    public void assertMatches(List<LockName> names, Function<LockName, LockRecord> records) throws IOException {
        assertReported(names.stream()
                .map(name -> DecodedRecord.of(name, records.apply(name), Set.of(), StateMachineLimits.defaults()))
                .flatMap(lock -> describe(lock.written(), lock.coming().queue()).stream())
                .toList());
    }

    /** Asserts that a table contains exactly the locks that the release reported. */
    public void assertMatches(LockTable table) throws IOException {
        assertReported(table.locks().stream()
                .sorted(Comparator.comparing(lock -> lock.name().value()))
                .flatMap(lock -> describe(lock, lock.queue()).stream())
                .toList());
    }

    private void assertReported(List<String> lines) throws IOException {
        assertThat(lines).isNotEmpty().containsExactlyElementsOf(Files.readAllLines(directory.resolve("locks.txt")));
    }

    private static List<String> describe(LockView lock, List<Claim> queue) {
        List<String> lines = new ArrayList<>();
        lock.grants().forEach(grant -> lines.add("held " + describe(grant)));
        lock.lingering().forEach(lingering -> lines.add("lingers " + describe(lingering.grant())));
        queue.forEach(claim -> lines.add("waits " + describe(claim)));
        lock.attached().ifPresent(value -> lines.add("value=" + value.text().replace("\n", "\\n")));
        return lines.stream()
                .map(line -> lock.name().value() + " limit=" + lock.limit() + " " + line)
                .toList();
    }

    private static String describe(Grant grant) {
        return describe(grant.claim()) + " token=" + grant.token();
    }

    private static String describe(Claim claim) {
        return "holder=" + claim.origin().holder() + " session=" + claim.id().session() + " purpose="
                + claim.origin().purpose() + " mode=" + claim.demand().mode().name() + " permits="
                + claim.demand().permits();
    }
}
