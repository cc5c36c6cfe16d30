/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Map;

/**
 * Body of {@code GET /ready} and {@code GET /alive}.
 *
 * @param status {@code ready}, {@code not ready}, {@code alive} or {@code not alive}
 * @param state state of the membership protocol
 * @param notServing for the group of each replica on the node that does not serve, the reason; omitted if there is none
 * @param failedCheck what a check of the application reports; omitted if all have passed
 * @param hostProblem what the node lacks on its host, such as its port; omitted if it lacks nothing
 * @param ringProblem why a ring in state OPERATIONAL does not serve, or a rollout must wait; omitted otherwise
 */
@JsonPropertyOrder({"status", "state", "notServing", "failedCheck", "hostProblem", "ringProblem"})
public record HealthView(
        String status,
        String state,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> notServing,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String failedCheck,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String hostProblem,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String ringProblem) {}
