/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.TallyModes;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.storage.FileDisk;
import io.totemic.storage.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Reused hosts, wrong volumes, damaged files and changing nodes, step by step. {@link Tenants} check throughout. */
@Tag("full")
@Tag("virtual")
final class PeopleTest {
    private static final Duration A_WHILE = Duration.ofSeconds(4);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private SimulatedCluster cluster;
    private Tenants tenants;

    @AfterEach
    void checkTenants() {
        assertThat(tenants.mistakes()).isEmpty();
    }

    private void begin(final SimulatedCluster simulated, final int... votes) {
        cluster = simulated;
        tenants = new Tenants(cluster, "own");
        edit(ClusterFile.of("shop", votes));
        serve(IntStream.rangeClosed(1, votes.length).toArray());
    }

    private void edit(final ClusterFile file) {
        file.nodes().forEach(node -> cluster.host(node).edit(file.config()));
    }

    private void serve(final int... nodes) {
        final Duration began = cluster.start(nodes).now();
        final long keys = tenants.keys();
        cluster.runUntil(
                "the nodes serve",
                () -> tenants.keys() > keys + 2
                        && Arrays.stream(nodes).allMatch(node -> tenants.hasReadSince(node, began)),
                LIMIT);
    }

    private ReloadResult reload(final ClusterFile file) {
        edit(file);
        return cluster.await(
                NodeServices.of(cluster.totemic(file.votes().firstKey())).reload(), LIMIT);
    }

    private void change(final int node, final Consumer<SortedMap<String, byte[]>> change) {
        final SortedMap<String, byte[]> directory =
                cluster.kill(node).host(node).copyDirectory();
        change.accept(directory);
        cluster.host(node).putDirectory(directory);
    }

    private ClusterId identityOf(final int node) {
        return new RosterFile(cluster.host(node).files(), NodeId.of(node))
                .read()
                .identity()
                .cluster();
    }

