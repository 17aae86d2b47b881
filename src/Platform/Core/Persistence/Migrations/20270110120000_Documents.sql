-- Settings and run records become documents. See DocumentKind.
CREATE TABLE documents (
    position INTEGER PRIMARY KEY, -- The order of creation.
    kind TEXT NOT NULL,
    id TEXT NOT NULL,
    cluster TEXT,
    vmid INTEGER,
    owner TEXT,
    version INTEGER NOT NULL DEFAULT 1,
    json TEXT NOT NULL,
    UNIQUE (kind, id)
);

CREATE TABLE document_history (
    kind TEXT NOT NULL,
    id TEXT NOT NULL,
    version INTEGER NOT NULL,
    json TEXT NOT NULL,
    PRIMARY KEY (kind, id, version),
    FOREIGN KEY (kind, id) REFERENCES documents (kind, id) ON DELETE CASCADE
);

-- The last numeric ID of a kind, and under the empty name the last version of any document.
CREATE TABLE document_counters (name TEXT NOT NULL PRIMARY KEY, value INTEGER NOT NULL) WITHOUT ROWID;
INSERT INTO document_counters VALUES ('', 1);

INSERT INTO documents (kind, id, json) SELECT 'monitor-settings', '', settings FROM monitor_settings;
DROP TABLE monitor_settings;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'power-settings', cluster, cluster, document FROM power_settings ORDER BY rowid;
DROP TABLE power_settings;

-- The secrets of all connections. SecretConversion provides the functions that move them here.
CREATE TABLE secrets (
    kind TEXT NOT NULL,
    id TEXT NOT NULL,
    name TEXT NOT NULL,
    version INTEGER NOT NULL DEFAULT 1,
    value TEXT NOT NULL,
    PRIMARY KEY (kind, id, name),
    FOREIGN KEY (kind, id) REFERENCES documents (kind, id) ON DELETE CASCADE
);

-- Files to delete after the commit, relative to the data folder.
CREATE TABLE converted_files (name TEXT NOT NULL);

-- Web search and the speech servers were encrypted files, each with its settings and its key.
WITH files (kind, id, name) AS (
    VALUES ('web-search', '', 'connections/web-search.secret'),
        ('speech-server', 'speech-to-text', 'connections/speech-to-text.secret'),
        ('speech-server', 'text-to-speech', 'connections/text-to-speech.secret')
),
contents AS (SELECT kind, id, read_secret_file(name) AS content FROM files)
INSERT INTO documents (kind, id, json)
SELECT kind, id, iif(id = '', json_remove(content, '$.key'), json_set(json_remove(content, '$.key'), '$.name', id))
FROM contents WHERE json_valid(content);

WITH keys AS (
    SELECT kind, id, read_secret_file('connections/' || iif(id = '', kind, id) || '.secret') ->> 'key' AS secret
    FROM documents WHERE kind IN ('web-search', 'speech-server')
)
INSERT INTO secrets (kind, id, name, value)
SELECT kind, id, 'key', encrypt_secret(kind, id, 'key', secret) FROM keys WHERE secret <> '';

INSERT INTO converted_files
VALUES ('connections/web-search.secret'), ('connections/speech-to-text.secret'), ('connections/text-to-speech.secret');

-- Home Assistant. Settings without an address belonged to the demo.
INSERT INTO documents (kind, id, json)
SELECT 'home-assistant', '', json_object('address', address) FROM home_settings WHERE address IS NOT NULL;

INSERT INTO secrets (kind, id, name, value)
SELECT kind, id, 'token',
    encrypt_secret(kind, id, 'token', trim(read_secret_file('home/home-assistant.token'), char(9, 10, 13, 32)))
FROM documents WHERE kind = 'home-assistant';

INSERT INTO documents (kind, id, json)
SELECT 'home-settings', '', settings FROM home_settings WHERE address IS NOT NULL AND settings <> 'null';

