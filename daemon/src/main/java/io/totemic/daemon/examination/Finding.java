/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import java.util.List;

/**
 * One thing that an examination has found.
 *
 * @param topic one word, such as {@code file} or {@code memory}
 * @param lines the finding, and perhaps lines that are to be copied
 * @param remedy empty if none is needed
 * @param exitStatus with which a start ends for this reason; 0 unless it is a refusal
 */
public record Finding(Weight weight, String topic, List<String> lines, String remedy, int exitStatus) {

    /** What a finding means for the node. */
    public enum Weight {
        /** All is as it should be. Only the doctor says so. */
        FINE,
        /** Worth knowing, though nothing need be done. */
        NOTE,
        /** The node would run, but not as its operator may expect. */
        WARNING,
        /** The node would start, but not serve its cluster; or a switch from Corosync would interrupt services. */
        OBSTACLE,
        /** The node does not start. */
        REFUSAL
    }

    /** The finding with its remedy, in one line. */
    public String sentence() {
        return remedy.isEmpty() ? lines.getFirst() : lines.getFirst() + "; " + remedy;
    }
}
