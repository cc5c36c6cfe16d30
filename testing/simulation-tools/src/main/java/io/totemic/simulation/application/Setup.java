/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.NamePrefix;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * What a seed draws before the first node starts.
 *
 * @param nodes the first nodelist; the other hosts are spares
 * @param keepers the hosts that run a keeper in place of the application
 * @param busy the host, if any, that writes so often that it becomes the sequencer
 * @param initialSeq the seq behind which each ring begins; 0 for young rings
 * @param mayEncryptLater whether the nodes begin without encryption, and a reload may turn it on
 * @param followsCorosync whether the hosts have the low ring sequences that Corosync has left
 * @param beginsWithPreviousRelease whether the nodes are upgraded first
 * @param prefix of all instances of the application
 * @param pause the mean time between two calls of one instance to one service
 */
record Setup(
        NodeSet nodes,
        NodeSet keepers,
        NodeSet busy,
        int initialSeq,
        boolean hasSmallBudget,
        boolean isEncrypted,
        boolean mayEncryptLater,
        boolean followsCorosync,
        boolean beginsWithPreviousRelease,
        NamePrefix prefix,
        Duration pause) {

    static final int NODES_MIN = 3;
    static final long SMALL_BUDGET_BYTES = 2L << 20;

    private static final List<String> PREFIXES = List.of("", "shop/", "", "", "", "", "shop-", "");

    /** An old ring passes its wrap within the first seconds of its load. */
    private static final int FRAMES_TO_WRAP_MIN = 100;

    private static final int FRAMES_TO_WRAP_MAX = 1_000;

    /**
     * A real ring that replaces an old one is young, but here every ring is equally old, and uses half of its frames.
     * That half must carry a round of each of the six states on five nodes.
     */
    private static final int FRAMES_FOR_ALL_ROUNDS = 400;

    /** For the same reason, a ring must last long enough to carry the largest state. */
    private static final int FRAMES_FOR_A_FULL_BUDGET = 4_000;

    /** What is taken from the seed itself uses no random number, and so leaves all other runs as they are. */
    static Setup drawn(final NodeSet hosts, final long seed, final SplittableRandom random) {
        final NodeSet nodes =
                hosts.size() > NODES_MIN && random.nextInt(3) > 0 ? hosts.minus(anyOf(hosts, random)) : hosts;
        final NodeSet keepers = switch (random.nextInt(4)) {
            case 0 -> hosts;
            case 1 -> NodeSet.of(anyOf(nodes, random));
            default -> NodeSet.EMPTY;
        };
        final int drawnFrames = random.nextInt(FRAMES_TO_WRAP_MIN, FRAMES_TO_WRAP_MAX);
        final int age = random.nextInt(8);
        final NodeSet busy = random.nextBoolean() ? NodeSet.of(anyOf(nodes, random)) : NodeSet.EMPTY;
        final boolean hasSmallBudget = random.nextInt(4) == 0;
        final int framesToWrap =
                Math.max(drawnFrames, FRAMES_FOR_ALL_ROUNDS) + (hasSmallBudget ? FRAMES_FOR_A_FULL_BUDGET : 0);
        final int initialSeq = switch (age) {
            case 0 -> Integer.MAX_VALUE - framesToWrap;
            case 1, 2 -> -framesToWrap;
            default -> 0;
        };
        final boolean isEncrypted = random.nextInt(6) == 0;
        return new Setup(
                nodes,
                keepers,
                busy,
                initialSeq,
                hasSmallBudget,
                isEncrypted,
                !isEncrypted && Math.floorMod(seed, 5) == 2,
                Math.floorMod(seed, 7) == 4,
                random.nextInt(12) == 0,
                NamePrefix.of(PREFIXES.get(Math.floorMod(seed, PREFIXES.size()))),
                Duration.ofMillis(random.nextBoolean() ? 1_000 : 2_500));
    }

    /** The same setup, changed as far as {@link Rollouts} need that. */
    Setup forRollouts() {
        return new Setup(
                nodes,
                hasOnlyKeepers() ? NodeSet.EMPTY : keepers,
                busy,
                0,
                false,
                isEncrypted,
                mayEncryptLater,
                followsCorosync,
                false,
                prefix,
                pause);
    }

    private static NodeId anyOf(final NodeSet nodes, final SplittableRandom random) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    boolean hasOnlyKeepers() {
        return nodes.isSubsetOf(keepers);
    }

    boolean hasOldRings() {
        return initialSeq != 0;
    }

    /** What is special about this run. */
    List<String> traits() {
        return Stream.of(
                        keepers.isEmpty() ? "" : hasOnlyKeepers() ? "only keepers" : "one keeper",
                        busy.isEmpty() ? "" : "a busy node",
                        initialSeq == 0 ? "" : "rings near " + (initialSeq > 0 ? "2^31" : "2^32"),
                        hasSmallBudget ? "a small budget" : "",
                        isEncrypted ? "encryption" : "",
                        followsCorosync ? "sequences of Corosync" : "",
                        beginsWithPreviousRelease ? "the previous release" : "",
                        prefix.isEmpty() ? "" : "a prefix")
                .filter(trait -> !trait.isEmpty())
                .toList();
    }
}
