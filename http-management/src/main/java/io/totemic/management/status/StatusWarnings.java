/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.journal.Disturbances;
import io.totemic.memory.StateUse;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.codec.FrameFault;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Sentences about what disturbs a ring, or may do so soon. */
final class StatusWarnings {

    private static final long RECENT_MS = TimeUnit.HOURS.toMillis(1);

    /** Each start of a node causes some of these. A node that is too old has a warning of its own. */
    private static final Set<FrameFault> USUAL =
            EnumSet.of(FrameFault.EPOCH, FrameFault.REPLAY, FrameFault.HANDSHAKE, FrameFault.OLDER_NODE);

    private StatusWarnings() {}

    static List<String> of(final StatusSources sources, final List<StatusView.Node> nodes, final Times times) {
        final RingLevels levels = sources.view().membership().levels();
        final List<String> warnings = new ArrayList<>(levels.refused().values());
        warnings.addAll(sources.view().quorum().notices());
        sources.nextStart().ifPresent(start -> warnings.add(start.sentence()));
        sources.certificate().ifPresent(served -> warnings.addAll(served.warnings()));
        sources.sickNodes().stream()
                // The notices of votequorum say more about the nodes that it names.
                .filter(sick -> !sources.view().quorum().sickNodes().contains(sick))
                .forEach(sick -> warnings.add(sick.sentence()));
        if (sources.budget().isNearlyFull()) {
            warnings.add(sources.budget().warning());
        }
        if (sources.clients().isNearlyFull()) {
            warnings.add(sources.clients().sentence());
        }
        sources.states().stream().filter(StateUse::isNearlyFull).forEach(state -> warnings.add(state.warning()));
        sources.ofStates().forEach(warning -> warnings.add(warning.sentence()));
        addAbsentKeepers(warnings, sources, nodes);
        sources.failedLinks().forEach(link -> warnings.add(link.sentence()));
        add(warnings, sources.journal().pauses(), times, "this process stood still", "longest");
        add(warnings, sources.journal().lateTokens(), times, "the token was late", "latest after");
        addSlowNodes(warnings, sources, times);
        final String drops = sources.view().drops().entrySet().stream()
                .filter(drop -> drop.getValue() > 0 && !USUAL.contains(drop.getKey()))
                .map(StatusWarnings::kind)
                .collect(Collectors.joining(", "));
        if (!drops.isEmpty()) {
            warnings.add("frames from the network were dropped: " + drops);
        }
        if (sources.view().tracker().forgedFrames() > 0) {
            warnings.add(StatusPicture.count(sources.view().tracker().forgedFrames(), "message")
                    + " in the name of another node cannot be from it");
        }
        levels.behind()
                .forEach(node -> warnings.add("node " + node + " holds the ring at level "
                        + sources.view().membership().level() + ", while this node has " + levels.own()));
        return warnings;
    }

    /** Without quorum nothing works, which the verdict says. */
    private static void addAbsentKeepers(
            final List<String> warnings, final StatusSources sources, final List<StatusView.Node> nodes) {
        final List<String> absent = nodes.stream()
                .filter(node -> node.isKeeper() && !node.isUp())
                .map(StatusView.Node::title)
                .toList();
        if (!absent.isEmpty() && sources.view().verdict().state() == QuorumVerdict.State.QUORATE) {
            warnings.add("while the keeper" + (absent.size() == 1 ? " on " : "s on ") + String.join(", ", absent)
                    + (absent.size() == 1 ? " is" : " are") + " absent, no map in memory can be created and no state"
                    + " destroyed; new durable states usually work");
        }
    }

    private static void addSlowNodes(final List<String> warnings, final StatusSources sources, final Times times) {
        sources.view().tracker().timesSlow().forEach((node, count) -> {
            final long atMs = sources.seen().slowAtMs().getOrDefault(node, 0L);
            if (sources.view().membership().members().contains(node) && times.nowMs() - atMs < RECENT_MS) {
                warnings.add("node " + node + " has slowed the ring down " + StatusPicture.count(count, "time")
                        + ", last at about " + times.at(atMs) + "; if it goes on, check its load and its network");
            }
        });
    }

    private static void add(
            final List<String> warnings,
            final Disturbances what,
            final Times times,
            final String happened,
            final String longest) {
        if (what.count() > 0 && times.nowMs() - what.lastAtMs() < RECENT_MS) {
            warnings.add(happened + " " + StatusPicture.count(what.count(), "time") + ", " + longest + " "
                    + Times.length(TimeUnit.NANOSECONDS.toMillis(what.longestNs())) + ", last "
                    + times.since(what.lastAtMs()) + " ago");
        }
    }

    private static String kind(final Map.Entry<FrameFault, Long> drop) {
        return drop.getValue() + " "
                + drop.getKey().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