INSERT INTO documents (kind, id, json)
SELECT 'home-settings', '', json_object('presence', iif(json_valid(presence), json(presence), presence))
FROM home_settings WHERE address IS NULL AND presence IS NOT NULL;

INSERT INTO documents (kind, id, json)
SELECT 'demo-home-settings', '', json_object('settings', iif(json_valid(settings), json(settings), settings))
FROM home_settings WHERE address IS NULL AND settings <> 'null';

INSERT INTO converted_files VALUES ('home/home-assistant.token');
DROP TABLE home_settings;

-- Frigate. Its passwords are optional, so only the quarantine shows that one was lost.
INSERT INTO documents (kind, id, json)
SELECT iif(part = 'place', 'frigate', 'camera-rules'), '', settings FROM camera_settings WHERE part IN ('place', 'rules');

WITH files (name, file, address, user) AS (
    VALUES ('password', 'cameras/frigate.secret', '$.address', '$.user'),
        ('broker-password', 'cameras/broker.secret', '$.broker.address', '$.broker.user')
),
frigate AS (SELECT kind, id, iif(json_valid(json), json, '{}') AS settings FROM documents WHERE kind = 'frigate')
INSERT INTO secrets (kind, id, name, value)
SELECT kind, id, name, encrypt_secret(kind, id, name, rtrim(read_secret_file(file), char(10, 13)))
FROM frigate, files
WHERE settings ->> address IS NOT NULL
    AND (read_secret_file(file) IS NOT NULL OR (settings ->> user IS NOT NULL AND had_secret_file(file)));

INSERT INTO converted_files VALUES ('cameras/frigate.secret'), ('cameras/broker.secret');
DROP TABLE camera_settings;

-- Backup servers.
INSERT INTO documents (kind, id, json)
SELECT 'backup-server', key, json_object(
    'key', key, 'name', name, 'address', address, 'fingerprint', fingerprint,
    'mayBeOffline', json(iif(may_be_offline, 'true', 'false')))
FROM pbs_servers ORDER BY rowid;

INSERT INTO secrets (kind, id, name, value)
SELECT 'backup-server', key, 'token', encrypt_secret('backup-server', key, 'token', decrypt_secret('pbs/' || key, token))
FROM pbs_servers;
DROP TABLE pbs_servers;

-- UPSes. What the polls have shown is a document of its own, so that it does not change the version of the settings.
INSERT INTO documents (kind, id, json)
SELECT 'ups', key, iif(json_valid(settings), json_remove(settings, '$.memory'), settings)
FROM ups_connections ORDER BY rowid;

INSERT INTO documents (kind, id, json)
SELECT 'ups-memory', key, json_object('key', key, 'memory', settings -> 'memory')
FROM ups_connections WHERE iif(json_valid(settings), json_type(settings, '$.memory'), NULL) = 'object';
DROP TABLE ups_connections;

-- The two-way chat.
INSERT INTO documents (kind, id, json)
SELECT 'messenger', '', json_object(
    'enabled', json(iif(enabled, 'true', 'false')), 'channelId', channel_id,
    'allowRedApprovals', json(iif(allow_red_approvals, 'true', 'false')), 'botKey', bot_key, 'botName', bot_name)
FROM messenger_settings WHERE id = 1;
DROP TABLE messenger_settings;

-- Single sign-on.
INSERT INTO documents (kind, id, json) SELECT 'oidc-provider', '', settings FROM oidc_provider LIMIT 1;

INSERT INTO secrets (kind, id, name, value)
SELECT 'oidc-provider', '', 'client-secret',
    encrypt_secret('oidc-provider', '', 'client-secret', decrypt_secret('oidc/client-secret', protected_secret))
FROM (SELECT protected_secret FROM oidc_provider LIMIT 1) WHERE protected_secret IS NOT NULL;
DROP TABLE oidc_provider;

