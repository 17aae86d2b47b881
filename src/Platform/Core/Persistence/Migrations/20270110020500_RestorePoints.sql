ALTER TABLE "managed_snapshots" ADD "expires_at" INTEGER NULL;

ALTER TABLE "managed_snapshots" ADD "outcome" INTEGER NOT NULL DEFAULT 0;

-- The protected backups of guest updates were recorded only in the history.
INSERT INTO managed_snapshots (cluster, vmid, name, snap_time, created_at)
SELECT cluster, document ->> '$.vmid', document ->> '$.backup', 0, started_at
FROM guest_updates
WHERE CASE WHEN json_valid(document) THEN document ->> '$.backup' IS NOT NULL END
ORDER BY started_at;

-- Outcomes: 0 unresolved, 1 verified, 2 unchanged, 3 unverified. upgrade_container verified nothing, and kept no history.
UPDATE managed_snapshots SET outcome = 3 WHERE schedule_id IS NULL;

UPDATE managed_snapshots
SET outcome = CASE
    WHEN history.document ->> '$.gap' LIKE '% be compared' THEN 3
    WHEN history.document ->> '$.gap' IS NOT NULL THEN 0
    WHEN history.state = 'updated' AND history.document ->> '$.restartPending' IS NOT 1 THEN 1
    WHEN history.state IN ('updated', 'notVerified') THEN 3
    WHEN history.state IN ('blocked', 'skipped') THEN 2
    WHEN history.state = 'rolledBack' AND history.document ->> '$.message' NOT LIKE '%Check the guest.%' THEN 2
    ELSE 0 END
FROM (SELECT cluster, document, document ->> '$.state' AS state FROM guest_updates WHERE json_valid(document)) AS history
WHERE schedule_id IS NULL
    AND history.cluster = managed_snapshots.cluster
    AND history.document ->> '$.vmid' = managed_snapshots.vmid
    AND name IN (history.document ->> '$.snapshot', history.document ->> '$.backup');

-- The undo of a change without a script needs no snapshot.
UPDATE managed_snapshots
SET outcome = CASE
    WHEN history.state = 'verified' THEN 1
    WHEN history.state = 'unchanged' THEN 2
    WHEN history.state IN ('notVerified', 'restored') AND history.blocks NOT LIKE '%"title":"Script (%' THEN 2
    WHEN history.state = 'notVerified' THEN 3
    ELSE 0 END
FROM (
    SELECT cluster, vmid, blocks, document ->> '$.state' AS state, document ->> '$.snapshot' AS snapshot
    FROM guest_changes WHERE json_valid(document)) AS history
WHERE schedule_id IS NULL
    AND history.cluster = managed_snapshots.cluster
    AND history.vmid = managed_snapshots.vmid
    AND history.snapshot = name;

-- They were created without an expiry, so their retention starts now.
UPDATE managed_snapshots
SET expires_at = (unixepoch() + 86400 * CASE outcome WHEN 3 THEN 14 ELSE 3 END) * 1000
WHERE outcome <> 0;

-- A later verified change supersedes a failure.
UPDATE managed_snapshots AS failed
SET expires_at = (unixepoch() + 86400 * 30) * 1000
WHERE outcome = 0 AND schedule_id IS NULL AND EXISTS (
    SELECT 1 FROM managed_snapshots AS later
    WHERE later.cluster = failed.cluster AND later.vmid = failed.vmid AND later.outcome = 1
        AND later.created_at > failed.created_at);

-- Each stored call of a schedule: its own approval, the approvals of a job's steps, and the steps in the job's arguments.
CREATE TEMP TABLE scheduled_calls AS
SELECT id, 'schedule' AS part, 0 AS position, approval AS entry, tool, approval ->> '$.arguments' AS arguments
FROM schedules WHERE json_valid(approval);

INSERT INTO scheduled_calls
SELECT calls.id, 'approval', step.key, step.value, step.value ->> '$.tool', step.value ->> '$.arguments'
FROM scheduled_calls AS calls, json_each(calls.entry, '$.steps') AS step
WHERE calls.tool = 'run_job' AND step.type = 'object'
UNION ALL
SELECT calls.id, 'step', step.key, step.value, step.value ->> '$.tool', COALESCE(step.value ->> '$.args', '{}')
FROM scheduled_calls AS calls, json_each(calls.arguments, '$.steps') AS step
WHERE calls.tool = 'run_job' AND step.type = 'object';

