/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

import com.typesafe.config.ConfigFactory;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.embedded.NodeBuilder;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.CorosyncConf;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A child of {@link BudgetScenario}: an application with the maps and locks of some kinds of input. */
public final class Shop {
    private static final long LOOK_MS = 50;

    /** What a filler does on a thread of its own. */
    private interface Task {
        long runOn(Filler filler) throws Exception;
    }

    private final EmbeddedNode node;
    private final List<Filler> fillers;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private Shop(final EmbeddedNode node, final List<Input> inputs, final Path directory) {
        this.node = node;
        fillers = inputs.stream()
                .map(input -> Filler.open(input, node, directory))
                .toList();
    }

    /** The arguments are the number of this node, the number of nodes, the port, and the kinds of input. */
    public static void main(final String[] arguments) throws Exception {
        NodeLogging.configure(
                ClusterConfig.fromText(new CorosyncConf(1, node -> "127.0.0.1").toString())
                        .logging(),
                System.err);
        final NodeBuilder builder = EmbeddedNode.builder("shop")
                .self("127.0.0." + arguments[0])
                .port(Integer.parseInt(arguments[2]))
                .unencrypted()
                .stateDirectory(Path.of("state-" + arguments[0]))
                // Four nodes that collect garbage on a few cores would exclude each other for silence.
                .config(ConfigFactory.parseString("totemic.cluster.totemic.silence = 0"));
        for (int peer = 1; peer <= Integer.parseInt(arguments[1]); peer++) {
            builder.peer(peer, "127.0.0." + peer);
        }
        final Shop shop = new Shop(
                builder.start(),
                Arrays.stream(arguments).skip(3).map(Input::valueOf).toList(),
                Path.of(""));
        try {
            Child.obey(words -> Child.report("DONE " + shop.execute(words)));
        } catch (final ExecutionException failed) {
            System.err.println("the command has failed: " + failed.getCause());
        }
        Runtime.getRuntime().halt(0);
    }

    private long execute(final String[] words) throws InterruptedException, ExecutionException {
        return switch (words[0]) {
            case "AWAIT_READY" -> {
                while (!node.isReady()) {
                    Thread.sleep(LOOK_MS);
                }
                yield 0;
            }
            case "FILL" -> sumOf(Filler::fill);
            case "COUNT_MISSING" -> sumOf(Filler::countMissing);
            case "REWRITE" ->
                sumOf(filler -> {
                    filler.rewrite();
                    return 0;
                });
            case "EMPTY" ->
                sumOf(filler -> {
                    filler.empty();
                    return 0;
                });
            case "USED" -> node.totemic().replicas().budget().usedBytes();
            case "LIMIT" -> node.totemic().replicas().budget().limitBytes();
            case "HEAP" -> {
                ManagementFactory.getMemoryMXBean().gc();
                yield ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
            }
            default -> throw Child.unknown(words);
        };
    }

    private long sumOf(final Task task) throws InterruptedException, ExecutionException {
        long sum = 0;
        for (final Future<Long> result : threads.invokeAll(fillers.stream()
                .<Callable<Long>>map(filler -> () -> task.runOn(filler))
                .toList())) {
            sum += result.get();
        }
        return sum;
    }
}