    private String complaintsOf(final int node) {
        cluster.runFor(A_WHILE);
        return tenants.complaintsOf(node);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldGiveNoQuorumThatTheFileDenies(final SimulatedCluster simulated) {
        begin(simulated, 1);
        edit(ClusterFile.of("shop", 1, 1, 1));
        cluster.restart(1);

        assertThat(complaintsOf(1)).contains("gives no quorum", "corosync-quorumtool -e 1");
        cluster.expectNotQuorate(1);
        serve(1, 2);
    }

    @SimulatedTest(nodes = 2, seeds = 2)
    void shouldGrowFromOneNodeAndShrinkToOne(final SimulatedCluster simulated) {
        begin(simulated, 1);
        assertThat(reload(ClusterFile.of("shop", 1, 1))).isInstanceOf(ReloadResult.Made.class);
        cluster.runFor(A_WHILE).expectNotQuorate(1);
        serve(1, 2);

        cluster.crash(2);
        assertThat(reload(ClusterFile.of("shop", 1))).isInstanceOf(ReloadResult.Made.class);
        serve(1);
    }

    /** Node 2 is on a ring with the added node, which node 1 cannot hear until it has the new file. */
    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldTakeAFileThatAddsTheNodeThatIsNeededForQuorum(final SimulatedCluster simulated) {
        begin(simulated, 1, 1);
        final ClusterFile grown = ClusterFile.of("shop", 1, 1, 1);
        edit(grown);
        cluster.partition(SimulatedCluster.nodes(2, 3)).restart(2).start(3).runFor(A_WHILE);
        cluster.join().runFor(A_WHILE).expectNotQuorate(1, 2, 3);

        assertThat(reload(grown)).isInstanceOf(ReloadResult.Made.class);

        serve(1, 2, 3);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotLetAMinorityAddNodesThatAreAQuorum(final SimulatedCluster simulated) {
        begin(simulated, 1, 1);
        cluster.kill(2).runFor(A_WHILE);

        assertThat(reload(ClusterFile.of("shop", 1, 1, 3)).toString()).contains("Refused", "restart this node with it");
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldTakeBackANodeThatNeverCame(final SimulatedCluster simulated) {
        begin(simulated, 1);
        reload(ClusterFile.of("shop", 1, 1));
        cluster.runFor(A_WHILE);

        reload(ClusterFile.of("shop", 1));
        serve(1);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldNameTheCommandForTheHalfWithoutTheLowestNode(final SimulatedCluster simulated) {
        begin(simulated, 1, 1);
        final ClusterFile alone = ClusterFile.of("shop").with(2, 1);
        cluster.kill(1).runFor(A_WHILE);
        assertThat(reload(alone).toString()).contains("corosync-quorumtool -e 1");

        cluster.await(cluster.totemic(2).quorum().setExpectedVotes(1), LIMIT);
        assertThat(reload(alone)).isInstanceOf(ReloadResult.Made.class);
        serve(2);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNameTheNodesWhoseFilesFitTheRoster(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        cluster.host(1).edit(ClusterFile.of("shop", 2, 1, 1).config());
        cluster.restart(1);

        assertThat(complaintsOf(1)).contains("as in the files of nodes 2 3", "replace it by that of node 2");
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldTakeAReloadFromEveryHostAtOnce(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        edit(ClusterFile.of("shop", 2, 2, 2));

        assertThat(Stream.of(1, 2, 3)
                        .map(node -> NodeServices.of(cluster.totemic(node)).reload())
                        .toList())
                .allSatisfy(result -> assertThat(cluster.await(result, LIMIT)).isInstanceOf(ReloadResult.Made.class));
        cluster.kill(3);
        serve(1, 2);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepItsIdentityIfAHeavyNodeIsFirstUnderANewName(final SimulatedCluster simulated) {
        begin(simulated, 3, 1, 1);
        final ClusterId identity = identityOf(1);
        edit(ClusterFile.of("store", 3, 1, 1));
        cluster.crash(1, 2, 3).start(1);
        assertThat(complaintsOf(1)).contains("under another name");

        serve(1, 2, 3);
        assertThat(List.of(identityOf(1), identityOf(2), identityOf(3))).containsOnly(identity);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldRestoreFromOneNodeThatComesLast(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        cluster.kill(1);
        serve(2, 3);
        cluster.kill(3);
        change(1, Map::clear);
        change(2, Map::clear);
        cluster.start(1, 2).runFor(A_WHILE).start(3);
        assertThat(complaintsOf(3)).contains("nodes 1 2 have no intact file");

        cluster.await(cluster.totemic(3).replicas().forceRecovery("totemic.map/people"), LIMIT);
        serve(1, 2, 3);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldCountANodeWithoutAVoteAsAReplica(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1, 0);
        cluster.partition(SimulatedCluster.nodes(1, 2), SimulatedCluster.nodes(3, 4))
                .runFor(A_WHILE);
        change(1, Map::clear);
        cluster.partition(SimulatedCluster.nodes(1, 3, 4)).start(1);
        assertThat(complaintsOf(1)).contains("node 2 has no replica here");

        cluster.heal();
        serve(1, 2, 3, 4);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotCountTheVoteOfANodeThatHasLostItsRoster(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        change(3, directory -> directory.get("roster_3")[28] = 1);
        cluster.host(3).edit(ClusterFile.of("shop").with(3, 1).config());
        cluster.partition(SimulatedCluster.nodes(1, 2)).start(3);

        assertThat(complaintsOf(3)).contains("are lost");
        cluster.expectNotQuorate(3);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldStayAboveItsRingsWithADamagedRingId(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        cluster.partition(SimulatedCluster.nodes(1, 2)).restart(2);
        serve(1, 2);
        change(1, directory -> directory.get("ringid_1")[4] = 1);
        cluster.partition(SimulatedCluster.nodes(1, 3));
        serve(1, 3);

        cluster.heal();
        serve(1, 2, 3);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldTellTheNodelistToANodeThatHasKeptItsOwnRing(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        cluster.partition(SimulatedCluster.nodes(1, 2, 4)).runFor(A_WHILE);
        reload(ClusterFile.of("shop", 1, 1, 1, 1));
        serve(1, 2, 4);

        cluster.heal();
        serve(1, 2, 3, 4);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldNotBeTakenOverByAHeavyNodeThatHasRunAlone(final SimulatedCluster simulated) throws IOException {
        begin(simulated, 1);
        final ClusterId identity = identityOf(1);
        final Roster trial = new Roster(new TreeMap<>(Map.of(NodeId.of(2), 1)), 1, TallyModes.PLAIN);
        final RosterFile file = new RosterFile(cluster.host(2).files(), NodeId.of(2));
        file.write(
                new RosterRecord(1, trial, Optional.empty(), new Identity(new ClusterId(9), 4, true, false)), "shop");
        reload(ClusterFile.of("shop", 1, 3));

        serve(1, 2);
        assertThat(identityOf(2)).isEqualTo(identity);
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldNotTakeTheIdentityOfAReusedHost(final SimulatedCluster simulated) throws IOException {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        IntStream.rangeClosed(1, 5).forEach(node -> votes.put(NodeId.of(node), 1));
        final Identity foreign = new Identity(new ClusterId(9), 4, true, false);
        new RosterFile(simulated.host(2).files(), NodeId.of(2))
                .write(new RosterRecord(1, new Roster(votes, 5, TallyModes.PLAIN), Optional.empty(), foreign), "shop");

        begin(simulated, 1, 1, 1);

        assertThat(identityOf(1)).isNotEqualTo(foreign.cluster()).isEqualTo(identityOf(2));
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotCountAnAdoptedCopyBesideItsOwnState(final SimulatedCluster simulated, @TempDir final Path folder)
            throws IOException {
        begin(simulated, 1, 1, 1);
        cluster.kill(3);
        serve(1, 2);
        final SortedMap<String, byte[]> clone = cluster.kill(1, 2).host(3).copyDirectory();
        clone.keySet().removeIf(name -> !name.endsWith(".state"));
        final Path copy = Files.write(folder.resolve("copy"), clone.get(clone.firstKey()));
        final RecordFile file = new RecordFile(new FileDisk(folder, Runnable::run), "copy");
        final List<byte[]> records = new ArrayList<>();
        file.read(records::add);
        records.set(0, StateLabel.decode(records.get(0)).adopted().encode());
        file.replace(records);
        file.close();
        clone.put(clone.firstKey(), Files.readAllBytes(copy));
        cluster.host(2).putDirectory(clone);

        cluster.start(2, 3);
        assertThat(complaintsOf(3)).contains("node 1 has no replica here");
        serve(1, 2, 3);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldKnowItsClusterByItsLives(final SimulatedCluster simulated) {
        begin(simulated, 1);
        change(1, directory -> directory.keySet().removeAll(Set.of("roster_1", "cluster_1")));
        cluster.start(1);
        assertThat(complaintsOf(1)).contains("are lost");

        cluster.await(cluster.totemic(1).quorum().setExpectedVotes(1), LIMIT);
        serve(1);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotCountACloneOfAnOutdatedState(final SimulatedCluster simulated) {
        begin(simulated, 1, 1, 1);
        // Its current lives would tell node 2 that the state is outdated.
        final byte[] lives = cluster.host(2).copyDirectory().get("lives_2");
        cluster.kill(3).runFor(A_WHILE);
        serve(1, 2);
        cluster.kill(1);
        change(
                2,
                directory -> cluster.host(3).copyDirectory().forEach((name, content) -> {
                    if (name.startsWith(SimulatedHost.REPLICAS)) {
                        directory.put(name, content);
                    }
                }));
        change(2, directory -> directory.put("lives_2", lives));
        final long keys = tenants.keys();

        cluster.start(2, 3).runFor(A_WHILE).expectQuorate(2, 3);

        assertThat(tenants.keys()).isEqualTo(keys);
        serve(1, 2, 3);
    }
}
