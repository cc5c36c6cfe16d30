/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Histograms;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The clients on one node. Each makes its next call when its last one is answered, on the thread that answers.
 *
 * <pre>
 * RUN workload ms clients number...   RAN wrong ns latencies   these of so many clients call for so long
 * VERIFY                              VERIFIED wrong           reads every key
 * </pre>
 */
final class MapClients {

    private static final List<String> NAMES =
            IntStream.range(0, Registers.KEYS).mapToObj(key -> "key-" + key).toList();

    private static final int FIRST_NUMBER = 4;
    private static final long LIMIT_S = 40;
    private static final long POLL_MS = 20;

    private final MeasuredMap map;
    private final Registers registers;
    private final AtomicLong wrong = new AtomicLong();
    private final Histogram latencies = Histograms.create();

    MapClients(final MeasuredMap map, final Registers registers) {
        this.map = map;
        this.registers = registers;
    }

    /** Executes the commands of the parent until it ends. */
    void obey(final BooleanSupplier isLeader) throws Exception {
        Child.report("READY");
        Child.obey(words -> {
            switch (words[0]) {
                case "RUN" -> run(words);
                case "AWAIT" -> awaitService();
                case "VERIFY" -> Child.report("VERIFIED " + verify());
                case "ROLE" -> Child.report("LEADS " + isLeader.getAsBoolean());
                default -> throw Child.unknown(words);
            }
        });
    }

    private void awaitService() throws InterruptedException {
        while (map.put("probe", new byte[1])
                .handle((written, failure) -> failure != null)
                .toCompletableFuture()
                .completeOnTimeout(true, 1, TimeUnit.SECONDS)
                .join()) {
            Thread.sleep(POLL_MS);
        }
        Child.report("SERVING");
    }

    private void run(final String[] words) throws Exception {
        latencies.reset();
        final long beganNs = System.nanoTime();
        final long endNs = beganNs + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[2]));
        final List<Client> clients = Arrays.stream(words, FIRST_NUMBER, words.length)
                .map(number -> new Client(
                        Workload.valueOf(words[1]), Integer.parseInt(number), Integer.parseInt(words[3]), endNs))
                .toList();
        clients.forEach(Client::call);
        for (final Client client : clients) {
            client.ended.get(endNs - beganNs + TimeUnit.SECONDS.toNanos(LIMIT_S), TimeUnit.NANOSECONDS);
        }
        final long tookNs = System.nanoTime() - beganNs;
        Child.report("RAN " + wrong.getAndSet(0) + " " + tookNs + " " + Histograms.word(latencies));
    }

    /** Returns how many keys do not have the value that was written last. */
    long verify() throws Exception {
        final List<CompletableFuture<byte[]>> reads =
                NAMES.stream().map(name -> map.get(name).toCompletableFuture()).toList();
        long differing = 0;
        for (int key = 0; key < Registers.KEYS; key++) {
            if (!registers.confirm(key, registers.certain(key), reads.get(key).get(LIMIT_S, TimeUnit.SECONDS))) {
                differing++;
            }
        }
        return differing;
    }

    private final class Client {
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final Workload workload;
        private final int number;
        private final int clients;
        private final long endNs;
        private long calls;

        private Client(final Workload workload, final int number, final int clients, final long endNs) {
            this.workload = workload;
            this.number = number;
            this.clients = clients;
            this.endNs = endNs;
        }

        /** A loop, because answers that are there at once would otherwise fill the stack. */
        private void call() {
            for (long nowNs = System.nanoTime(); nowNs - endNs < 0; nowNs = System.nanoTime()) {
                final AtomicBoolean isSecond = new AtomicBoolean();
                callOnce(nowNs).whenComplete((checked, failure) -> {
                    if (failure != null) {
                        ended.completeExceptionally(failure);
                    } else if (isSecond.getAndSet(true)) {
                        call();
                    }
                });
                if (!isSecond.getAndSet(true)) {
                    return;
                }
            }
            ended.complete(null);
        }

        private CompletionStage<Void> callOnce(final long calledNs) {
            calls++;
            final boolean isWrite = workload == Workload.WRITE || (workload == Workload.MIXED && calls % 2 == 0);
            final int key = key(isWrite);
            final long certain = registers.certain(key);
            return (isWrite ? write(key) : read(NAMES.get(key))).thenAccept(value -> {
                synchronized (latencies) {
                    Histograms.record(latencies, System.nanoTime() - calledNs);
                }
                if (!registers.confirm(key, certain, value)) {
                    wrong.incrementAndGet();
                }
            });
        }

        /** A client writes its own keys, and reads those of the next. In a mix these are the ones just written. */
        private int key(final boolean isWrite) {
            final int row = workload == Workload.MIXED ? 0 : (int) (calls % (Registers.KEYS / clients));
            return row * clients + (isWrite ? number : (number + 1) % clients);
        }

        private CompletionStage<byte[]> read(final String name) {
            return workload == Workload.LOCAL_READ
                    ? CompletableFuture.completedFuture(map.getLocal(name))
                    : map.get(name);
        }

        private CompletionStage<byte[]> write(final int key) {
            final byte[] value = registers.offer(key);
            return map.put(NAMES.get(key), value).thenApply(written -> value);
        }
    }
}
