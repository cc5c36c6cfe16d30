/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The backups from which the members of a round were restored, while the cluster has no state of its own.
 *
 * <p>Source: {@code docs/decisions/0101-restores.md}.
 *
 * @param nodesByTime by when their backup was taken, in ms since 1970; 0 for adopted files that name no backup
 */
public record Restores(SortedMap<Long, NodeSet> nodesByTime) {

    /** No member was restored from a backup. */
    static final Restores NONE = new Restores(Collections.emptySortedMap());

    /** For reports whose states are all adopted. */
    static Restores of(final Reports reports) {
        final SortedMap<Long, NodeSet> nodes = new TreeMap<>();
        reports.all().stream()
                .filter(Report::isAdopted)
                .forEach(report -> nodes.merge(
                        report.version().backupMs(),
                        NodeSet.EMPTY.plus(report.member().node()),
                        NodeSet::plus));
        return nodes.isEmpty() || nodes.lastKey() == 0 ? NONE : new Restores(nodes);
    }

    /** Whether any member was restored from a backup. */
    public boolean isAny() {
        return !nodesByTime.isEmpty();
    }

    /** Whether the members were restored from different backups. */
    public boolean differ() {
        return nodesByTime.size() > 1;
    }

    /**
     * The reports of which only those of the latest backup count. They all get one version: each restore has skipped
     * another number of places, but the state is the same, and need not be sent.
     */
    Reports ofLatest(final Reports reports) {
        if (!isAny()) {
            return reports;
        }
        final Version latest = Collections.max(
                reports.all().stream()
                        .filter(Report::isAdopted)
                        .map(Report::version)
                        .toList(),
                Comparator.comparingLong(Version::backupMs).thenComparing(Comparator.naturalOrder()));
        final List<Report> counted = reports.all().stream()
                .map(report -> {
                    if (!report.isAdopted()) {
                        return report;
                    }
                    return isSameBackup(report.version(), latest) ? report.at(latest) : report.disregarded();
                })
                .toList();
        return new Reports(counted);
    }

    /** Whether two restored versions stand for the same state. */
    static boolean isSameBackup(final Version one, final Version other) {
        return one.backupMs() == other.backupMs() && one.life() == other.life() && one.epoch() == other.epoch();
    }
}
