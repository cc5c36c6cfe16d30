/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;

/**
 * A JOIN or LEAVE of a node below {@link Level#OLDEST}. It holds what is needed to refuse that node, and is never sent.
 *
 * @param candidates the nodes with which the sender wants to form a ring; none if it leaves
 * @param ringSeq as in a {@link Join}
 * @param nodelist as in a {@link Join}
 * @param actsLike the release whose protocol the sender announces
 * @param release what the sender says that it runs
 */
public record OlderJoin(
        NodeId sender, NodeSet candidates, long ringSeq, long nodelist, String actsLike, Release release) {

    /** Tells an operator why the node is refused, and what to do. */
    public String sentence() {
        final String option = "-Dtotemic.capabilities";
        final String upgrade = "Upgrade node " + sender + " to " + Level.OLDEST + " first";
        if (release.equals(Release.UNKNOWN)) {
            return sentence(actsLike + " or acts like it", upgrade + " and start it without " + option);
        }
        return release.isBefore(Level.OLDEST)
                ? sentence(release.toString(), upgrade)
                : sentence(release + " but acts like " + actsLike, "Restart node " + sender + " without " + option);
    }

    private String sentence(final String runs, final String remedy) {
        return "node " + sender + " is refused: it runs " + runs + ", and this node shares a ring only with "
                + Level.OLDEST + " or later. " + remedy + ", or start this node with " + Level.OLDEST;
    }
}
