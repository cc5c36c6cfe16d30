/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs {@link DaemonCases} and {@link ApplicationCases}, each on new hosts. */
@Command(name = "people", description = "Reuses hosts, mixes up volumes, damages files and changes nodes. Needs root.")
public final class PeopleScenario extends Scenario {
    private static final int HOSTS = 4;

    private enum Case {
        TRIAL_RUN,
        TRIAL_RUN_SAME_NAME,
        TAKEN_OUT,
        GROW_AND_SHRINK,
        CONFIG_VERSION,
        RENAME,
        WRONG_VOLUME,
        WRONG_VOLUME_SAME_NAME,
        DAMAGED_RING_ID,
        NODE_WITHOUT_VOTE,
        RELOAD_OF_VOTES,
        DAMAGED_ROSTER,
        TRUNCATED_LAST_RECORD,
        OTHER_NODE_IDS,
        WHOLE_LIFE
    }

    @Mixin
    private RingOptions options;

    @Option(names = "--cases", split = ",", description = "Some of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Case> cases;

    @Override
    protected String title() {
        return "What people do to clusters";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        try (Namespaces network = new Namespaces("totemic-people", HOSTS)) {
            for (final Case each : cases == null ? List.of(Case.values()) : cases) {
                report().say("%s", each);
                network.heal();
                try (Site site = new Site(network, report(), options)) {
                    run(each, new DaemonCases(site, network), new ApplicationCases(site, network));
                } catch (final ScenarioFailure failure) {
                    report().claim(false, "%s: %s", each, failure.getMessage());
                }
            }
        }
    }

    private static void run(final Case which, final DaemonCases daemons, final ApplicationCases applications)
            throws IOException, InterruptedException {
        switch (which) {
            case TRIAL_RUN -> daemons.trialRun("debian");
            case TRIAL_RUN_SAME_NAME -> daemons.trialRun("production");
            case TAKEN_OUT -> daemons.takenOut();
            case GROW_AND_SHRINK -> daemons.growAndShrink();
            case CONFIG_VERSION -> daemons.configVersion();
            case RENAME -> daemons.rename();
            case WRONG_VOLUME -> applications.wrongVolume("staging");
            case WRONG_VOLUME_SAME_NAME -> applications.wrongVolume("shop");
            case DAMAGED_RING_ID -> applications.damagedRingId();
            case NODE_WITHOUT_VOTE -> applications.nodeWithoutVote();
            case RELOAD_OF_VOTES -> applications.reloadOfVotes();
            case DAMAGED_ROSTER -> applications.damagedRoster();
            case TRUNCATED_LAST_RECORD -> applications.truncatedLastRecord();
            case OTHER_NODE_IDS -> applications.otherNodeIds();
            case WHOLE_LIFE -> applications.wholeLife();
        }
    }
}
