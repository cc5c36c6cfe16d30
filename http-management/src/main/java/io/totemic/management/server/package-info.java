/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The HTTP server above the sockets: it admits connections, counts their memory, reads the usual calls of clients, and
 * passes all other requests to Pekko. It knows no route. Internal.
 */
package io.totemic.management.server;
