/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** The sockets and the TLS below the HTTP server. Source: {@code docs/decisions/0144-sockets-for-many-clients.md}. */
package io.totemic.management.socket;
