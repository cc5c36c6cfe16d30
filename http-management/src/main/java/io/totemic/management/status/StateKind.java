/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.annotation.InternalApi;
import java.util.Arrays;
import java.util.Locale;

/** What the group of a replicated state is for, and the name that its user has given it. */
@InternalApi
public enum StateKind {
    // The first prefix that fits counts.
    MAP("totemic.map/", "map"),
    ELECTION("totemic.locks/totemic.leader/", "election"),
    QUEUE("totemic.queue/", "queue"),
    TOPIC("totemic.topic/", "topic"),
    ROLES("totemic.locks/totemic.roles/", "roles"),
    LOCKS("totemic.locks/", "lock table"),
    SINGLETON("totemic.lock/singleton/", "singleton"),
    LOCK("totemic.lock/", "lock"),
    MACHINE("", "state machine");

    /** The lock table that an embedded node opens by itself. */
    private static final String DEFAULT_TABLE = "totemic.locks/totemic.default";

    private final String prefix;
    private final String noun;

    StateKind(final String prefix, final String noun) {
        this.prefix = prefix;
        this.noun = noun;
    }

    /** The kind of a group that has replicas. */
    public static StateKind of(final String group) {
        return Arrays.stream(values())
                .filter(kind -> group.startsWith(kind.prefix))
                .findFirst()
                .orElseThrow();
    }

    /** As routes have it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The group of the state with this name. */
    public String groupOf(final String name) {
        return prefix + name;
    }

    /** The name of the state in a group of this kind. */
    public String nameOf(final String group) {
        return group.substring(prefix.length());
    }

    /** Kind and name, such as {@code election billing}. */
    String titleOf(final String group) {
        return group.equals(DEFAULT_TABLE) ? "default lock table" : noun + " " + nameOf(group);
    }
}
