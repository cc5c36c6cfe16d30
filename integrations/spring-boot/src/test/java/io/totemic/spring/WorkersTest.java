/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.spring.Applications.await;
import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.Coordinator;
import io.totemic.map.Subscription;
import io.totemic.queue.WorkQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.TimeZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a worker that sets nothing needs from its JVM. */
@Tag("full")
@Timeout(120)
final class WorkersTest {

    private static final String PLAIN = " token=" + Applications.PLAIN_TOKEN;

    @RegisterExtension
    final Applications applications = new Applications();

    @TempDir
    Path directory;

    private static boolean isKeptAlive() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("totemic-client-consumers") && !thread.isDaemon());
    }

    @Test
    void shouldKeepTheJvmOfAClientAliveWhileItHasAConsumer() throws IOException {
        final var script = applications.start("script", applications.startKeeper(directory) + PLAIN);
        final WorkQueue<String> queue = script.getBean(Coordinator.class).queue("mails", String.class);
        awaitUntil(() -> !isKeptAlive());

        final Subscription consumer = queue.consume(1, job -> {});
        assertThat(isKeptAlive()).isTrue();
        consumer.close();
        awaitUntil(() -> !isKeptAlive());

        queue.consume(1, job -> {});
        script.close();
        awaitUntil(() -> !isKeptAlive());
    }

    static class Nightly {
        @RepeatedJob(cron = "0 0 2 * * *")
        void settle() {}
    }

    @Test
    void shouldTakeUtcForAJobWithoutAZone() {
        final TimeZone own = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try {
            final WorkQueue<String> repeated = applications
                    .start("shop", "alone=true", Nightly.class)
                    .getBean(Coordinator.class)
                    .queue("shop-repeated-jobs", String.class);

            awaitUntil(() -> !await(repeated.schedules()).isEmpty());
            assertThat(await(repeated.schedules()).get(0).schedule()).isEqualTo("cron UTC 0 0 2 * * *");
        } finally {
            TimeZone.setDefault(own);
        }
    }
}
