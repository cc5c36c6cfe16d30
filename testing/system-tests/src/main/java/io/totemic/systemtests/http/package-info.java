/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** What HTTP costs the ring. {@link io.totemic.systemtests.http.HttpLoadScenario} is the entry. */
package io.totemic.systemtests.http;
