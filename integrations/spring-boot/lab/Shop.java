/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package shop;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.ReplicatedMap;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The application of the lab, which steers it by files in its working directory. */
@SpringBootApplication
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "25s")
public class Shop {

    private final ReplicatedMap<String, String> orders;
    private final Semaphore window = new Semaphore(32);
    private final String self;

    Shop(final EmbeddedNode node) {
        orders = node.map("orders", String.class, String.class);
        self = node.totemic().self().toString();
    }

    public static void main(final String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    /** The kernel is the referee: its lock on a file ends with the run, or with the process. */
    @Scheduled(cron = "* * * * * *")
    @SchedulerLock(name = "report", lockAtLeastFor = "500ms")
    public void report() throws IOException, InterruptedException {
        try (FileChannel referee = FileChannel.open(Path.of("referee"), StandardOpenOption.WRITE)) {
            System.out.println(referee.tryLock() == null ? "OVERLAP" : "RUN");
            Thread.sleep(300);
            if (Files.deleteIfExists(Path.of("linger"))) {
                Files.writeString(Path.of("lingering"), self);
                Thread.sleep(20_000);
            }
        }
    }

    @Scheduled(fixedDelay = 20)
    public void order() {
        for (int left = Files.exists(Path.of("load")) ? window.drainPermits() : 0; left > 0; left--) {
            final String key = UUID.randomUUID().toString();
            orders.put(key, "x".repeat(200))
                    .thenRun(() -> System.out.println("CONFIRMED " + key))
                    .whenComplete((done, failure) -> window.release());
        }
    }
}
