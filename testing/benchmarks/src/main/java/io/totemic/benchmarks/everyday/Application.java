/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Site;
import io.totemic.systemtests.harness.Child;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/** A child of {@code bench everyday}: one node of a system, and the threads of its application. */
public final class Application {
    private final Store store;
    private final Site site;

    /** What the threads of one turn share. */
    private static final class Turn {
        private final LongAdder done = new LongAdder();
        private final LongAdder failed = new LongAdder();
        private final LongAccumulator slowestNs = new LongAccumulator(Math::max, 0);
        private volatile boolean isOver;
    }

    private Application(final Store store, final Site site) {
        this.store = store;
        this.site = site;
    }

    /** The arguments are the product, the node, the directory and the addresses of all nodes. */
    public static void main(final String[] arguments) throws Exception {
        final Site site = new Site(
                Integer.parseInt(arguments[1]), List.of(arguments).subList(3, arguments.length), Path.of(arguments[2]));
        try {
            final Application application =
                    new Application(Product.valueOf(arguments[0]).open(site), site);
            Child.report("READY");
            Child.obey(application::execute);
        } catch (final Exception e) {
            LoggerFactory.getLogger(Application.class).error("The application has failed", e);
        }
        Runtime.getRuntime().halt(0);
    }

    private void execute(final String[] words) throws Exception {
        switch (words[0]) {
            case "PREPARE" -> {
                Work.prepare(store);
                Child.report("PREPARED");
            }
            case "GET" -> Child.report("GOT " + store.get(words[1]));
            case "RUN" -> run(Work.valueOf(words[1]), Long.parseLong(words[2]), Integer.parseInt(words[3]));
            default -> throw Child.unknown(words);
        }
    }

    private void run(final Work work, final long durationNs, final int computingThreads) throws InterruptedException {
        final Turn turn = new Turn();
        final List<Thread> computing = startOwn(work, computingThreads, thread -> {
            while (!turn.isOver) {
                Thread.onSpinWait();
            }
        });
        final long beganNs = System.nanoTime();
        for (final Thread caller :
                startOwn(work, work.threads, thread -> call(work, thread, beganNs + durationNs, turn))) {
            caller.join();
        }
        final long tookNs = System.nanoTime() - beganNs;
        // A node without callers computes for as long as the others call.
        TimeUnit.NANOSECONDS.sleep(durationNs - tookNs);
        turn.isOver = true;
        for (final Thread thread : computing) {
            thread.join();
        }
        Child.report("RAN " + turn.done + " " + turn.failed + " " + tookNs + " " + turn.slowestNs);
    }

    /** Starts this node's share of so many threads. */
    private List<Thread> startOwn(final Work work, final int ofAllNodes, final IntConsumer body) {
        final List<Thread> own = IntStream.range(0, ofAllNodes)
                .filter(thread -> work.nodeOf(thread, site.addresses().size()) == site.node())
                .mapToObj(thread -> new Thread(() -> body.accept(thread), "application-" + thread))
                .toList();
        own.forEach(Thread::start);
        return own;
    }

    private void call(final Work work, final int thread, final long endNs, final Turn turn) {
        for (long number = 0, atNs = System.nanoTime(); atNs - endNs < 0; number++, atNs = System.nanoTime()) {
            try {
                work.call(store, thread, number);
                turn.done.increment();
            } catch (final Exception e) {
                LoggerFactory.getLogger(Application.class).warn("A call has failed", e);
                turn.failed.increment();
            }
            turn.slowestNs.accumulate(System.nanoTime() - atNs);
        }
    }
}