-- The rule stays on until the event log shows that an administrator turned it off. See AccessUpgrade.
INSERT INTO documents (kind, id, json)
SELECT 'sign-in-policy', '', json_object(
    'requireRecentSignIn', json(iif(require_recent_sign_in OR NOT is_chosen, 'true', 'false')),
    'wasOff', json(iif(require_recent_sign_in OR is_chosen, 'false', 'true')))
FROM sign_in_policy WHERE id = 1;
DROP TABLE sign_in_policy;

INSERT INTO documents (kind, id, json)
SELECT 'second-factor-policy', '', json_object(
    'requiredForViewers', json(iif(required_for_viewers, 'true', 'false')),
    'requiredForOperators', json(iif(required_for_operators, 'true', 'false')),
    'requiredForAdmins', json(iif(required_for_admins, 'true', 'false')),
    'operatorPasskeyApproval', json(iif(operator_passkey_approval, 'true', 'false')))
FROM second_factor_policy WHERE id = 1;
DROP TABLE second_factor_policy;

INSERT INTO documents (kind, id, json)
SELECT 'setup', '', json_object(
    'finishedAt', strftime('%Y-%m-%dT%H:%M:%fZ', finished_at / 1000.0, 'unixepoch'), 'finishedBy', "by")
FROM setup;
DROP TABLE setup;

-- Added clusters. Their API tokens were files.
INSERT INTO documents (kind, id, cluster, json)
SELECT 'cluster', key, key, json_object(
    'key', key,
    'name', name,
    'scenario', scenario,
    'address', address,
    'fingerprint', fingerprint,
    'learnedEndpoints', (
        SELECT json_group_array(value)
        FROM json_each('[' || replace(json_quote(replace(learned_endpoints, char(10), ' ')), ' ', '","') || ']')
        WHERE value <> ''),
    'learnedFingerprints', (
        SELECT json_group_array(value)
        FROM json_each('[' || replace(json_quote(replace(learned_fingerprints, char(10), ' ')), ' ', '","') || ']')
        WHERE value <> ''),
    'learnedCaPem', learned_ca,
    'learnedPublicNames', learned_public_names)
FROM clusters ORDER BY added_at, key;

INSERT INTO secrets (kind, id, name, value)
SELECT 'cluster', key, 'token', encrypt_secret('cluster', key, 'token', read_secret_file('clusters/' || key || '.token'))
FROM clusters WHERE scenario IS NULL;

INSERT INTO converted_files SELECT 'clusters/' || key || '.token' FROM clusters WHERE scenario IS NULL;
DROP TABLE clusters;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'paused-cluster', key, key, json_object('key', key) FROM paused_clusters;
DROP TABLE paused_clusters;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'setting-family', cluster || '/' || family, cluster,
    json_object('cluster', cluster, 'family', family, 'isEnabled', json(iif(is_enabled, 'true', 'false')))
FROM setting_families ORDER BY rowid;
DROP TABLE setting_families;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'ssh-host-key', cluster || '/' || node, cluster, json_object(
    'cluster', cluster,
    'node', node,
    'key', json_object('kind', kind, 'fingerprint', fingerprint),
    'by', "by",
    'at', strftime('%Y-%m-%dT%H:%M:%fZ', at / 1000.0, 'unixepoch'))
FROM ssh_host_keys;
DROP TABLE ssh_host_keys;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'app-discovery', cluster, cluster, CASE
    WHEN json_valid(settings) THEN json_object(
        'cluster', cluster,
        'settings', json_remove(settings, '$.logsWereOpen', '$.isLogAccessChosen'),
        'logsWereOpen', json(iif(settings ->> 'logsWereOpen', 'true', 'false')))
    ELSE json_object('cluster', cluster, 'settings', settings) END
