/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.config.ClusterConfig;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileCondition;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.RosterStore;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.LostRoster;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.TallyModes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The folders {@code state-COMMIT} were written by nodes of these builds. Never write them again. */
final class StoredStateTest {
    private static final WriteExecutors AT_ONCE = new WriteExecutors(Runnable::run, never -> {});
    private static final NodeId SELF = NodeId.of(1);
    private static final RosterRecord RECORD = new RosterRecord(
            5,
            new Roster(new TreeMap<>(Map.of(SELF, 1)), 1, TallyModes.PLAIN),
            Optional.empty(),
            new Identity(new ClusterId(7), 8, true, false));

    @TempDir
    private Path directory;

    /** Ends like a killed process, in the middle of a write. */
    private record DyingFiles(StateFiles files, AtomicInteger writesLeft) implements StateFiles {
        @Override
        public Optional<byte[]> read(final String name) {
            return files.read(name);
        }

        @Override
        public void write(final String name, final byte[] content) throws IOException {
            if (writesLeft.getAndDecrement() <= 0) {
                Files.write(Path.of(pathOf(name + ".next")), Arrays.copyOf(content, content.length / 2));
                throw new IOException("killed");
            }
            files.write(name, content);
        }

        @Override
        public void rename(final String name, final String newName) throws IOException {
            files.rename(name, newName);
        }

        @Override
        public String pathOf(final String name) {
            return files.pathOf(name);
        }
    }

    private ClusterConfig config(final String name, final int nodes) {
        return ClusterConfig.fromText("totem {\nversion: 2\nsecauth: off\ncluster_name: " + name
                + "\n}\nsystem {\nstate_dir: " + directory + "\n}\nnodelist {\n"
                + IntStream.rangeClosed(1, nodes)
                        .mapToObj(id -> "node {\nnodeid: " + id + "\nring0_addr: 127.0.0." + id + "\n}\n")
                        .collect(Collectors.joining())
                + "}\n");
    }

    private StoredState open(final StateFiles files) {
        return StoredState.open(files, config("shop", 1), SELF, replicas(), AT_ONCE, () -> 0);
    }

    private Disk replicas() {
        return new FileDisk(directory.resolve("replicas_1"), Runnable::run);
    }

    private Path addDurableState() throws IOException {
        return Files.createFile(
                Files.createDirectory(directory.resolve("replicas_1")).resolve("orders.state"));
    }

    private StateFiles copyOf(final String commit) throws IOException {
        for (final Path file : NodeFolder.list(Path.of("src/test/resources/state-" + commit))) {
            Files.copy(file, directory.resolve(file.getFileName()));
        }
        return StateFiles.in(directory);
    }

