/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.keepers;

import io.totemic.async.DaemonThreads;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import io.totemic.systemtests.harness.Child;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** A Spring Boot application whose threads each raise a counter in a durable map, and report each confirmed count. */
@EnableAutoConfiguration
public final class CountingApplication {

    private static final int WRITERS = 8;

    private CountingApplication() {}

    /** Takes Spring's properties. The command {@code READ key} reports a counter. */
    public static void main(final String[] arguments) throws Exception {
        try (ConfigurableApplicationContext context = SpringApplication.run(CountingApplication.class, arguments)) {
            final EmbeddedNode node = context.getBean(EmbeddedNode.class);
            final ReplicatedMap<String, Long> map = node.map("counts", String.class, Long.class);
            for (int writer = 0; writer < WRITERS; writer++) {
                final String key = node.totemic().self() + "/" + writer;
                new DaemonThreads("writer").newThread(() -> count(map, key)).start();
            }
            Child.obey(words -> Child.report("COUNT " + map.asMap().getOrDefault(words[1], 0L)));
        }
    }

    private static void count(final ReplicatedMap<String, Long> map, final String key) {
        while (!map.isClosed()) {
            try {
                Child.report("WROTE " + key + " " + map.asMap().merge(key, 1L, Long::sum));
            } catch (final NotDoneException notDone) {
                Child.report("FAILED " + notDone.reason());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
    }
}
