/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.client.Coordinator;
import io.totemic.lock.Election;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.Topic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * A shop with a PostgreSQL database. It knows only {@link Coordinator}, so the same code runs with an embedded node and
 * as a client. What its instances share are beans, so that all is open before the first readiness probe.
 */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class ShopApplication {

    /** Expects {@code --shop.instance=1}, 2 or 3. */
    public static void main(final String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }

    @Bean
    SharedMap<String, Long> prices(final Coordinator totemic) {
        return totemic.map("prices", String.class, Long.class);
    }

    @Bean
    Election relayElection(final Coordinator totemic) {
        return totemic.election("relay");
    }

    @Bean
    WorkQueue<Order> mails(final Coordinator totemic) {
        return totemic.queue("mails", Order.class);
    }

    @Bean
    Topic<Order> placedOrders(final Coordinator totemic) {
        return totemic.topic("orders", Order.class);
    }
}
