/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Lets an application start with {@code totemic.enabled=false} although its readiness group names the indicator. */
@AutoConfiguration
@ConditionalOnProperty(name = "totemic.enabled", havingValue = "false")
class DisabledTotemicAutoConfiguration {

    private static final Map<String, Boolean> DETAILS = Map.of("enabled", false);

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.totemic.enabled", matchIfMissing = true)
    static class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "totemicHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator totemicHealthIndicator() {
            return () -> org.springframework.boot.actuate.health.Health.up()
                    .withDetails(DETAILS)
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.totemic.enabled", matchIfMissing = true)
    @ConditionalOnMissingClass("org.springframework.boot.actuate.health.HealthIndicator")
    static class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = "totemicHealthIndicator")
        HealthIndicator totemicHealthIndicator() {
            return () -> Health.up().withDetails(DETAILS).build();
        }
    }
}
