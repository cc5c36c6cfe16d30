/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.spring.JobListener;
import io.totemic.spring.RepeatedJob;
import io.totemic.spring.TopicSubscriber;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The work that follows an order. A job can run twice, so each has the same result if it is repeated. */
@Component
class BackOffice {

    private final JdbcClient database;
    private volatile Optional<Order> latest = Optional.empty();

    BackOffice(final JdbcClient database) {
        this.database = database;
    }

    /** On one instance for each order. A row stands for the mail. */
    @JobListener("mails")
    void confirm(final Order order) {
        database.sql("INSERT INTO mails (order_id) VALUES (?) ON CONFLICT DO NOTHING")
                .param(order.id())
                .update();
    }

    /** On one instance each night. */
    @RepeatedJob(id = "report", cron = "${shop.report-cron}", zone = "UTC")
    void writeReport() {
        database.sql("""
                        INSERT INTO reports SELECT current_date, count(*) FROM orders
                        ON CONFLICT (day) DO UPDATE SET orders = excluded.orders""").update();
    }

    /** On every instance. */
    @TopicSubscriber("orders")
    void remember(final Order order) {
        latest = Optional.of(order);
    }

    Optional<Order> latestOrder() {
        return latest;
    }
}
