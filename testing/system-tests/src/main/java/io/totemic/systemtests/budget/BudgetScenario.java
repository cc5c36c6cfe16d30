/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

import io.totemic.systemtests.clients.HangingClients;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a cluster has admitted, it can hold, load, send and remove with the same heap. */
@Command(
        name = "budget",
        description = "Fills three nodes with small heaps until they refuse, kills and starts them, adds a blank fourth"
                + " node, and empties them. Odd nodes run G1, even ones the serial collector. A last round fills"
                + " keepers through clients, of which some hang.")
public final class BudgetScenario extends Scenario {
    static final List<Integer> FIRST_NODES = List.of(1, 2, 3);

    static final int FOURTH = 4;
    private static final long LIMIT_S = 300;
    private static final long LOOK_MS = 200;
    private static final double MEBIBYTE = 1024 * 1024;

    /** The nodes of one round. Each ends as soon as its heap is full. */
    private final class Shops extends Cluster {
        private final List<Input> given;
        private int size = FIRST_NODES.size();

        private Shops(final List<Input> given) {
            super(options.isKept(), LIMIT_S);
            this.given = given;
        }

        @Override
        public NodeProcess startNode(final int node) {
            final List<String> command = Commands.java(
                    "-Xms32m",
                    "-Xmx" + heapMiB + "m",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:+DisplayVMOutputToStderr",
                    node % 2 == 0 ? "-XX:+UseSerialGC" : "-XX:+UseG1GC",
                    Shop.class.getName(),
                    String.valueOf(node),
                    String.valueOf(size),
                    String.valueOf(options.port()));
            // The collector and the young generation that this process was given.
            command.subList(0, command.indexOf("-Xms32m")).removeIf(flag -> flag.matches("-XX:.Use.*GC|-Xmn.*"));
            given.forEach(input -> command.add(input.name()));
            return start(node, command);
        }

        private void send(final List<Integer> nodes, final String command) {
            for (final int node : nodes) {
                process(node).forget();
                process(node).send(command);
            }
        }

        private List<Long> answers(final List<Integer> nodes) throws InterruptedException {
            final List<Long> answers = new ArrayList<>();
            for (final int node : nodes) {
                answers.add(process(node).await("DONE", 0, LIMIT_S).number(0));
            }
            return answers;
        }

        private List<Long> askAll(final String command) throws InterruptedException {
            send(running(), command);
            return answers(running());
        }

        private long greatest(final String command) throws InterruptedException {
            return askAll(command).stream().reduce(0L, Math::max);
        }
    }

    @Mixin
    private final RingOptions options = new RingOptions();

    @Option(names = "--heap", defaultValue = "256", description = "MiB of each node; by default ${DEFAULT-VALUE}.")
    private int heapMiB;

    @Option(names = "--inputs", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Input> inputs = List.of(Input.values());

    @Option(names = "--only-together", description = "Skip the rounds with one kind of input.")
    private boolean isOnlyTogether;

    @Option(names = "--only-clients", description = "Run only the last round.")
    private boolean isOnlyClients;

    @Override
    protected String title() {
        return "Budget: nodes with " + heapMiB + " MiB of heap are filled until they refuse";
    }

    @Override
    protected void run() throws Exception {
        if (!isOnlyClients && !isOnlyTogether && inputs.size() > 1) {
            for (final Input input : inputs) {
                runRound(List.of(input));
            }
        }
        if (!isOnlyClients) {
            runRound(inputs);
        }
        if (isOnlyClients || inputs.size() == Input.values().length) {
            HangingClients.playRound(options, heapMiB, report());
        }
    }

    private void runRound(final List<Input> given) throws InterruptedException {
        report().say("%s", given);
        try (Shops shops = new Shops(given)) {
            FIRST_NODES.forEach(shops::startNode);
            shops.askAll("AWAIT_READY");
            final long empty = shops.greatest("USED");
            final List<Long> admitted = shops.askAll("FILL");
            final long limit = shops.greatest("LIMIT");
            final long used = shops.greatest("USED");
            report().claim(
                            used > limit * 0.9 && used < limit * 1.25,
                            "refused after %s calls, at %.1f of %.1f MiB",
                            admitted,
                            used / MEBIBYTE,
                            limit / MEBIBYTE);
            claimWhole(shops, "full");

            for (final int node : FIRST_NODES) {
                shops.kill(node);
            }
            shops.size = FOURTH;
            FIRST_NODES.forEach(shops::startNode);
            shops.askAll("AWAIT_READY");
            claimWhole(shops, "killed and started again");

            shops.startNode(FOURTH);
            shops.send(List.of(FOURTH), "AWAIT_READY");
            do {
                shops.send(FIRST_NODES, "REWRITE");
                shops.answers(FIRST_NODES);
            } while (shops.process(FOURTH).isAlive() && shops.process(FOURTH).count("DONE") == 0);
            claimWhole(shops, "a blank node has joined while all entries were rewritten");

            shops.askAll("EMPTY");
            claimEmpty(shops, empty);
            report().claim(
                            shops.lives().stream()
                                    .noneMatch(
                                            life -> String.join("", life.log()).contains("OutOfMemoryError")),
                            "no node ran out of memory");
        }
    }

    private void claimWhole(final Shops shops, final String when) throws InterruptedException {
        final long missing = shops.greatest("COUNT_MISSING");
        report().claim(
                        missing == 0,
                        "%s: %d confirmed entries are missing; heap in use %.0f MiB",
                        when,
                        missing,
                        shops.greatest("HEAP") / MEBIBYTE);
    }

    private void claimEmpty(final Shops shops, final long empty) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        while (shops.greatest("USED") > empty && System.nanoTime() - endNs < 0) {
            Thread.sleep(LOOK_MS);
        }
        final long used = shops.greatest("USED");
        report().claim(
                        used == empty,
                        "emptied: %.1f MiB of the budget and %.0f MiB of heap in use",
                        used / MEBIBYTE,
                        shops.greatest("HEAP") / MEBIBYTE);
    }
}
