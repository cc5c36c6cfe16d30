-- Instances that start at the same time take turns. The last line ends the turn.
SELECT pg_advisory_lock(1);
CREATE TABLE IF NOT EXISTS stock (item text PRIMARY KEY, pieces bigint NOT NULL, token text COLLATE "C" NOT NULL);
CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, item text NOT NULL, cents bigint NOT NULL);
CREATE TABLE IF NOT EXISTS outbox (order_id text PRIMARY KEY REFERENCES orders);
CREATE TABLE IF NOT EXISTS mails (order_id text PRIMARY KEY REFERENCES orders);
CREATE TABLE IF NOT EXISTS reports (day date PRIMARY KEY, orders bigint NOT NULL);
INSERT INTO stock VALUES ('tea', 1000000, '') ON CONFLICT DO NOTHING;
SELECT pg_advisory_unlock(1);