FROM app_discovery ORDER BY rowid;
DROP TABLE app_discovery;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'deleted-guest', id, cluster, json_object(
    'id', id,
    'cluster', cluster,
    'vmid', vmid,
    'name', name,
    'type', type,
    'node', node,
    'pool', pool,
    'tags', iif(tags = '', json('[]'), json('[' || replace(json_quote(tags), ';', '","') || ']')),
    'identity', identity,
    'deletedAt', strftime('%Y-%m-%dT%H:%M:%fZ', deleted_at / 1000.0, 'unixepoch'),
    'deletedBy', deleted_by,
    'isPending', json(iif(is_pending, 'true', 'false')),
    'volume', volume,
    'backupBytes', backup_bytes,
    'lostDisks', json(CASE
        WHEN lost_disks = '' THEN '[]'
        WHEN lost_disks IS NOT NULL THEN '[' || replace(json_quote(lost_disks), ';', '","') || ']' END),
    'restoredVmid', restored_vmid,
    'restoredAt', strftime('%Y-%m-%dT%H:%M:%fZ', restored_at / 1000.0, 'unixepoch'))
FROM deleted_guests ORDER BY rowid;
DROP TABLE deleted_guests;

-- The records of long runs. The first three groups of a stored GUID are little-endian.
WITH runs AS (
    SELECT 'power-sequence' AS kind, rowid AS position, id, cluster, document FROM power_sequences
    UNION ALL SELECT 'guest-update', rowid, id, cluster, document FROM guest_updates
    UNION ALL SELECT 'rolling-update', rowid, id, cluster, document FROM rolling_updates
)
INSERT INTO documents (kind, id, cluster, json)
SELECT kind,
    lower(hex(substr(id, 4, 1)) || hex(substr(id, 3, 1)) || hex(substr(id, 2, 1)) || hex(substr(id, 1, 1))
        || '-' || hex(substr(id, 6, 1)) || hex(substr(id, 5, 1)) || '-' || hex(substr(id, 8, 1)) || hex(substr(id, 7, 1))
        || '-' || hex(substr(id, 9, 2)) || '-' || hex(substr(id, 11))),
    cluster, document
FROM runs ORDER BY kind, position;
DROP TABLE power_sequences;
DROP TABLE guest_updates;
DROP TABLE rolling_updates;

-- Autonomy rules, maintenance windows and custom runbooks.
INSERT INTO documents (kind, id, cluster, json)
SELECT 'autonomy-rules', cluster, cluster,
    json_object('cluster', cluster, 'rules', iif(json_valid(rules), json(rules), rules))
FROM autonomy ORDER BY cluster;
DROP TABLE autonomy;

INSERT INTO documents (kind, id, cluster, json)
SELECT 'maintenance-window', id, iif(json_valid(body), body ->> 'cluster', NULL), body FROM maintenance_windows ORDER BY id;
DROP TABLE maintenance_windows;

INSERT INTO documents (kind, id, json)
SELECT 'custom-runbook', name, json_object(
    'name', name, 'yaml', yaml, 'updatedBy', updated_by,
    'updatedAt', strftime('%Y-%m-%dT%H:%M:%fZ', updated_at / 1000.0, 'unixepoch'))
FROM custom_runbooks ORDER BY name;
DROP TABLE custom_runbooks;

-- Service checks. Their history gets a foreign key, so that it is deleted with them.
INSERT INTO documents (kind, id, cluster, vmid, json)
SELECT 'service-check', id, cluster, vmid, json_object(
    'id', id, 'cluster', cluster, 'vmid', vmid, 'settings', iif(json_valid(settings), json(settings), settings))
FROM service_checks ORDER BY rowid;

ALTER TABLE service_check_hours RENAME TO old_service_check_hours;
CREATE TABLE service_check_hours (
    check_id TEXT NOT NULL,
    hour INTEGER NOT NULL,
    passed INTEGER NOT NULL,
    failed INTEGER NOT NULL,
    unknown INTEGER NOT NULL,
    total_ms REAL NOT NULL,
    kind TEXT NOT NULL DEFAULT 'service-check',
    PRIMARY KEY (check_id, hour),
    FOREIGN KEY (kind, check_id) REFERENCES documents (kind, id) ON DELETE CASCADE
) WITHOUT ROWID;
INSERT INTO service_check_hours (check_id, hour, passed, failed, unknown, total_ms)
SELECT check_id, hour, passed, failed, unknown, total_ms FROM old_service_check_hours
WHERE check_id IN (SELECT id FROM service_checks);
DROP TABLE old_service_check_hours;

