-- The tables of jarvis.db at the Baseline migration. Never edit this file: add a migration instead.
--
-- Releases before EF Core recorded a version for each schema in the table schema_versions. Each "step" line below
-- starts the next version of the named schema. A database runs the steps that it lacks; a new database runs all.

-- step: auth
CREATE TABLE accounts (
    name TEXT PRIMARY KEY, role TEXT NOT NULL, password_hash TEXT NOT NULL,
    created_at INTEGER NOT NULL, password_at INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE sessions (
    id BLOB PRIMARY KEY, user TEXT NOT NULL REFERENCES accounts (name) ON DELETE CASCADE, seed BLOB NOT NULL,
    created_at INTEGER NOT NULL, address TEXT NOT NULL, agent TEXT NOT NULL, generation INTEGER NOT NULL,
    rotated_at INTEGER NOT NULL, expires_at INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX sessions_by_user ON sessions (user);

-- step: auth
-- SQLite cannot drop a NOT NULL constraint, so sessions are copied to a table that also accepts wall displays.
ALTER TABLE accounts ADD COLUMN seen_at INTEGER;
ALTER TABLE accounts ADD COLUMN file_hash TEXT;
CREATE TABLE wall_tokens (
    id BLOB PRIMARY KEY, name TEXT NOT NULL, hash BLOB NOT NULL UNIQUE, created_at INTEGER NOT NULL,
    used_at INTEGER, expires_at INTEGER) WITHOUT ROWID;
ALTER TABLE sessions RENAME TO sessions_of_accounts;
CREATE TABLE sessions (
    id BLOB PRIMARY KEY, user TEXT REFERENCES accounts (name) ON DELETE CASCADE,
    wall BLOB REFERENCES wall_tokens (id) ON DELETE CASCADE, seed BLOB NOT NULL,
    created_at INTEGER NOT NULL, address TEXT NOT NULL, agent TEXT NOT NULL, generation INTEGER NOT NULL,
    rotated_at INTEGER NOT NULL, expires_at INTEGER NOT NULL, CHECK ((user IS NULL) <> (wall IS NULL))) WITHOUT ROWID;
INSERT INTO sessions SELECT id, user, NULL, seed, created_at, address, agent, generation, rotated_at,
    expires_at FROM sessions_of_accounts;
DROP TABLE sessions_of_accounts;
CREATE INDEX sessions_by_user ON sessions (user);
CREATE INDEX sessions_by_wall ON sessions (wall);

-- step: auth
CREATE TABLE password_file (user TEXT NOT NULL, hash TEXT NOT NULL, PRIMARY KEY (user, hash)) WITHOUT ROWID;
INSERT INTO password_file SELECT name, file_hash FROM accounts WHERE file_hash IS NOT NULL;
ALTER TABLE accounts DROP COLUMN file_hash;

-- step: auth
CREATE TABLE api_keys (
    id BLOB PRIMARY KEY, name TEXT NOT NULL UNIQUE, owner TEXT NOT NULL REFERENCES accounts (name) ON DELETE CASCADE,
    hash BLOB NOT NULL UNIQUE,
    rights TEXT NOT NULL, created_at INTEGER NOT NULL, used_at INTEGER, expires_at INTEGER) WITHOUT ROWID;
CREATE INDEX api_keys_by_owner ON api_keys (owner);

-- step: cluster
CREATE TABLE clusters (
    key TEXT PRIMARY KEY, name TEXT NOT NULL, scenario TEXT, address TEXT, fingerprint TEXT,
    learned_endpoints TEXT NOT NULL, learned_fingerprints TEXT NOT NULL, added_at INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE paused_clusters (key TEXT PRIMARY KEY) WITHOUT ROWID;

-- step: past
CREATE TABLE cluster_snapshots (cluster TEXT NOT NULL, event INTEGER NOT NULL, at INTEGER NOT NULL,
    state BLOB NOT NULL, PRIMARY KEY (cluster, event)) WITHOUT ROWID;
CREATE INDEX cluster_snapshots_at ON cluster_snapshots (cluster, at);

-- step: ssh
CREATE TABLE ssh_host_keys (
  cluster TEXT NOT NULL, node TEXT NOT NULL, kind TEXT NOT NULL, fingerprint TEXT NOT NULL, by TEXT NOT NULL,
    at INTEGER NOT NULL,
  PRIMARY KEY (cluster, node)) WITHOUT ROWID;

-- step: agent
CREATE TABLE chats (id TEXT PRIMARY KEY, person TEXT NOT NULL, title TEXT NOT NULL, started_at INTEGER NOT NULL,
    used_at INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX chats_of ON chats (person, used_at);
CREATE TABLE chat_lines (chat TEXT NOT NULL REFERENCES chats (id) ON DELETE CASCADE, number INTEGER NOT NULL,
    role TEXT NOT NULL, text TEXT NOT NULL, at INTEGER NOT NULL, provider TEXT, tools TEXT, messages TEXT NOT NULL,
    PRIMARY KEY (chat, number)) WITHOUT ROWID;

-- step: agent
ALTER TABLE chat_lines ADD COLUMN details TEXT;
ALTER TABLE chats ADD COLUMN summary TEXT;
ALTER TABLE chats ADD COLUMN summary_line INTEGER NOT NULL DEFAULT 0;
ALTER TABLE chats ADD COLUMN tainted INTEGER NOT NULL DEFAULT 0;

-- step: agent
ALTER TABLE chats ADD COLUMN noted INTEGER NOT NULL DEFAULT 0;

-- step: memory
CREATE TABLE memories (
    id INTEGER PRIMARY KEY AUTOINCREMENT, person TEXT NOT NULL, tier INTEGER NOT NULL, text TEXT NOT NULL,
    source TEXT NOT NULL, confidence REAL NOT NULL, tainted INTEGER NOT NULL,
    proposed INTEGER NOT NULL, about TEXT, at INTEGER NOT NULL, expires_at INTEGER, forgotten_at INTEGER, vector BLOB);
CREATE INDEX memories_of ON memories (person, tier, id);
CREATE INDEX memories_unmeasured ON memories (id) WHERE vector IS NULL;
CREATE VIRTUAL TABLE memory_words USING fts5 (text, content = 'memories', content_rowid = 'id',
    tokenize = 'porter unicode61 remove_diacritics 2');
CREATE TRIGGER memories_added AFTER INSERT ON memories
    BEGIN INSERT INTO memory_words (rowid, text) VALUES (new.id, new.text); END;
CREATE TRIGGER memories_gone AFTER DELETE ON memories
    BEGIN INSERT INTO memory_words (memory_words, rowid, text) VALUES ('delete', old.id, old.text); END;
CREATE TRIGGER memories_changed AFTER UPDATE OF text ON memories BEGIN
    INSERT INTO memory_words (memory_words, rowid, text) VALUES ('delete', old.id, old.text);
    INSERT INTO memory_words (rowid, text) VALUES (new.id, new.text);
END;

-- step: memory
-- Triggers count every change, including the deletion of an account's rows, so that caches can be invalidated.
CREATE TABLE memory_changes (count INTEGER NOT NULL);
INSERT INTO memory_changes VALUES (0);
CREATE TRIGGER memories_count_added AFTER INSERT ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
CREATE TRIGGER memories_count_changed AFTER UPDATE ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
CREATE TRIGGER memories_count_gone AFTER DELETE ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;

-- step: memory
-- A search looks up each word in every index segment, and writes are rare, so segments are merged as soon as possible.
INSERT INTO memory_words (memory_words, rank) VALUES ('crisismerge', 2);

-- step: monitoring
CREATE TABLE monitor_entries (
    family TEXT NOT NULL, id TEXT NOT NULL, cluster TEXT NOT NULL, open INTEGER NOT NULL, event INTEGER NOT NULL,
    data TEXT NOT NULL,
    PRIMARY KEY (family, id));
CREATE INDEX monitor_open ON monitor_entries (family, id) WHERE open = 1;
CREATE TABLE monitor_followed (family TEXT PRIMARY KEY, event INTEGER NOT NULL) WITHOUT ROWID;

-- step: monitor-settings
CREATE TABLE monitor_settings (one INTEGER PRIMARY KEY CHECK (one = 1), settings TEXT NOT NULL);

-- step: autonomy
CREATE TABLE autonomy (cluster TEXT PRIMARY KEY, rules TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE maintenance_windows (id TEXT PRIMARY KEY, until INTEGER, body TEXT NOT NULL) WITHOUT ROWID;

-- step: notifications
CREATE TABLE notification_channels (
    id INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, name TEXT NOT NULL UNIQUE COLLATE NOCASE,
    settings TEXT NOT NULL, secrets TEXT NOT NULL,
    last_at INTEGER, last_taken INTEGER NOT NULL DEFAULT 0, last_said TEXT NOT NULL DEFAULT '');
CREATE TABLE notification_settings (id INTEGER PRIMARY KEY CHECK (id = 1), settings TEXT NOT NULL);

-- step: notifications
CREATE TABLE notification_cursor (id INTEGER PRIMARY KEY CHECK (id = 1), event INTEGER NOT NULL);
CREATE TABLE notification_threads (thread TEXT PRIMARY KEY, notice TEXT NOT NULL, open INTEGER NOT NULL,
    told_at INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE notification_deliveries (
    id INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL, thread TEXT NOT NULL, way TEXT NOT NULL,
    channel INTEGER NOT NULL, others TEXT NOT NULL, notice TEXT NOT NULL,
    severity INTEGER NOT NULL, loud INTEGER NOT NULL, state TEXT NOT NULL, attempts INTEGER NOT NULL DEFAULT 0,
    again INTEGER NOT NULL DEFAULT 0,
    created_at INTEGER NOT NULL, due_at INTEGER NOT NULL, ended_at INTEGER, said TEXT, handle TEXT);
CREATE INDEX notification_deliveries_due ON notification_deliveries (state, due_at);
CREATE INDEX notification_deliveries_thread ON notification_deliveries (thread, state);

-- step: reminders
CREATE TABLE reminders (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, text TEXT NOT NULL,
    by TEXT NOT NULL);

-- step: home
CREATE TABLE home_settings (id INTEGER PRIMARY KEY CHECK (id = 1), address TEXT, settings TEXT NOT NULL);
CREATE TABLE home_presence (id INTEGER PRIMARY KEY, person TEXT NOT NULL, home INTEGER NOT NULL,
    moved INTEGER NOT NULL, at INTEGER NOT NULL);
CREATE INDEX home_presence_of ON home_presence (person, at);

-- step: home
ALTER TABLE home_settings ADD COLUMN presence TEXT;

-- step: cameras
CREATE TABLE camera_settings (part TEXT PRIMARY KEY, settings TEXT NOT NULL) WITHOUT ROWID;

-- step: cameras
CREATE TABLE camera_pictures (id TEXT PRIMARY KEY, at INTEGER NOT NULL, jpeg BLOB NOT NULL) WITHOUT ROWID;

-- step: setup
CREATE TABLE setup (one INTEGER PRIMARY KEY CHECK (one = 1), finished_at INTEGER NOT NULL, by TEXT NOT NULL);

-- step: spend
CREATE TABLE spend (
    id INTEGER PRIMARY KEY, at INTEGER NOT NULL, day TEXT NOT NULL, session TEXT NOT NULL, provider TEXT NOT NULL,
    model TEXT NOT NULL,
    micros INTEGER NOT NULL CHECK (micros >= 0), input INTEGER NOT NULL DEFAULT 0,
    cache_read INTEGER NOT NULL DEFAULT 0,
    cache_write INTEGER NOT NULL DEFAULT 0, output INTEGER NOT NULL DEFAULT 0, settled INTEGER NOT NULL DEFAULT 0);
CREATE INDEX spend_day ON spend (day, micros);

-- step: spend
CREATE TABLE spend_caps (one INTEGER PRIMARY KEY CHECK (one = 1), daily INTEGER, monthly INTEGER);

-- step: models
CREATE TABLE models (
    name TEXT PRIMARY KEY COLLATE NOCASE, kind TEXT NOT NULL, address TEXT, model TEXT NOT NULL,
    context_tokens INTEGER NOT NULL, output_tokens INTEGER NOT NULL,
    calls_tools INTEGER NOT NULL, input_price TEXT, output_price TEXT, has_key INTEGER NOT NULL,
    hide_names INTEGER NOT NULL, added_at INTEGER NOT NULL) WITHOUT ROWID;

-- step: models
ALTER TABLE models ADD COLUMN thinking TEXT NOT NULL DEFAULT 'Auto';
ALTER TABLE models ADD COLUMN daily_tokens INTEGER;

-- step: pseudonyms
CREATE TABLE pseudonyms (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE COLLATE NOCASE, alias TEXT NOT NULL UNIQUE);
