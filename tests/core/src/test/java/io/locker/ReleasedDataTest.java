package io.locker;

import io.locker.api.LockName;
import io.locker.replica.ParticipantSettings;
import io.locker.replica.Replica;
import io.locker.spi.LockRecord;
import io.locker.spi.LogBackend;
import io.locker.testsupport.compatibility.ReleasedData;
import io.locker.testsupport.compatibility.ReleasesWith;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;

/** Reads the lock documents, log entries and log snapshots of each release. */
class ReleasedDataTest {

    @ParameterizedTest
    @ReleasesWith("store")
    void lockDocumentsAndInboxesAreRead(String release) throws IOException {
        ReleasedData data = ReleasedData.named(release + "/store");
        Map<LockName, LockRecord> records = new LinkedHashMap<>();
        List<Section> sections = sections(data, "documents.txt");
        for (int at = 0; at < sections.size(); at++) {
            Section document = sections.get(at);
            if (!document.isRequest()) {
                List<LockRecord.InboxEntry> inbox = sections.stream()
                        .skip(at + 1L)
                        .takeWhile(Section::isRequest)
                        .map(request -> new LockRecord.InboxEntry(request.head().get(1), request.text()))
                        .toList();
                records.put(
                        new LockName(document.head().get(0)),
                        new LockRecord(document.number(1), document.number(2), document.text(), inbox, 0));
            }
        }

        data.assertMatches(List.copyOf(records.keySet()), name -> Objects.requireNonNull(records.get(name)));
    }

    @ParameterizedTest
    @ReleasesWith("log")
    void aLogIsReplayedFromItsSnapshot(String release) throws IOException {
        ReleasedData data = ReleasedData.named(release + "/log");
        List<Section> sections = sections(data, "log.txt");
        Section snapshot = sections.get(0);

        Replica replica = Replica.of(
                ParticipantSettings.of("reader"), new LogBackend.Snapshot(snapshot.number(0), snapshot.text()));
        for (Section entry : sections.subList(1, sections.size())) {
            replica.apply(new LogBackend.Entry(entry.number(0), entry.number(1), entry.number(2), entry.text()));
        }

        data.assertMatches(replica.table());
    }

    private static List<Section> sections(ReleasedData data, String file) throws IOException {
        String text = Files.readString(data.directory().resolve(file));
        return List.of(text.split("\n----\n", -1)).stream()
                .filter(section -> !section.isEmpty())
                .map(section -> section.split("\n", 2))
                .map(parts -> new Section(List.of(parts[0].split(" ", -1)), parts[1]))
                .toList();
    }

    /** A stored text, and the words that the backend keeps beside it. */
    private record Section(List<String> head, String text) {
        long number(int index) {
            return Long.parseLong(head.get(index));
        }

        boolean isRequest() {
            return head.get(0).equals("inbox");
        }
    }
}