ALTER TABLE service_check_changes RENAME TO old_service_check_changes;
CREATE TABLE service_check_changes (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    check_id TEXT NOT NULL,
    at INTEGER NOT NULL,
    status TEXT NOT NULL,
    message TEXT NOT NULL,
    kind TEXT NOT NULL DEFAULT 'service-check',
    FOREIGN KEY (kind, check_id) REFERENCES documents (kind, id) ON DELETE CASCADE
);
INSERT INTO service_check_changes (id, check_id, at, status, message)
SELECT id, check_id, at, status, message FROM old_service_check_changes WHERE check_id IN (SELECT id FROM service_checks);
DROP TABLE old_service_check_changes;
CREATE INDEX service_check_changes_check ON service_check_changes (check_id);
DROP TABLE service_checks;

-- Notification settings and channels. The secrets of a channel were one JSON file, and the row listed their names.
INSERT INTO documents (kind, id, json) SELECT 'notification-settings', '', settings FROM notification_settings;
DROP TABLE notification_settings;

INSERT INTO documents (kind, id, json)
SELECT 'notification-channel', CAST(id AS TEXT), json_object(
    'id', id, 'kind', kind, 'name', name, 'values', iif(json_valid(settings), json(settings), settings))
FROM notification_channels ORDER BY id;

INSERT INTO documents (kind, id, json)
SELECT 'notification-channel-status', CAST(id AS TEXT), json_object('id', id, 'lastAttempt', json_object(
    'at', strftime('%Y-%m-%dT%H:%M:%fZ', last_at / 1000.0, 'unixepoch'),
    'accepted', json(iif(last_taken, 'true', 'false')), 'response', last_said))
FROM notification_channels WHERE last_at IS NOT NULL ORDER BY id;

WITH fields AS (
    SELECT CAST(channel.id AS TEXT) AS id, field.value AS name, 'notifications/' || channel.id || '.secret' AS file
    FROM notification_channels AS channel, json_each('[' || replace(json_quote(channel.secrets), ' ', '","') || ']') AS field
    WHERE field.value <> ''
)
INSERT OR IGNORE INTO secrets (kind, id, name, value)
SELECT 'notification-channel', id, name, encrypt_secret('notification-channel', id, name,
    iif(json_valid(read_secret_file(file)), read_secret_file(file) ->> name, NULL))
FROM fields;

INSERT INTO converted_files SELECT 'notifications/' || id || '.secret' FROM notification_channels;
INSERT INTO document_counters SELECT 'notification-channel', seq FROM sqlite_sequence WHERE name = 'notification_channels';
DROP TABLE notification_channels;

-- Models and spending caps. With neither hide_names nor show_names, the address decides.
INSERT INTO documents (kind, id, json)
SELECT 'model', lower(name), json_object(
    'name', name, 'kind', kind, 'provider', provider, 'address', address, 'workspaceId', workspace_id, 'model', model,
    'contextTokens', context_tokens, 'maxOutputTokens', output_tokens,
    'callsTools', json(iif(calls_tools, 'true', 'false')),
    'inputPerMillion', iif(json_valid(input_price), json(input_price), input_price),
    'outputPerMillion', iif(json_valid(output_price), json(output_price), output_price),
    'cacheReadPerMillion', iif(json_valid(cache_read_price), json(cache_read_price), cache_read_price),
    'hideNames', json(CASE WHEN hide_names THEN 'true' WHEN show_names THEN 'false' END),
    'allowBackground', json(iif(allow_background, 'true', 'false')),
    'thinking', thinking, 'dailyTokens', daily_tokens)
FROM models ORDER BY added_at, name;

INSERT INTO secrets (kind, id, name, value)
SELECT 'model', lower(name), 'key', encrypt_secret('model', lower(name), 'key', read_secret_file('models/' || name || '.key'))
FROM models WHERE has_key;

