/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.Totemic;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A service on three nodes. What they share are beans, so that it is open before the first readiness probe. */
@SpringBootApplication(proxyBeanMethods = false)
public class ShopApplication {

    /** Expects {@code --totemic.node-id=1}, 2 or 3. */
    public static void main(final String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }

    @Bean
    ReplicatedMap<String, String> settings(final Totemic totemic) {
        // Shorter than the timeout of an HTTP client.
        return ReplicatedMap.open(
                totemic,
                "settings",
                MapSettings.of(String.class, String.class)
                        .withTimeout(Duration.ofSeconds(5))
                        .durable());
    }

    @Bean
    LeaderElection election(final Totemic totemic) {
        return LeaderElection.open(totemic, "shop");
    }

    @Bean
    Locks orders(final Totemic totemic) {
        return Locks.open(totemic, "orders");
    }
}
