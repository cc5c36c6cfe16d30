/**
 * Support for JUnit Jupiter. Start at {@code SimulatedTest}. May import {@code kit}. Needs {@code junit-jupiter-api},
 * which users of this package bring themselves.
 */
package io.totemic.simulation.junit;
