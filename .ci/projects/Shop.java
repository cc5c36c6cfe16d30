/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package shop;

import io.totemic.embedded.EmbeddedNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.ConcurrentMap;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.integration.support.locks.LockRegistry;

/** Uses the beans of the starter, and reads a map while the JVM exits. With the profile "own" it builds the node. */
@SpringBootApplication
public class Shop {
    public record Invoice(String customer, LocalDate day) {}

    @Bean
    @Profile("own")
    EmbeddedNode node() {
        return EmbeddedNode.startAlone();
    }

    @Bean
    DisposableBean lastRequest(EmbeddedNode node) {
        ConcurrentMap<Invoice, String> paid =
                node.map("paid", Invoice.class, String.class).asMap();
        Invoice invoice = new Invoice("Ada", LocalDate.of(2026, 1, 1));
        paid.put(invoice, "paid");
        return () -> {
            Thread.sleep(1500);
            System.out.println("at the exit: " + paid.get(invoice));
        };
    }

    public static void main(String[] args) {
        var context = SpringApplication.run(Shop.class, args);
        var config = context.getBean(EmbeddedNode.class)
                .totemic()
                .system()
                .settings()
                .config();
        System.out.println("hand-over " + config.getString("totemic.replicas.hand-over"));
        var job = new LockConfiguration(Instant.now(), "job", Duration.ofMinutes(1), Duration.ZERO);
        System.out.println(
                "job " + context.getBean(LockProvider.class).lock(job).isPresent());
        var lock = context.getBean(LockRegistry.class).obtain("order");
        lock.lock();
        lock.unlock();
        System.exit(0);
    }
}