    private static List<FileCondition> conditionsOf(final StateFiles files) {
        return Stream.concat(
                        StoredState.checkedFiles(files, SELF).stream().map(CheckedFile::condition),
                        Stream.of(
                                new RosterFile(files, SELF).read().condition(),
                                new LivesFile(files, SELF).read().condition()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"7, 4", "9, 5"})
    void shouldNoticeAnOldRosterAlthoughTheMarkerHadLaggedBehind(final long cluster, final long number)
            throws IOException {
        final StateFiles files = StateFiles.in(directory);
        final RosterFile roster = new RosterFile(files, SELF);
        roster.write(new RosterRecord(4, RECORD.agreed(), Optional.empty(), RECORD.identity()), "shop");
        final byte[] old = files.read(roster.name()).orElseThrow();
        roster.write(RECORD, "shop");
        roster.mark(new ClusterId(cluster), number);
        assertThat(open(files).rosters().load()).contains(RECORD);

        files.write(roster.name(), old);

        assertThat(open(files).rosters().lost()).contains(new LostRoster(new ClusterId(7), 5));
    }

    @ParameterizedTest
    @CsvSource({
        "07ad07c,0",
        "07ad07c,1",
        "07ad07c,2",
        "d4f8d159,0",
        "d4f8d159,1",
        "d4f8d159,2",
        "d4f8d159,3",
        "d4f8d159,4",
        "d4f8d159,5"
    })
    void shouldOpenWholeAfterAKillDuringTheMigration(final String commit, final int writes) throws IOException {
        final StateFiles files = copyOf(commit);
        final long ringSeq = Long.reverseBytes(
                ByteBuffer.wrap(files.read("ringid_1").orElseThrow()).getLong());
        final byte[] keys = files.read("keys").orElseThrow();
        final Optional<RosterRecord> roster =
                files.read("roster_1").map(bytes -> RosterRecord.decode(bytes).orElseThrow());
        final Map<String, LifeStore.Life> lives =
                new LivesFile(new MigratedFiles(files), SELF).read().lives();
        assertThat(lives.isEmpty()).isEqualTo(roster.isEmpty());
        assertThatThrownBy(() -> open(new DyingFiles(files, new AtomicInteger(writes))))
                .hasRootCauseMessage("killed");

        final StoredState stored = open(files);

        assertThat(conditionsOf(files)).isSubsetOf(FileCondition.INTACT, FileCondition.ABSENT);
        assertThat(stored.ringIds().load()).isEqualTo(ringSeq);
        assertThat(stored.expectedVotes().load()).isEqualTo(2);
        assertThat(files.read("keys").orElseThrow()).startsWith(keys);
        assertThat(stored.rosters().load()).isEqualTo(roster);
        assertThat(files.read("roster_1").flatMap(RosterRecord::decode))
                .as("as format 1 reads it")
                .isEqualTo(roster);
        assertThat(new LivesFile(files, SELF).read().lives()).isEqualTo(lives);
    }

    @Test
    void shouldSetStatesAndRosterAsideOnceAfterARevert() throws IOException {
        final StateFiles files = StateFiles.in(directory);
        new RosterFile(files, SELF).write(RECORD, "shop");
        final Path state =
                Files.createDirectories(directory.resolve("replicas_1")).resolve("prices.state");
        open(files).rosters().noteRevert();
        Files.writeString(state, "old");

        final StoredState stored = open(files);

        assertThat(stored.rosters().load()).isEmpty();
        assertThat(stored.promises().isFirstStart())
                .as("it may have promised leases")
                .isFalse();
        assertThat(state).doesNotExist();
        assertThat(state.resolveSibling("prices.state.reverted")).hasContent("old");
        new RosterFile(files, SELF).write(RECORD, "shop");
        assertThat(open(files).rosters().load()).contains(RECORD);
    }

    @Test
    void shouldFailIfARevertCannotBeNoted() {
        final StoredState stored = open(StateFiles.in(directory));
        assertThat(directory.resolve("reverted_1/in the way").toFile().mkdirs()).isTrue();

        assertThatThrownBy(stored.rosters()::noteRevert).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void shouldTakeOnlyAnEmptyDirectoryForAFirstStart() throws IOException {
        assertThat(open(StateFiles.in(directory)).promises().isFirstStart()).isTrue();
        final StateFiles files = copyOf("d4f8d159");
        Files.deleteIfExists(directory.resolve("promise_1"));

        assertThat(open(files).promises().isFirstStart()).isFalse();
    }

    @Test
    void shouldNoticeEachFlippedBit() throws IOException {
        final StateFiles files = copyOf("d4f8d159");
        open(files).rosters().store(RECORD, () -> {});

        assertThat(NodeFolder.list(directory)).hasSize(6);
        for (final Path file : NodeFolder.list(directory)) {
            final byte[] intact = Files.readAllBytes(file);
            for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
                final byte[] damaged = intact.clone();
                damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
                Files.write(file, damaged, StandardOpenOption.WRITE);
                assertThat(conditionsOf(files)).as("bit %d of %s", bit, file).containsOnlyOnce(FileCondition.DAMAGED);
            }
            Files.write(file, intact);
        }
    }

    @Test
    void shouldNoticeAnOutdatedOrMissingRoster() throws IOException {
        final RosterFile roster = new RosterFile(StateFiles.in(directory), SELF);
        roster.write(RECORD, "shop");
        final byte[] older = Files.readAllBytes(directory.resolve(roster.name()));
        roster.write(new RosterRecord(6, RECORD.agreed(), Optional.empty(), RECORD.identity()), "shop");

        Files.write(directory.resolve(roster.name()), older);
        assertThat(open(roster.files()).rosters().lost()).hasValue(new LostRoster(new ClusterId(7), 6));
        Files.delete(directory.resolve(roster.name()));
        assertThat(open(roster.files()).rosters().lost()).hasValue(new LostRoster(new ClusterId(7), 6));
    }

    @Test
    void shouldNotLetAMemberBeginAloneUnderAnotherId() throws IOException {
        final NodeId former = NodeId.of(3);
        final Roster ofTwo = new Roster(new TreeMap<>(Map.of(SELF, 1, former, 1)), 2, TallyModes.PLAIN);
        new RosterFile(StateFiles.in(directory), former)
                .write(new RosterRecord(5, ofTwo, Optional.empty(), RECORD.identity()), "shop");

        assertThatThrownBy(() -> StateDirectory.open(config("shop", 1), SELF, Runnable::run))
                .hasMessageContainingAll("this host was node 3", "set-aside " + Shown.word(directory) + " --node-id 3");
        StateDirectory.open(config("shop", 3), SELF, Runnable::run).close();
        StateDirectory.open(config("other", 1), SELF, Runnable::run).close();
    }

    @Test
    void shouldSetAForeignRosterAsideUnlessThereIsData() throws IOException {
        final StateFiles files = StateFiles.in(directory);
        new RosterFile(files, SELF).write(RECORD, "trial");
        final Path state = addDurableState();

        assertThatThrownBy(() -> StoredState.open(files, config("shop", 3), SELF, replicas(), AT_ONCE, () -> 0))
                .hasMessageContainingAll(
                        "'trial'", "totemic state adopt " + Shown.word(directory), "totemic state set-aside");
        Files.delete(state);
        final RosterStore rosters = StoredState.open(files, config("shop", 3), SELF, replicas(), AT_ONCE, () -> 0)
                .rosters();

        assertThat(rosters.load()).isEmpty();
        assertThat(rosters.lost()).isEmpty();
        assertThat(directory.resolve("roster_1.of-0000000000000007")).exists();
    }

    @Test
    void shouldWriteNoStateBeforeTheDirectoryNamesItsCluster() throws IOException {
        final StateFiles files = StateFiles.in(directory);
        new RosterFile(files, SELF).write(RECORD, "shop");
        final ArrayDeque<Runnable> disk = new ArrayDeque<>();
        final StoredState stored = StoredState.open(
                files, config("shop", 1), SELF, replicas(), new WriteExecutors(disk::add, disk::add), () -> 0);
        final RecordFiles states = new RecordFiles();
        states.awaitStampOf(stored.rosters());
        states.mount(replicas());
        final ClusterId other = new ClusterId(9);

        stored.rosters().store(RECORD.of(new Identity(other, 8, true, false)), () -> {});
        final Runnable slowRosterWrite = disk.remove();
        stored.lives().store("a map", new LifeStore.Life(4, 8, other), () -> {});
        final CompletionStage<ClusterId> seenByState = states.take("a map")
                .submit(_ -> new RosterFile(files, SELF).read().identity().cluster());
        assertThat(disk).isEmpty();

        slowRosterWrite.run();
        disk.remove().run();

        assertThat(seenByState).isCompletedWithValue(other);
        assertThat(new LivesFile(files, SELF).read().lives()).containsOnlyKeys("a map");
    }

    @Test
    void shouldServeOneNodeOfAnIdAtATime() {
        final StateDirectory first = StateDirectory.open(config("shop", 1), SELF, Runnable::run);
        assertThatThrownBy(() -> StateDirectory.open(config("other", 1), SELF, Runnable::run))
                .hasMessageContaining("another node 1 is running on it");

        first.close();
        StateDirectory.open(config("shop", 1), SELF, Runnable::run).close();
    }
}
