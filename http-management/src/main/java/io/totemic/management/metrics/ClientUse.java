/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import java.util.List;

/**
 * What the session of one client has in the states that are open on this node.
 *
 * @param id by which an operator can end the session
 * @param name null if the session ends with its node
 * @param node that acts for the client, or did so last
 * @param standing {@code attached}; {@code orphan} if that node is lost; {@code ending} if an operator has ended it
 * @param states the groups of which it is a guest
 * @param leads the elections that it leads
 * @param address null, like the two ages, unless the client is attached to this very node
 */
public record ClientUse(
        String id,
        String name,
        long node,
        String standing,
        long timeoutMs,
        List<String> states,
        int holds,
        int waits,
        List<String> leads,
        int consumers,
        String address,
        Long ageMs,
        Long heartbeatAgeMs) {

    public static final String ATTACHED = "attached";
    public static final String ORPHAN = "orphan";
    public static final String ENDING = "ending";
}
