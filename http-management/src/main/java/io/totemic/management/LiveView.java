/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.management.status.StatusView;

/**
 * What the page shows of this moment.
 *
 * @param journal identifies the run of the node: when it started, in ms since 1970
 * @param lastEvent number of the last event; when it changes, {@code GET /cluster/history} may have changed too
 * @param zone the time zone of the node, in which its sentences give times: a name, or an offset such as {@code +02:00}
 * @param status without the groups of the states on this node, which may be thousands and have their own lists
 */
@JsonPropertyOrder({"journal", "lastEvent", "zone", "status", "ring", "quorum", "links"})
public record LiveView(
        long journal,
        long lastEvent,
        String zone,
        StatusView status,
        RingView ring,
        QuorumView quorum,
        LinksView links) {}
