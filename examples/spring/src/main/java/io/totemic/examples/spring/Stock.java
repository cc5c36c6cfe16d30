/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.client.Coordinator;
import io.totemic.lock.FencedLock;
import java.util.concurrent.TimeUnit;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.server.ResponseStatusException;

/** Sells each piece once. A lock protects an item from its count until its sale, and the database checks the token. */
@Service
class Stock {

    private static final long LOCK_TIMEOUT_S = 10;

    private final Coordinator totemic;
    private final JdbcClient database;
    private final TransactionTemplate transaction;

    Stock(final Coordinator totemic, final JdbcClient database, final TransactionTemplate transaction) {
        this.totemic = totemic;
        this.database = database;
        this.transaction = transaction;
    }

    void sell(final Order order) throws InterruptedException {
        final FencedLock lock = totemic.lock("stock of " + order.item());
        if (!lock.tryLock(LOCK_TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, "the item is busy");
        }
        try {
            final String token = lock.token().toSortableString();
            final long pieces = count(order.item(), token);
            // Here a real shop would ask its warehouse, which takes too long for an open transaction.
            transaction.executeWithoutResult(status -> record(order, pieces, token));
        } finally {
            if (lock.isHeldByCurrentThread()) {
                lock.unlock();
            }
        }
    }

    /** Storing the token shuts out each earlier holder, even one that is paused now and wakes up later. */
    private long count(final String item, final String token) {
        return database.sql("UPDATE stock SET token = ? WHERE item = ? AND token <= ? RETURNING pieces")
                .params(token, item, token)
                .query(Long.class)
                .optional()
                .orElseThrow(Stock::overtaken);
    }

    private void record(final Order order, final long pieces, final String token) {
        final int added = database.sql("INSERT INTO orders (id, item, cents) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
                .params(order.id(), order.item(), order.cents())
                .update();
        if (added == 0) {
            return;
        }
        if (pieces == 0) {
            throw new ResponseStatusException(HttpStatus.GONE, "the item is sold out");
        }
        final int changed = database.sql("UPDATE stock SET pieces = ? WHERE item = ? AND token = ?")
                .params(pieces - 1, order.item(), token)
                .update();
        if (changed == 0) {
            throw overtaken();
        }
        database.sql("INSERT INTO outbox (order_id) VALUES (?)")
                .param(order.id())
                .update();
    }

    private static ResponseStatusException overtaken() {
        return new ResponseStatusException(HttpStatus.CONFLICT, "the item is unknown, or its lock has passed on");
    }
}
