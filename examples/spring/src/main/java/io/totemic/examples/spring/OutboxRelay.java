/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.lock.Election;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.Topic;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The leader passes on the orders that are committed. After a failure it may pass one on twice, but never drops it. */
@Component
class OutboxRelay {

    private final Election election;
    private final JdbcClient database;
    private final WorkQueue<Order> mails;
    private final Topic<Order> placedOrders;

    OutboxRelay(
            final Election election,
            final JdbcClient database,
            final WorkQueue<Order> mails,
            final Topic<Order> placedOrders) {
        this.election = election;
        this.database = database;
        this.mails = mails;
        this.placedOrders = placedOrders;
    }

    @Scheduled(fixedDelayString = "500ms")
    void relay() {
        if (!election.isLeader()) {
            return;
        }
        for (final Order order : database.sql("SELECT o.* FROM outbox JOIN orders o ON o.id = order_id LIMIT 100")
                .query(Order.class)
                .list()) {
            mails.putAndWait("order " + order.id(), order);
            placedOrders.publishAndWait(order.item(), order);
            database.sql("DELETE FROM outbox WHERE order_id = ?")
                    .param(order.id())
                    .update();
        }
    }
}
