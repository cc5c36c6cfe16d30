/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/**
 * What a durable replica has found on its disk.
 *
 * @param version of the state; {@link Version#UNKNOWN} if there is none
 * @param origin what that state proves
 * @param replicas number of replicas when the state was last in force
 * @param set its cluster and its nodes
 */
public record Recovered(Version version, Provenance.Origin origin, int replicas, ReplicaSet set) {

    /** There was no file. */
    public static final Recovered NOTHING =
            new Recovered(Version.UNKNOWN, Provenance.Origin.VOLATILE, 0, ReplicaSet.NONE);
}
