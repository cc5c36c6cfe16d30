/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.budget.BudgetUse;
import io.totemic.journal.HostConditions;
import io.totemic.journal.JournalPage;
import io.totemic.journal.RingMeter;
import io.totemic.memory.StateUse;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * What {@link NodeMetrics} are made of.
 *
 * @param cluster name of the cluster
 * @param lease how long quorum may be relied on
 * @param counts the {@link io.totemic.spi.Content#counts} of each group
 */
public record MetricSources(
        String cluster,
        ClusterView view,
        SortedMap<String, List<GroupMember>> groups,
        CpgCounters groupCounters,
        Duration lease,
        List<Replicas.Status> replicas,
        JournalPage journal,
        RingMeter meter,
        HostConditions host,
        List<SickNode> sickNodes,
        BudgetUse budget,
        List<StateUse> states,
        Map<String, Map<String, Long>> counts,
        List<ClientUse> clients) {}
