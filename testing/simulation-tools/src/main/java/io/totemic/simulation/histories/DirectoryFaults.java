/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.storage.LivesFile;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What people and disks do to the state directory of a node that is down. Each method says what it has done. */
final class DirectoryFaults {

    static final String REUSED = "foreign directories";

    /** A copy of a directory, and the ring that its node was on. */
    private record Backup(SortedMap<String, byte[]> files, long ringSeq) {}

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final OtherClusters others;
    private final Map<Integer, Backup> backups = new TreeMap<>();
    private boolean isLater;

    DirectoryFaults(final SimulatedCluster cluster, final OtherClusters others) {
        this.cluster = cluster;
        this.others = others;
        random = cluster.random();
    }

    /** Keeps the first copy of each running node. */
    void backUp(final int node) {
        final RingId ring = cluster.view(node).ringId();
        if (ring != null) {
            backups.computeIfAbsent(node, first -> new Backup(cluster.host(node).copyDirectory(), ring.seq()));
        }
    }

    /**
     * Anything, including the loss of the node's data.
     *
     * @param haveMostVotes whether this node and the others that lack their state need no further vote. With the data
     *     of a trial run, they are that cluster, about to grow, and the manual says to set the data aside.
     */
    String spoil(final int node, final int otherNode, final boolean haveMostVotes) {
        return switch (random.nextInt(12)) {
            case 0, 1 -> wipe(node);
            case 2, 3 -> reuse(node, foreign(node, !haveMostVotes), true);
            case 4 -> reuseRoster(node);
            case 5 -> cloneFrom(otherNode, node);
            case 6 -> replaceState(node, foreign(node, true), "foreign state files");
            case 7 -> spoilState(node);
            default -> spoilSmallFile(node);
        };
    }

    String wipe(final int node) {
        cluster.host(node).putDirectory(new TreeMap<>());
        return "wiped directories";
    }

    /** The host has been in another cluster, which has stored no data. */
    String reuseRoster(final int node) {
        return reuse(node, foreign(node, true), false);
    }

    private String reuse(final int node, final SortedMap<String, byte[]> directory, final boolean hasData) {
        directory.keySet().removeIf(name -> !hasData && (isState(name) || name.startsWith("lives")));
        cluster.host(node).putDirectory(directory);
        return hasData ? REUSED : "foreign rosters";
    }

    private SortedMap<String, byte[]> foreign(final int node, final boolean withTrialRuns) {
        if (!isLater) {
            isLater = true;
            cluster.all().forEach(each -> cluster.host(each.value()).skip(OtherClusters.LATER));
        }
        return others.directoryOf(node, withTrialRuns, random);
    }

    /** Somebody has even renamed the files. Under their old names the node would not look at them. */
    private String cloneFrom(final int otherNode, final int node) {
        final TreeMap<String, byte[]> clone = new TreeMap<>();
        cluster.host(otherNode)
                .copyDirectory()
                .forEach((name, content) -> clone.put(name.replaceFirst("_" + otherNode + "$", "_" + node), content));
        cluster.host(node).putDirectory(clone);
        return "cloned directories";
    }

    /** Renamed files fail their checksums. Beside the node's own earlier files, only its label gives a state away. */
    String cloneState(final int otherNode, final int node, final SortedMap<String, byte[]> earlier) {
        cluster.host(node).putDirectory(earlier);
        return replaceState(node, cluster.host(otherNode).copyDirectory(), "cloned states");
    }

    private String spoilState(final int node) {
        final Backup backup = backups.get(node);
        final SortedMap<String, byte[]> directory = cluster.host(node).copyDirectory();
        final int kind = random.nextInt(4);
        // Nothing can tell a copy from the ring that the node has noted last from the original.
        if (kind == 0
                && backup != null
                && new LivesFile(cluster.host(node).files(), NodeId.of(node))
                        .read().lives().values().stream().anyMatch(life -> life.ringSeq() > backup.ringSeq)) {
            return replaceState(node, backup.files, "outdated files");
        }
        if (kind == 1) {
            return replaceState(node, new TreeMap<>(), "missing files");
        }
        if (kind == 2) {
            cluster.damageDurableState(node);
            return "flipped bits";
        }
        directory.replaceAll(
                (name, content) -> Arrays.copyOf(content, Math.max(0, usedBytes(content) - random.nextInt(100))));
        return replaceState(node, directory, "truncated files");
    }

    private static int usedBytes(final byte[] content) {
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        return used;
    }

    /** What {@code totemic state set-aside} does, with {@code --foreign} or without. */
    void setAside(final int node, final boolean isForeignOnly) {
        final SortedMap<String, byte[]> directory = cluster.host(node).copyDirectory();
        directory.keySet().removeIf(name -> isForeignOnly ? isState(name) : !name.startsWith("ringid"));
        cluster.host(node).putDirectory(directory);
    }

    private String replaceState(final int node, final SortedMap<String, byte[]> source, final String what) {
        final SortedMap<String, byte[]> directory = cluster.host(node).copyDirectory();
        directory.keySet().removeIf(DirectoryFaults::isState);
        source.keySet().stream()
                .filter(DirectoryFaults::isState)
                .forEach(name -> directory.put(name, source.get(name)));
        cluster.host(node).putDirectory(directory);
        return what;
    }

    /** One file that is not a durable state. */
    String spoilSmallFile(final int node) {
        final SortedMap<String, byte[]> directory = cluster.host(node).copyDirectory();
        final List<String> kinds = List.of("roster_", "roster_", "ringid_", "lives_", "cluster_");
        final String name = kinds.get(random.nextInt(kinds.size())) + node;
        final byte[] content = directory.remove(name);
        final byte[] older = backups.containsKey(node) ? backups.get(node).files.get(name) : null;
        final int kind = random.nextInt(6);
        final String what;
        if (kind == 0 || content == null || content.length == 0) {
            what = "missing files";
        } else if (kind == 1) {
            directory.put(name, Arrays.copyOf(content, random.nextInt(content.length)));
            what = "truncated files";
        } else if (kind == 2 && older != null) {
            directory.put(name, older);
            what = "outdated files";
        } else {
            directory.put(name, flipped(content));
            what = "flipped bits";
        }
        cluster.host(node).putDirectory(directory);
        return what;
    }

    /** Often a bit that makes a number smaller, since that leaves it plausible. */
    private byte[] flipped(final byte[] content) {
        final int[] used = IntStream.range(0, content.length)
                .filter(at -> content[at] != 0)
                .toArray();
        if (used.length > 0 && random.nextBoolean()) {
            final int at = used[random.nextInt(used.length)];
            content[at] ^= (byte) Integer.highestOneBit(content[at] & 0xFF);
        } else {
            content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        }
        return content;
    }

    private static boolean isState(final String name) {
        return name.startsWith(SimulatedHost.REPLICAS);
    }
}
