/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import io.totemic.spring.JobListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** A feature that a later release of the shop adds. It is on if {@code shop.returns} names its queue. */
@Component
@ConditionalOnProperty("shop.returns")
class Returns {

    private static final Logger LOG = LoggerFactory.getLogger(Returns.class);

    @JobListener("${shop.returns}")
    void accept(final Order order) {
        LOG.info("Order {} has come back", order.id());
    }
}
