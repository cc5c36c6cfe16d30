/** The starter for Spring Boot 3 and 4. Its API is the properties and the beans in docs/develop/spring.md. */
package io.totemic.spring;
