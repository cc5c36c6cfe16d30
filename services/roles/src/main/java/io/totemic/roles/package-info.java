/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Workloads with active and standby nodes, balanced over the cluster. Begin with {@link io.totemic.roles.Roles}. */
package io.totemic.roles;
