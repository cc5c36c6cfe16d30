/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.simulation.LogLabels;
import io.totemic.simulation.histories.Histories;
import io.totemic.simulation.histories.HistoryKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks what clients of replicated state machines observe, over a range of seeds. */
@Command(
        name = "histories",
        mixinStandardHelpOptions = true,
        description = {
            "Run clients of the replicated map or the cluster singleton in virtual time under seeded faults, and check"
                    + " what they see.",
            "Exit status 1 if a history has a violation."
        })
final class HistoriesCommand implements Callable<Integer> {

    private static final double NS_PER_SECOND = 1e9;
    private static final int TEXT_MAX = 2_000;
    private static final int PLAIN_NODES = 5;

    @Spec
    private CommandSpec specification;

    @Parameters(index = "0", description = "What the clients use: ${COMPLETION-CANDIDATES}.", paramLabel = "KIND")
    private HistoryKind kind;

    @Option(names = "--nodes", description = "Number of nodes, 1 to 64; by default each seed draws it.")
    private Integer nodes;

    @Option(
            names = "--plain",
            description = "Draw no settings from the seed: five nodes unless --nodes is given, one link, no silence,"
                    + " no device. The named seeds of tests and the mutants run so.")
    private boolean isPlain;

    @Option(names = "--seeds", defaultValue = "100", description = "Number of seeds; ${DEFAULT-VALUE} by default.")
    private int seeds;

    @Option(names = "--from", defaultValue = "1", description = "First seed; ${DEFAULT-VALUE} by default.")
    private long from;

    @Option(names = "--log", description = "Print the log of the nodes.")
    private boolean isLogged;

    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<Long> failOversNs = new ArrayList<>();
    private int run;
    private int failed;

    @Override
    public Integer call() {
        if (seeds < 1) {
            throw new ParameterException(specification.commandLine(), "--seeds is " + seeds + ", must be at least 1");
        }
        final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        if (isLogged) {
            logInVirtualTime(root);
        } else {
            root.setLevel(Level.OFF);
        }
        final long beganNs = System.nanoTime();
        final OptionalInt fixed = nodes == null ? OptionalInt.empty() : OptionalInt.of(nodes);
        final Histories histories =
                isPlain ? new Histories(kind, fixed.orElse(PLAIN_NODES)) : Histories.drawn(kind, fixed);
        histories.run(from, seeds, this::onOutcome);
        System.out.printf(
                "%d histories of kind %s, %d failed, %.1f s%n",
                run, kind, failed, (System.nanoTime() - beganNs) / NS_PER_SECOND);
        counts.forEach((what, count) -> System.out.printf("  %,d %s%n", count, what));
        if (!failOversNs.isEmpty()) {
            Collections.sort(failOversNs);
            System.out.printf(
                    "  fail-over in s of virtual time: p1 %.2f, p50 %.2f, p90 %.2f, p99 %.2f, longest %.2f, of %d%n",
                    quantile(0.01), quantile(0.5), quantile(0.9), quantile(0.99), quantile(1), failOversNs.size());
        }
        BranchReport.ofThisJvm().print(specification.commandLine().getOut());
        return failed == 0 ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private static void logInVirtualTime(final Logger root) {
        final PatternLayout layout = new PatternLayout() {
            @Override
            public String doLayout(final ILoggingEvent event) {
                return LogLabels.current() + super.doLayout(event);
            }
        };
        layout.setContext(root.getLoggerContext());
        layout.setPattern(" %-5level %logger{0} %msg%n");
        layout.start();
        final LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(layout);
        final ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(root.getLoggerContext());
        console.setEncoder(encoder);
        console.start();
        root.detachAndStopAllAppenders();
        root.addAppender(console);
    }

    private double quantile(final double share) {
        return failOversNs.get((int) Math.min(failOversNs.size() - 1, share * failOversNs.size())) / NS_PER_SECOND;
    }

    private boolean onOutcome(final Histories.Outcome outcome) {
        run++;
        outcome.variation().traits().forEach(trait -> counts.merge("runs with " + trait, 1L, Long::sum));
        outcome.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
        failOversNs.addAll(outcome.failOversNs());
        if (!outcome.violations().isEmpty()) {
            failed++;
            final String text = String.join("\n  ", outcome.violations());
            System.out.println("seed " + outcome.seed() + " (" + outcome.variation() + ") failed: "
                    + text.substring(0, Math.min(text.length(), TEXT_MAX)));
        }
        return true;
    }
}
