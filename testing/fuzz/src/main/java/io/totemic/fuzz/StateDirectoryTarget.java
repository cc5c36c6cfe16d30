/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.membership.FileCondition;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.TallyModes;
import io.totemic.replicated.engine.core.ReplicaSet;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.simulation.MemoryFiles;
import io.totemic.storage.LifeStore;
import io.totemic.storage.LivesFile;
import io.totemic.storage.MigratedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The roster, the lives and the label of a durable state, which a disk may damage. Each input is tried as all three,
 * through the steps of the migration.
 */
final class StateDirectoryTarget implements FuzzTarget {
    private static final NodeId NODE = NodeId.of(1);
    private static final ClusterId CLUSTER = new ClusterId(4711);

    private final MemoryFiles files = new MemoryFiles();
    private final RosterFile roster = new RosterFile(new MigratedFiles(files), NODE);
    private final LivesFile lives = new LivesFile(new MigratedFiles(files), NODE);

    @Override
    public boolean decode(final byte[] input) throws IOException {
        files.contents().clear();
        files.write(roster.name(), input);
        files.write(lives.name(), input);
        final RosterFile.Found found = roster.read();
        if (found.record().isPresent()) {
            roster.write(found.record().get(), found.clusterName());
            Expect.that(roster.read().condition() == FileCondition.INTACT, "a roster that is written again is intact");
        }
        final LivesFile.Found lived = lives.read();
        lives.write(lived.lives(), lived.census());
        Expect.that(lives.read().lives().equals(lived.lives()), "lives that are written again are the same");
        return isLabel(input) || found.record().isPresent() || lived.condition() != FileCondition.DAMAGED;
    }

    private static boolean isLabel(final byte[] input) {
        final StateLabel label;
        try {
            label = StateLabel.decode(input);
        } catch (final IllegalArgumentException refused) {
            return false;
        }
        Expect.that(StateLabel.decode(label.encode()).equals(label), "a label that is written again is the same");
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        final RosterRecord record = RosterRecord.first(new Roster(new TreeMap<>(Map.of(NODE, 1)), 1, TallyModes.PLAIN));
        try {
            roster.write(record.of(new Identity(CLUSTER, 8, true, false)), "shop");
            lives.write(new TreeMap<>(Map.of("a map", new LifeStore.Life(4, 8, CLUSTER))), Optional.empty());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of(
                record.encode(),
                files.contents().get(roster.name()),
                files.contents().get(lives.name()),
                "totemic lives 1\n4 8 a%2Fb\n".getBytes(StandardCharsets.UTF_8),
                StateLabel.of(
                                new Version(4, 8, 1, 2),
                                1,
                                NODE,
                                new ReplicaSet(CLUSTER, List.of(NodeSet.of(NODE))),
                                "map")
                        .encode());
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(64 * 1024, 500);
    }
}
