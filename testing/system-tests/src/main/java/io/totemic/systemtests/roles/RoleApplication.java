/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.roles;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.CorosyncConf;
import java.time.Duration;
import java.util.List;

/** An application with the builder's defaults. It reports each call of its listener under the name of the workload. */
public final class RoleApplication implements Roles.Listener {

    static final List<String> WORKLOADS = List.of("a", "b", "c", "d", "e", "f");
    static final String STANDBY = "standby";
    static final String ACTIVE = "active";

    private RoleApplication() {}

    /** Expects its own address, and those of all nodes with commas. The command {@code DRAIN} drains it. */
    public static void main(final String[] arguments) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.builder("bench")
                .self(arguments[0])
                .peers(arguments[1].split(",", -1))
                .key(CorosyncConf.KEY)
                .start()) {
            final Roles roles = node.roles(
                    "import",
                    WORKLOADS,
                    Redundancy.of(1, 1).withRebalanceDelay(Duration.ofSeconds(3)),
                    new RoleApplication());
            Child.obey(words -> roles.drain().thenRun(() -> Child.report("DRAINED")));
        }
    }

    @Override
    public void onStandby(final String work) {
        Child.report(work + " " + STANDBY + " " + System.nanoTime());
    }

    @Override
    public void onActive(final String work, final Place token) {
        Child.report(work + " " + ACTIVE + " " + System.nanoTime() + " " + token.toSortableString());
    }

    @Override
    public void onReleased(final String work) {
        Child.report(work + " released " + System.nanoTime());
    }
}
