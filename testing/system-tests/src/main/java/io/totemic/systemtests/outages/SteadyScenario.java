/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Scenario;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** No node is excluded for silence while nothing is wrong with it. */
@Command(
        name = "steady",
        description = "Runs three nodes with fast exclusion: idle, saturated, and with transfers of 64 MiB. The ring"
                + " must not change.")
public final class SteadyScenario extends Scenario {
    @Option(names = "--idle", defaultValue = "10", description = "Minutes; by default ${DEFAULT-VALUE}.")
    private double idleMinutes;

    @Option(names = "--saturated", defaultValue = "5", description = "Minutes; by default ${DEFAULT-VALUE}.")
    private double saturatedMinutes;

    @Option(names = "--transfers", defaultValue = "5", description = "Minutes; by default ${DEFAULT-VALUE}.")
    private double transferMinutes;

    @Option(
            names = "--totemic",
            defaultValue = "silence: 900",
            description = "The line of section totemic; by default '${DEFAULT-VALUE}'.")
    private String line;

    @Option(names = "--keep", description = "Keep the directory with the logs.")
    private boolean isKept;

    private long formations;
    private int singletonStops;

    @Override
    protected String title() {
        return "Three healthy nodes with " + line;
    }

    @Override
    protected void run() throws Exception {
        try (Hosts hosts = Namespaces.orLoopback("totemic-steady", Service.NODES);
                Service service = new TotemicService(hosts, List.of(line), isKept)) {
            Cluster.nodes(Service.NODES).forEach(service::startNode);
            service.awaitWhole(0);
            count(service);
            saturate(service);
            claimUnchanged(service, "saturated", saturatedMinutes);
            transfer(service);
            claimUnchanged(service, "with transfers", transferMinutes);
            Thread.sleep(millis(idleMinutes));
            claimUnchanged(service, "idle", idleMinutes);
        }
    }

    private void saturate(final Service service) throws InterruptedException {
        final long durationMs = millis(saturatedMinutes);
        service.processes().forEach(process -> process.send("SATURATE " + durationMs));
        for (final NodeProcess process : service.processes()) {
            final long calls = process.await(
                            "SATURATED", 0, TimeUnit.MILLISECONDS.toSeconds(durationMs) + Service.LIMIT_S)
                    .number(0);
            report().claim(
                            calls > 0 || durationMs == 0,
                            "node %d made %,d multicasts and writes of 1 KB",
                            process.node(),
                            calls);
        }
    }

    private void transfer(final Service service) throws InterruptedException {
        service.processes().forEach(process -> process.send("OPEN"));
        for (final NodeProcess process : service.processes()) {
            process.await("OPENED", 0);
        }
        service.process(1).ask("FILL", "FILLED");
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis(transferMinutes));
        int transfers = 0;
        boolean areWhole = true;
        do {
            areWhole &= service.process(1 + transfers++ % Service.NODES)
                            .ask("OPEN", "OPENED")
                            .number(0)
                    == HeavyLoad.LARGE_MAP_BYTES;
        } while (System.nanoTime() - endNs < 0);
        report().claim(areWhole, "each of %d transfers brought 64 MiB", transfers);
    }

    private void count(final Service service) {
        formations = service.formations();
        singletonStops = service.processes().stream()
                .mapToInt(process -> process.count(OutageMemberCommand.SINGLETON_STOPPED))
                .sum();
    }

    private void claimUnchanged(final Service service, final String phase, final double minutes)
            throws InterruptedException {
        final long formationsBefore = formations;
        final int stopsBefore = singletonStops;
        service.awaitWhole(0);
        count(service);
        report().claim(
                        formations == formationsBefore && singletonStops == stopsBefore,
                        "%.1f minutes %s: %d new configurations, %d singletons stopped; load %s",
                        minutes,
                        phase,
                        formations - formationsBefore,
                        singletonStops - stopsBefore,
                        ProcessFigures.load());
    }

    private static long millis(final double minutes) {
        return (long) (minutes * TimeUnit.MINUTES.toMillis(1));
    }
}
