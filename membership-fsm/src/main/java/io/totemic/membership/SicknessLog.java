/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.health.core.HealthEffect;
import io.totemic.protocol.SickNode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Logs when a node is found sick, when it is excluded for that, and when it is no longer found sick. */
final class SicknessLog {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");

    private List<SickNode> logged = List.of();

    void sick(final List<SickNode> sickNodes) {
        if (sickNodes.equals(logged)) {
            return;
        }
        for (final SickNode sick : sickNodes) {
            if (!logged.contains(sick)) {
                TOTEM.warn("Sick node: {}", sick.sentence());
            }
        }
        for (final SickNode before : logged) {
            if (sickNodes.stream().noneMatch(sick -> sick.node().equals(before.node()))) {
                TOTEM.info("Node {} no longer counts as sick", before.node());
            }
        }
        logged = sickNodes;
    }

    void excluded(final SickNode culprit) {
        TOTEM.warn(
                "Node {} holds up the ring and is excluded: it {}",
                culprit.node(),
                culprit.symptom().description());
    }

    void banned(final HealthEffect.Banned banned) {
        TOTEM.warn(
                "Node {} {}, and stays out of the ring for {} ms",
                banned.culprit().node(),
                banned.culprit().symptom().description(),
                TimeUnit.NANOSECONDS.toMillis(banned.holdNs()));
    }
}
