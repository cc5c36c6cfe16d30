/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The role for one workload, with one active node and one standby. Only nodes have roles. */
final class RoleGuard implements Guard, Roles.Listener {
    private static final Redundancy REDUNDANCY = Redundancy.of(1, 1).withListenerTimeout(Duration.ofSeconds(2));

    private final String work;
    private final Roles roles;

    RoleGuard(final NodeInstance instance, final String work) {
        this.work = work;
        roles = Roles.open(instance.totemic(), work, List.of(work), REDUNDANCY, this, instance.listeners());
    }

    @Override
    public Optional<Place> token() {
        return roles.token(work);
    }

    void close() {
        roles.close();
    }

    @Override
    public void onIdle() {}

    @Override
    public void onWorked() {}

    @Override
    public void onStandby(final String workload) {}

    @Override
    public void onActive(final String workload, final Place token) {}

    @Override
    public void onReleased(final String workload) {}
}
