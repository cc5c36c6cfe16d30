/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.lock.Election;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The routes of the shop. A request that has failed may be sent again, to any instance. */
@RestController
class ShopController {

    private final ConcurrentMap<String, Long> prices;
    private final Election election;
    private final Stock stock;
    private final BackOffice office;

    ShopController(
            final SharedMap<String, Long> prices, final Election election, final Stock stock, final BackOffice office) {
        this.prices = prices.asMap();
        this.election = election;
        this.stock = stock;
        this.office = office;
    }

    @GetMapping("/prices/{item}")
    ResponseEntity<Long> price(@PathVariable("item") final String item) {
        return ResponseEntity.of(Optional.ofNullable(prices.get(item)));
    }

    @PutMapping("/prices/{item}")
    void setPrice(@PathVariable("item") final String item, @RequestParam("cents") final long cents) {
        prices.put(item, cents);
    }

    @PutMapping("/orders/{id}")
    ResponseEntity<Void> order(@PathVariable("id") final String id, @RequestParam("item") final String item)
            throws InterruptedException {
        final Long cents = prices.get(item);
        if (cents == null) {
            return ResponseEntity.notFound().build();
        }
        stock.sell(new Order(id, item, cents));
        return ResponseEntity.ok().build();
    }

    @GetMapping("/latest-order")
    ResponseEntity<Order> latestOrder() {
        return ResponseEntity.of(office.latestOrder());
    }

    @GetMapping("/leader")
    boolean isLeader() {
        return election.isLeader();
    }

    @ExceptionHandler
    ResponseEntity<String> onNotDone(final NotDoneException failure) {
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE).body(failure.getMessage());
    }
}
