/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The HTTP server above the sockets: it admits connections, counts their memory, and passes each request
 * that Netty has read to the handler of calls or to Pekko's routes. It knows no route. Internal.
 */
package io.totemic.management.server;
