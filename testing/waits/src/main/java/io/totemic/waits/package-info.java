/** How tests wait for a condition in real time. */
package io.totemic.waits;
