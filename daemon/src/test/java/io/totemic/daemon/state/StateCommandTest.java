/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.StateFiles;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.TallyModes;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.ReplicaSet;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.storage.FileDisk;
import io.totemic.storage.LifeStore;
import io.totemic.storage.LivesFile;
import io.totemic.storage.RecordFile;
import io.totemic.storage.StateLock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class StateCommandTest {
    private static final NodeId NODE = NodeId.of(1);
    private static final byte[] ENTRY = new LogEntry.Agreed(new Version(4, 8, 2, 0), 1, new TreeSet<>()).encode();

    @TempDir
    private Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        final Roster roster = new Roster(new TreeMap<>(Map.of(NODE, 1)), 1, TallyModes.PLAIN);
        new RosterFile(StateFiles.in(directory), NODE)
                .write(
                        new RosterRecord(1, roster, Optional.empty(), new Identity(new ClusterId(7), 4, true, false)),
                        "shop");
        writeState("own", 7);
        writeState("other", 9);
    }

    private RecordFile fileOf(final String group) {
        return new RecordFile(new FileDisk(directory.resolve("replicas_1"), Runnable::run), group + ".state");
    }

    private void writeState(final String group, final long cluster) throws IOException {
        final RecordFile file = fileOf(group);
        file.replace(List.of(
                StateLabel.of(new Version(4, 4, 1, 0), 1, NODE, ReplicaSet.of(new ClusterId(cluster)), group)
                        .encode(),
                new byte[] {1}));
        file.append(List.of(ENTRY));
        file.close();
    }

    private String run(final String... words) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        final int status = new CommandLine(new StateCommand())
                .setOut(out)
                .setErr(out)
                .execute(Stream.concat(Stream.of(words), Stream.of(directory.toString()))
                        .toArray(String[]::new));
        return text + "status " + status;
    }

    @Test
    void shouldFindForeignStateAndSetOnlyThatAside() {
        assertThat(run()).contains("0000000000000007, named 'shop'").endsWith("status 0");
        assertThat(run("verify"))
                .contains("other.state belongs to cluster 0000000000000009")
                .endsWith("status 1");

        assertThat(run("set-aside", "--foreign")).endsWith("status 0");
        assertThat(run("set-aside", "--foreign")).contains("nothing to set aside");

        assertThat(run("verify")).contains("intact: own").endsWith("status 0");
        assertThat(directory.resolve("set-aside-1/replicas_1/other.state")).exists();
    }

    @Test
    void shouldAdoptWithAllRecordsAlsoTwice() {
        assertThat(run("adopt")).endsWith("status 0");
        assertThat(run("adopt")).endsWith("status 0");

        final List<byte[]> records = new ArrayList<>();
        fileOf("other").read(records::add);
        assertThat(records).hasSize(3).endsWith(new byte[] {1}, ENTRY);
        assertThat(run("verify")).contains("not known", "other, adopted").endsWith("status 0");
    }

    @Test
    void shouldChangeNothingThatIsDamagedOrInUse() throws IOException {
        Files.write(directory.resolve("replicas_1/own.state"), new byte[] {1}, StandardOpenOption.WRITE);
        assertThat(run("adopt")).contains("own.state is damaged").endsWith("status 16");

        final StateLock lock = StateLock.tryAcquire(directory, NODE).orElseThrow();
        assertThat(run("set-aside")).contains("stop it first").endsWith("status 16");
        lock.close();

        assertThat(run()).contains("named 'shop'").doesNotContain("adopted");
    }

    @Test
    void shouldFindAStateFromAnEarlierRing() throws IOException {
        final LivesFile lives = new LivesFile(StateFiles.in(directory), NODE);
        lives.write(new TreeMap<>(Map.of("own", new LifeStore.Life(4, 8))), Optional.empty());
        assertThat(run("verify")).doesNotContain("is older");

        lives.write(new TreeMap<>(Map.of("own", new LifeStore.Life(4, 12))), Optional.empty());
        assertThat(run("verify")).contains("own.state is older");
    }
}