DELETE FROM scheduled_calls WHERE tool = 'expire_safety_snapshots' AND part <> 'schedule';

DELETE FROM schedules
WHERE tool = 'expire_safety_snapshots'
    OR (tool = 'run_job' AND json_valid(approval) AND id NOT IN (SELECT id FROM scheduled_calls WHERE part = 'step'));

-- The consent to a rollback moves from the argument scheduled_rollback to the approval.
UPDATE scheduled_calls
SET entry = json_set(entry, '$.binds', json((
    SELECT json_group_array('may roll back ' || listed.value)
    FROM json_each(arguments, '$.scheduled_rollback') AS listed
    WHERE 'never roll back ' || listed.value NOT IN (SELECT value FROM json_each(entry, '$.binds') WHERE value NOT NULL))))
WHERE tool = 'safe_update_guest' AND part <> 'step' AND json_type(arguments, '$.scheduled_rollback') = 'array';

-- upgrade_container never rebooted, so its approver has not agreed to a reboot.
UPDATE scheduled_calls
SET tool = 'safe_update_guest', arguments = json_set(json_remove(arguments, '$.refresh'), '$.reboot', json('false'))
WHERE tool = 'upgrade_container';

UPDATE scheduled_calls
SET arguments = json_remove(arguments,
    '$.apt_only', '$.delete_snapshot', '$.replace_snapshots', '$.scheduled_comparison', '$.scheduled_rollback')
WHERE tool = 'safe_update_guest';

UPDATE scheduled_calls
SET arguments = json_remove(arguments, '$.delete_snapshots')
WHERE tool IN ('migrate_guest', 'evacuate_node', 'return_guests', 'maintain_node', 'rolling_update', 'resume_rolling_update');

UPDATE scheduled_calls
SET entry = json_set(entry, '$.tool', tool, '$.args', json(arguments))
WHERE part = 'step';

UPDATE scheduled_calls
SET entry = json_set(entry, '$.tool', tool, '$.arguments', arguments)
WHERE part = 'approval';

UPDATE scheduled_calls AS job
SET entry = json_set(entry, '$.steps', json((
        SELECT json_group_array(json(step.entry) ORDER BY step.position)
        FROM scheduled_calls AS step WHERE step.id = job.id AND step.part = 'approval'))),
    arguments = json_set(arguments, '$.steps', json((
        SELECT json_group_array(json(step.entry) ORDER BY step.position)
        FROM scheduled_calls AS step WHERE step.id = job.id AND step.part = 'step')))
WHERE part = 'schedule' AND tool = 'run_job';

UPDATE schedules
SET tool = calls.tool, approval = json_set(calls.entry, '$.tool', calls.tool, '$.arguments', calls.arguments)
FROM scheduled_calls AS calls
WHERE calls.id = schedules.id AND calls.part = 'schedule';

DROP TABLE scheduled_calls;

-- A runbook is YAML, in which an argument has its own line or is part of a {…} list.
WITH RECURSIVE
    removed (name) AS (
        VALUES ('delete_snapshots'), ('delete_snapshot'), ('replace_snapshots'), ('apt_only'), ('scheduled_comparison'), ('refresh')),
    texts (position, name, text) AS (
        SELECT row_number() OVER (), name, name || ': ' || value FROM removed, json_each('["true", "false"]')),
    edited (runbook, position, yaml, has_only_guest_refresh) AS (
        SELECT name, 0, replace(yaml, 'upgrade_container', 'safe_update_guest'),
            instr(yaml, 'upgrade_container') AND NOT instr(yaml, 'upgrade_node')
        FROM custom_runbooks
        UNION ALL
        SELECT runbook, texts.position,
            CASE WHEN texts.name <> 'refresh' OR has_only_guest_refresh
                THEN replace(replace(replace(yaml, ', ' || text, ''), text || ', ', ''), text, '')
                ELSE yaml END,
            has_only_guest_refresh
        FROM edited JOIN texts ON texts.position = edited.position + 1)
UPDATE custom_runbooks
SET yaml = (SELECT yaml FROM edited WHERE runbook = custom_runbooks.name ORDER BY position DESC LIMIT 1);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270110020500_RestorePoints', '10.0.15');
