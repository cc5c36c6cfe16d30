/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import io.totemic.client.TotemicClient;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The driver of the Java client for failures.py. All clients share one JVM. */
public final class JavaDriver {
    private static final Map<String, Locks.Held> LOCKS = new ConcurrentHashMap<>();
    private static final Set<String> SUSPENDED = ConcurrentHashMap.newKeySet();
    private static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger FAILURES = new AtomicInteger();

    public static void main(final String[] arguments) throws IOException {
        // The log must not get between the reports.
        final PrintStream reports = System.out;
        System.setOut(System.err);
        final Duration timeout = Duration.ofSeconds(Long.parseLong(arguments[3]));
        final Duration pause = Duration.ofSeconds(Long.parseLong(arguments[4]));
        for (int number = 0; number < Integer.parseInt(arguments[2]); number++) {
            final String key = arguments[0] + " " + number;
            new Thread(() -> serve(key, arguments[1], timeout, pause)).start();
        }
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(JavaDriver::observe, 0, 200, TimeUnit.MILLISECONDS);
        while (System.in.read() >= 0) {
            final long held = LOCKS.values().stream().filter(Locks.Held::isHeld).count();
            final String report = held + " " + SUSPENDED.size() + " " + WRITTEN.size() + " " + FAILURES;
            SUSPENDED.clear();
            WRITTEN.clear();
            reports.println(report);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void observe() {
        LOCKS.keySet().stream().filter(key -> !LOCKS.get(key).isHeld()).forEach(SUSPENDED::add);
    }

    private static void serve(final String key, final String servers, final Duration timeout, final Duration pause) {
        try {
            final TotemicClient client = TotemicClient.builder(servers.split(","))
                    .tokenFile(Path.of(System.getenv("TOTEMIC_TOKEN_FILE")))
                    .caFile(Path.of(System.getenv("TOTEMIC_CA_FILE")))
                    .name(key)
                    .prefix(System.getenv("PREFIX"))
                    .timeout(timeout)
                    .connect();
            final var acquired = client.acquire(key, LockTable.Mode.EXCLUSIVE, null);
            LOCKS.put(key, (Locks.Held) acquired.toCompletableFuture().join());
            final SharedMap<String, Long> counts = client.map("counts", String.class, Long.class);
            Place version = counts.put(key, 1L).toCompletableFuture().join();
            while (true) {
                WRITTEN.add(key);
                Thread.sleep(pause.toMillis());
                version = counts.replace(key, version, 1L)
                        .toCompletableFuture()
                        .join()
                        .orElseThrow();
            }
        } catch (final RuntimeException | InterruptedException failure) {
            System.err.println(key + ": " + failure);
            FAILURES.incrementAndGet();
        }
    }
}
