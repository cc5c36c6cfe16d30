/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.daemon.examination.Finding.Weight;
import io.totemic.daemon.process.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Collects findings for a start, or for its check. */
public final class Report implements Findings {
    private final List<Finding> refusals = new ArrayList<>();
    private final List<Finding> remarks = new ArrayList<>();

    @Override
    public void add(final Finding finding) {
        if (finding.weight() == Weight.REFUSAL) {
            refusals.add(finding);
        } else if (finding.weight() != Weight.FINE) {
            remarks.add(finding);
        }
    }

    /** The notes, warnings and obstacles. */
    public List<Finding> remarks() {
        return List.copyOf(remarks);
    }

    /**
     * Returns if nothing keeps the node from starting.
     *
     * @throws StartFailure with all refusals, and the exit status of the first
     */
    public void requireNoRefusal() throws StartFailure {
        if (!refusals.isEmpty()) {
            throw new StartFailure(
                    refusals.getFirst().exitStatus(),
                    refusals.stream().flatMap(each -> each.lines().stream()).collect(Collectors.joining("\n")));
        }
    }
}
