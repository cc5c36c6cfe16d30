/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What all members of a round have reported, in the order of the members. */
record Reports(List<Report> all) {
    Version chosen() {
        return Collections.max(all.stream().map(Report::version).toList());
    }

    Stream<Report> ofChosen() {
        final Version chosen = chosen();
        return all.stream().filter(report -> report.version().equals(chosen));
    }

    /** The nodes of the chosen state. One holder may know that a change of them is complete before the others do. */
    ReplicaSet chosenSet() {
        return ofChosen()
                .map(report -> report.counting().set())
                .min(Comparator.comparingInt(set -> set.sets().size()))
                .orElseThrow();
    }

    NodeSet present() {
        return nodesWhere(report -> true);
    }

    NodeSet nodesWhere(final Predicate<Report> which) {
        return NodeSet.copyOf(
                all.stream().filter(which).map(report -> report.member().node()).toList());
    }

    boolean any(final Predicate<Report> which) {
        return all.stream().anyMatch(which);
    }

    /** Whether those without an intact state never had one. */
    boolean areOthersNew() {
        return !any(report -> !report.isIntact() && report.hadState());
    }

    /** Whether the reports of the chosen life are enough to show that they have all that was confirmed in it. */
    boolean isChosenLifeEnough() {
        final ReplicaSet set = chosenSet();
        return set.hasNodes() && set.isMajority(ofChosenLife().nodesWhere(Report::counts));
    }

    /** The same reports, of which only those of the chosen state's life are intact. */
    Reports ofChosenLife() {
        final long life = chosen().life();
        return new Reports(all.stream().map(report -> report.beside(life)).toList());
    }

    Reports disregarding(final Predicate<Report> which) {
        return new Reports(all.stream()
                .map(report -> which.test(report) ? report.disregarded() : report)
                .toList());
    }

    /**
     * The files that cannot be shown to be of the history that most members have. States that name their cluster are
     * related, since no replica of another cluster reports. The others are related to those of the same life.
     */
    Predicate<Report> unrelated() {
        final Predicate<Report> isVouchedFor =
                report -> report.isKnown() && (report.hasOwner() || !report.isFromFile());
        final Map<Long, List<Report>> histories = all.stream()
                .filter(Report::isKnown)
                .collect(Collectors.groupingBy(
                        report -> any(isVouchedFor.and(other -> other.version().life()
                                        == report.version().life()))
                                ? 0
                                : report.version().life(),
                        TreeMap::new,
                        Collectors.toList()));
        final List<Report> prevailing = histories.values().stream()
                .max(Comparator.comparing(
                                (List<Report> history) -> !history.stream().allMatch(Report::isFromFile))
                        .thenComparingInt(List::size)
                        .thenComparing(history -> history.stream().anyMatch(Report::hasOwner))
                        .thenComparing(history -> new Reports(history).chosen()))
                .orElse(List.of());
        return report -> report.isFromFile() && !prevailing.contains(report);
    }
}
