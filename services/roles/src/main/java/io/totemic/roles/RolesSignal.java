/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.roles.core.Duties;
import java.util.Optional;
import org.apache.pekko.Done;

/** The messages of {@link RolesActor}. */
sealed interface RolesSignal {

    record Attach() implements RolesSignal {}

    record Joined(Group<byte[]> group) implements RolesSignal {}

    record Heard(GroupEvent<byte[]> event) implements RolesSignal {}

    /** The last message to the group is on its way, so the next may follow. */
    record Sent() implements RolesSignal {}

    record TableChanged() implements RolesSignal {}

    record LockChanged(String workload) implements RolesSignal {}

    record PresenceChanged() implements RolesSignal {}

    /** The table has no room for the request of this workload, or for the node's presence if that is empty. */
    record Full(Optional<String> workload, String explanation) implements RolesSignal {}

    record Returned(String workload, Duties.Outcome outcome) implements RolesSignal {}

    /** The application has changed the workloads of this node. */
    record Relisted() implements RolesSignal {}

    record Tick() implements RolesSignal {}

    record Drain(PendingCalls.Call<Done> call) implements RolesSignal {}

    record End(ServiceEnd reason) implements RolesSignal {}

    /** The listener has had its time to release all roles. */
    record EndDue() implements RolesSignal {}
}
