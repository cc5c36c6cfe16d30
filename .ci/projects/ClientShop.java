/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package shop;

import io.totemic.client.TotemicClient;
import io.totemic.map.SharedMap;
import io.totemic.spring.TotemicLockProvider;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.integration.support.locks.LockRegistry;

/** Uses the beans of a client, without the jars of a node. With the profile "own" it makes the lock provider. */
@SpringBootApplication
public class ClientShop {
    @Bean
    SharedMap<String, String> paid(TotemicClient client) {
        return client.map("paid", String.class, String.class);
    }

    @Bean
    @Profile("own")
    TotemicLockProvider jobs(TotemicClient client) {
        return new TotemicLockProvider(client);
    }

    public static void main(String[] args) {
        try (var context = SpringApplication.run(ClientShop.class, args)) {
            var job = new LockConfiguration(Instant.now(), "job", Duration.ofMinutes(1), Duration.ZERO);
            context.getBean(LockProvider.class).lock(job).orElseThrow().unlock();
            var lock = context.getBean(LockRegistry.class).obtain("order");
            lock.lock();
            lock.unlock();
            System.out.println("health " + context.containsBean("totemicHealthIndicator"));
        }
    }
}
