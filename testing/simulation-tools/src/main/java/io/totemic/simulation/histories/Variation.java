/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.MapSettings;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.schedule.Scenario;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of the cluster in one history. They are drawn apart from the history's own random numbers, so a seed
 * with {@link #plain} settings stays the same run whatever is added here.
 *
 * @param silenceMs {@code totemic.silence}; 0 if it is off
 * @param hasDevice whether a quorum device has one vote
 * @param hasLeasedReads whether maps serve leased reads
 * @param hasBlockedReplicas whether the replicas of a node are blocked now and then
 */
public record Variation(
        int nodes, int silenceMs, Links links, boolean hasDevice, boolean hasLeasedReads, boolean hasBlockedReplicas) {
    private static final long SALT = 0x6A09_E667_F3BC_C909L;
    private static final List<Integer> SILENCES_MS = List.of(0, 0, 400, 900);

    /** How the nodes are connected. */
    public enum Links {
        ONE,
        TWO_PASSIVE,
        TWO_ACTIVE
    }

    /** What a kind of history leaves to its variation. The number of nodes is always drawn. */
    private enum Setting {
        SILENCE,
        LINKS,
        DEVICE,
        LEASED_READS,
        BLOCKED_REPLICAS
    }

    /** This number of nodes on one link, and nothing else. */
    public static Variation plain(final int nodes) {
        return new Variation(nodes, 0, Links.ONE, false, false, false);
    }

    /** The settings of this seed; with {@code fixedNodes} nodes if that is given. */
    public static Variation drawn(final HistoryKind kind, final long seed, final OptionalInt fixedNodes) {
        final SplittableRandom random = new SplittableRandom(seed ^ SALT);
        final Set<Setting> free = settingsOf(kind);
        final int nodes = fixedNodes.orElse(any(sizesOf(kind), random));
        final int silenceMs = any(SILENCES_MS, random);
        final Links links =
                random.nextBoolean() ? Links.ONE : any(List.of(Links.TWO_PASSIVE, Links.TWO_ACTIVE), random);
        return new Variation(
                nodes,
                free.contains(Setting.SILENCE) ? silenceMs : 0,
                free.contains(Setting.LINKS) ? links : Links.ONE,
                random.nextInt(3) > 0 && free.contains(Setting.DEVICE) && nodes % 2 == 0,
                random.nextBoolean() && free.contains(Setting.LEASED_READS),
                random.nextBoolean() && free.contains(Setting.BLOCKED_REPLICAS));
    }

    /** Whether the frames of this seed have twenty packets, in a history that congests ports. */
    static boolean hasLongFrames(final long seed) {
        return Math.floorMod(seed, 3) == 1;
    }

    private static Set<Setting> settingsOf(final HistoryKind kind) {
        return switch (kind) {
            case SHARED_MAP, KEPT_MAP, KEPT_DURABLE, CALLERS -> EnumSet.allOf(Setting.class);
            case MAP,
                    SINGLETON,
                    SINGLETON_PAUSED,
                    LOCK_TABLE,
                    LOCK_TABLE_PAUSED,
                    ROLES,
                    DURABLE,
                    CLIENTS,
                    TOPIC,
                    QUEUE,
                    BANK,
                    LEASED_READS -> EnumSet.complementOf(EnumSet.of(Setting.LEASED_READS));
            case LARGE_MAP -> EnumSet.complementOf(EnumSet.of(Setting.BLOCKED_REPLICAS));
            case LARGE_LOCK_TABLE, ROLLING_RESTARTS, SEQUENCER, MOVES, WAITING ->
                EnumSet.of(Setting.SILENCE, Setting.LINKS, Setting.DEVICE);
            // The operator gives the nodes votes that a device does not allow.
            case PEOPLE, KEPT_PEOPLE -> EnumSet.complementOf(EnumSet.of(Setting.DEVICE));
            // It draws the quorum options itself, the device among them.
            case REPLACEMENTS -> EnumSet.of(Setting.SILENCE, Setting.LINKS);
            // Each node has timers of its own, silence among them.
            case LEASES -> EnumSet.of(Setting.LINKS, Setting.DEVICE, Setting.BLOCKED_REPLICAS);
            // It draws silence and blocks replicas itself, because what it demands depends on them.
            case SICK, SICK_PAIRS -> EnumSet.of(Setting.LINKS, Setting.DEVICE, Setting.LEASED_READS);
            // It blocks replicas itself, and its procedures are those of a cluster without a device.
            case APPLICATION, ROLLOUTS -> EnumSet.of(Setting.SILENCE, Setting.LINKS, Setting.LEASED_READS);
            // Its limits hold for the one silence that it sets itself.
            case MANY_NODES -> EnumSet.noneOf(Setting.class);
        };
    }

    private static List<Integer> sizesOf(final HistoryKind kind) {
        return switch (kind) {
            // A majority must remain beside the source and the receiver of the state.
            case LARGE_MAP, LARGE_LOCK_TABLE -> List.of(5, 5, 6);
            // The operator runs the cluster on some of these hosts. A keeper matters most in a small cluster.
            case PEOPLE, KEPT_PEOPLE, KEPT_MAP, KEPT_DURABLE -> List.of(3, 4, 5, 5);
            // A majority must remain beside two sick nodes.
            case SICK_PAIRS -> List.of(5, 5, 5, 6, 7);
            // These are hosts, of which one may be a spare.
            case APPLICATION, ROLLOUTS -> List.of(3, 4, 4, 4, 5, 5);
            // Each restore starts all nodes again.
            case BANK -> List.of(3, 3, 4, 5);
            // It runs for many minutes.
            case WAITING -> List.of(3, 3, 4);
            case MANY_NODES -> List.of(8, 8, 12, 16);
            default -> List.of(3, 3, 4, 4, 5, 5, 6, 7);
        };
    }

    private static <T> T any(final List<T> choices, final SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The keys for {@link ClusterSettings}. */
    SortedMap<String, String> keys() {
        final TreeMap<String, String> keys = new TreeMap<>();
        if (silenceMs > 0) {
            keys.put(Scenario.SILENCE, Integer.toString(silenceMs));
        }
        if (links != Links.ONE) {
            keys.put(Scenario.LINKS, "2");
            keys.put("link_mode", links == Links.TWO_ACTIVE ? "active" : "passive");
        }
        if (hasDevice) {
            keys.put(Scenario.QUORUM + "device.votes", "1");
        }
        return keys;
    }

    <K, V> MapSettings<K, V> applyTo(final MapSettings<K, V> settings) {
        return hasLeasedReads ? settings.withLeasedReads() : settings;
    }

    /** What differs from the plain settings, and the number of nodes. */
    public List<String> traits() {
        return Stream.of(
                        nodes + " nodes",
                        silenceMs > 0 ? "silence " + silenceMs : "",
                        links == Links.ONE
                                ? ""
                                : links.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " links",
                        hasDevice ? "a quorum device" : "",
                        hasLeasedReads ? "leased reads" : "",
                        hasBlockedReplicas ? "blocked replicas" : "")
                .filter(trait -> !trait.isEmpty())
                .toList();
    }

    @Override
    public String toString() {
        return String.join(", ", traits());
    }
}