INSERT INTO converted_files SELECT 'models/' || name || '.key' FROM models;
DROP TABLE models;

INSERT INTO documents (kind, id, json)
SELECT 'spend-caps', '', json_object('daily', daily, 'monthly', monthly) FROM spend_caps;
DROP TABLE spend_caps;

-- An unreadable scope gives no access. An unreadable approval becomes a string, so that the document counts as damaged.
INSERT INTO documents (kind, id, cluster, json)
SELECT 'schedule', id, cluster, json_object(
    'id', id, 'cluster', cluster, 'tool', tool, 'targets', targets,
    'selection', json(iif(json_valid(selection) AND selection LIKE '{%', selection, '{}')),
    'approval', iif(json_valid(approval) AND approval LIKE '{%', json(approval), approval),
    'schedule', schedule, 'timeZone', time_zone, 'owner', owner,
    'ownerDeleted', json(iif(owner_deleted, 'true', 'false')),
    'scope', json(CASE WHEN scope IS NULL THEN 'null' WHEN json_valid(scope) AND scope LIKE '{%' THEN scope ELSE '{}' END),
    'createdAt', strftime('%Y-%m-%dT%H:%M:%fZ', created_at / 1000.0, 'unixepoch'),
    'nextRunAt', strftime('%Y-%m-%dT%H:%M:%fZ', next_run_at / 1000.0, 'unixepoch'),
    'paused', json(iif(paused, 'true', 'false')), 'pausedReason', paused_reason)
FROM schedules ORDER BY rowid;
DROP TABLE schedules;

INSERT INTO documents (kind, id, cluster, vmid, owner, json)
SELECT 'standing-request', CAST(id AS TEXT), cluster,
    iif(target GLOB 'guest/[0-9]*', CAST(substr(target, 7) AS INTEGER), NULL), user_name, json_object(
    'id', id, 'userName', user_name,
    'accountId', iif(account_id IS NULL, NULL, lower(
        substr(guid, 7, 2) || substr(guid, 5, 2) || substr(guid, 3, 2) || substr(guid, 1, 2) || '-'
        || substr(guid, 11, 2) || substr(guid, 9, 2) || '-' || substr(guid, 15, 2) || substr(guid, 13, 2) || '-'
        || substr(guid, 17, 4) || '-' || substr(guid, 21))),
    'conversationId', conversation_id, 'description', description, 'cluster', cluster, 'target', target,
    'condition', condition, 'percent', percent, 'schedule', schedule, 'question', question,
    'tainted', json(iif(tainted, 'true', 'false')), 'timeZone', time_zone,
    'createdAt', strftime('%Y-%m-%dT%H:%M:%fZ', created_at / 1000.0, 'unixepoch'),
    'expiresAt', strftime('%Y-%m-%dT%H:%M:%fZ', expires_at / 1000.0, 'unixepoch'),
    'nextRunAt', strftime('%Y-%m-%dT%H:%M:%fZ', next_run_at / 1000.0, 'unixepoch'),
    'observationsJson', observations_json, 'pendingReport', pending_report)
FROM (SELECT *, hex(account_id) AS guid FROM standing_requests) ORDER BY id;
INSERT INTO document_counters SELECT 'standing-request', seq FROM sqlite_sequence WHERE name = 'standing_requests';
DROP TABLE standing_requests;

-- Release 0.3.0 stored no readers, and its models could read as an operator (role 1).
INSERT INTO documents (kind, id, cluster, json)
SELECT 'investigation', incident, cluster, json_object(
    'id', incident, 'cluster', cluster,
    'result', iif(json_valid(data), json_remove(data, '$.readers'), data),
    'readers', json(iif(json_valid(data),
        coalesce(data ->> 'readers', json_object('minRole', data ->> 'provider' IS NOT NULL)), 'null')))
FROM investigations ORDER BY started_at;
DROP TABLE investigations;
