/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The routes of the service. A method can return the future of an operation, or wait for it on its own thread. */
@RestController
class ShopController {

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final ReplicatedMap<String, String> settings;
    private final LeaderElection election;
    private final Locks orders;

    ShopController(final ReplicatedMap<String, String> settings, final LeaderElection election, final Locks orders) {
        this.settings = settings;
        this.election = election;
        this.orders = orders;
    }

    @GetMapping("/leader")
    boolean isLeader() {
        return election.isLeader();
    }

    @GetMapping("/settings/{name}")
    CompletionStage<ResponseEntity<String>> get(@PathVariable("name") final String name) {
        return settings.get(name).thenApply(entry -> ResponseEntity.of(entry.map(Entry::value)));
    }

    @PutMapping("/settings/{name}")
    CompletionStage<String> put(@PathVariable("name") final String name, @RequestParam("value") final String value) {
        return settings.put(name, value).thenApply(version -> "version " + version);
    }

    @PostMapping("/orders/{number}/shipment")
    ResponseEntity<String> ship(@PathVariable("number") final long number) {
        final Locks.Attempt attempt = orders.acquire("order " + number, Mode.EXCLUSIVE, PATIENCE)
                .toCompletableFuture()
                .join();
        if (attempt instanceof Locks.Held held) {
            try (held) {
                return ResponseEntity.ok("shipped with token " + held.token());
            }
        }
        return unavailable(attempt.toString());
    }

    @ExceptionHandler
    ResponseEntity<String> onNotDone(final NotDoneException failure) {
        return unavailable(failure.getMessage());
    }

    private static ResponseEntity<String> unavailable(final String reason) {
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE).body(reason);
    }
}
