/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.budget.BudgetUse;
import io.totemic.config.NextStart;
import io.totemic.journal.JournalPage;
import io.totemic.journal.ServedCertificate;
import io.totemic.memory.ClientBudget;
import io.totemic.memory.StateUse;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.StateType;
import io.totemic.totem.link.LinkStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * What a {@link StatusPicture} is made of.
 *
 * @param cluster name of the cluster
 * @param lease how long quorum may be relied on
 * @param mayFail how many members may fail at once without a loss of quorum; empty if that is not known
 * @param mayFailWithDevice the same if the quorum device votes for the others; empty unless it votes now
 * @param failedLinks links that are down while another one reaches their peer
 * @param nextStart what is wrong with the files for the next start
 */
public record StatusSources(
        String cluster,
        ClusterView view,
        JournalPage journal,
        SortedMap<String, List<GroupMember>> groups,
        List<Replicas.Status> replicas,
        Duration lease,
        OptionalInt mayFail,
        OptionalInt mayFailWithDevice,
        List<LinkStatus> failedLinks,
        List<SickNode> sickNodes,
        BudgetUse budget,
        List<StateUse> states,
        ClientBudget.Usage clients,
        Optional<NextStart> nextStart,
        Optional<ServedCertificate> certificate,
        List<StateType.Warning> ofStates,
        Sightings.Seen seen) {}
