/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.totemic.systemtests.harness.LoopDisk;
import io.totemic.systemtests.harness.Namespaces;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All scenarios, with limits of time: on a machine with two cores and nothing else to do, an hour and a half. */
@Tag("slow")
final class SlowScenariosTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup",
                "budget",
                "clients --seconds 90 --flood-seconds 15",
                "clock-step",
                "dns",
                "first-message --tries 50 --long-tries 2",
                "flood --seconds 5",
                "full-heap --seconds 40",
                "groups --seconds 60",
                "hostile",
                "hostile --replay",
                "http",
                "idle",
                "kills",
                "loss",
                "loss --packet-bytes 1480",
                "map-faults",
                "map-faults --durable",
                "pause",
                "quorum",
                "rekey",
                "reload",
                "rolling --rounds 4",
                "soak --rounds 5 --traces target/soak-traces",
                "soak --rounds 2 --traces target/starved-traces --starve 1",
                "stall --seconds 30",
                "subscriber",
                "upgrade --from d4f8d159",
                "upgrade-state --from d4f8d159"
            })
    void shouldKeepItsClaims(final String command) throws Exception {
        Scenarios.run(command);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "greedy-clients",
                "idle-links",
                "interfaces",
                "keepers",
                "links",
                "links --mode active",
                "lost-group",
                "map-faults --leased-reads",
                "multicast --from 7ff25a75",
                "roles --from 7ff25a75",
                "networks --seconds 20",
                "one-way",
                "outages --columns SILENCE,DEFAULTS --repeats 3 --faults KILL,CABLE,SEQUENCER_CABLE,FREEZE,PAUSE,LINK",
                "people",
                "spare-link",
                "steady --idle 0.5 --saturated 0.5 --transfers 0.5",
                "upgrade-state --from d4f8d159 --cuts",
                "upgrade-state --from 7ff25a75 --silence 900 --two-links --cuts",
                "takeover --kills 6 --silent 2 --restarts 3 --partitions 3",
                "takeover --short --kills 0 --silent 2 --restarts 0 --partitions 0",
                "wrong-link"
            })
    void shouldKeepItsClaimsInNetworkNamespaces(final String command) throws Exception {
        assumeTrue(Namespaces.arePossible(), "needs root, and ip of iproute2");

        Scenarios.run(command);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "blackout --rounds 10",
                "disks",
                "outages --columns SILENCE --repeats 2 --faults LATE_LINK,LOST_DATA,HUNG_DISK,FULL_DISK",
                "queues"
            })
    void shouldKeepItsClaimsOnLoopDevices(final String command) throws Exception {
        assumeTrue(LoopDisk.isPossible(), "needs root, and loop devices");

        Scenarios.run(command);
    }
}
