/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.totemic.async.Deadline;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/** The process with the clients of one entrant. Its arguments are the {@link Setup} and the servers. */
public final class ClientLoad {
    private final List<MeasuredClient> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private ClientLoad() {}

    public static void main(final String[] arguments) {
        // By default Logback would print each frame of gRPC.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        final Setup setup = Setup.valueOf(arguments[0]);
        final List<String> servers = List.of(arguments).subList(1, arguments.length);
        final ClientLoad load = new ClientLoad();
        try {
            Child.obey(words -> {
                switch (words[0]) {
                    case "OPEN" -> load.open(setup, setup.choose(servers), Calls.valueOf(words[1]));
                    case "RUN" -> load.measure(Calls.valueOf(words[1]), Duration.ofMillis(Long.parseLong(words[2])));
                    case "CLOSE" -> load.close();
                    default -> throw Child.unknown(words);
                }
            });
        } catch (final Exception | LinkageError failure) {
            failure.printStackTrace();
            System.err.println(failure);
            System.exit(1);
        }
        System.exit(0);
    }

    private void open(final Setup setup, final List<String> servers, final Calls calls) throws IOException {
        while (clients.size() < calls.clients) {
            final MeasuredClient client = setup.connect(servers);
            clients.add(client);
            client.put("first", new byte[calls.bytes]);
        }
        clients.get(0).lockAndUnlock();
        Child.report("OPENED");
    }

    private void measure(final Calls calls, final Duration time) throws InterruptedException, ExecutionException {
        final long beganNs = System.nanoTime();
        final Deadline end = Deadline.after(time);
        final List<Future<Long>> counts = threads.invokeAll(IntStream.range(0, calls.threads)
                .<Callable<Long>>mapToObj(thread -> () -> repeat(calls, thread, end))
                .toList());
        final double seconds = (System.nanoTime() - beganNs) / 1e9;
        long total = 0;
        for (int thread = 0; thread < calls.threads; thread++) {
            final long count = counts.get(thread).get();
            total += count;
            ScenarioFailure.unless(
                    calls == Calls.LOCKS || Arrays.equals(clients.get(0).get("key-" + thread), valueOf(calls, count)),
                    "a confirmed put is missing");
        }
        Child.report("RATE " + total / seconds);
    }

    private long repeat(final Calls calls, final int thread, final Deadline end) {
        final MeasuredClient client = clients.get(thread % clients.size());
        long count = 0;
        do {
            count++;
            if (calls == Calls.LOCKS) {
                client.lockAndUnlock();
            } else {
                client.put("key-" + thread, valueOf(calls, count));
            }
        } while (!end.isOver());
        return count;
    }

    private static byte[] valueOf(final Calls calls, final long count) {
        return ByteBuffer.allocate(calls.bytes).putLong(count).array();
    }

    private void close() {
        clients.forEach(MeasuredClient::close);
        clients.clear();
        Child.report("CLOSED");
    }
}
