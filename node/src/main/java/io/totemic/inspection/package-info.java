/** What operators see of replicated state. Internal. */
package io.totemic.inspection;
