ALTER TABLE "schedules" ADD "owner_deleted" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "schedules" ADD "paused_reason" TEXT NULL;

ALTER TABLE "schedules" ADD "selection" TEXT NULL;

ALTER TABLE "schedule_runs" ADD "wait_until" INTEGER NULL;

ALTER TABLE "schedule_runs" ADD "warning" TEXT NULL;

UPDATE schedules
SET owner_deleted = 1,
    paused_reason = 'The account of its creator, ' || owner || ', was deleted. Create the schedule again.'
WHERE NOT EXISTS (SELECT 1 FROM accounts a WHERE a.name = schedules.owner AND a.created_at <= schedules.created_at);

UPDATE schedules
SET paused_reason = 'The account of its approver, ' || json_extract(approval, '$.approvedBy')
    || ', was deleted. Create the schedule again.'
WHERE paused_reason IS NULL AND NOT EXISTS (
    SELECT 1 FROM accounts a
    WHERE a.name = json_extract(schedules.approval, '$.approvedBy') AND a.created_at <= schedules.created_at);

UPDATE schedules SET paused = 1, next_run_at = NULL WHERE paused_reason IS NOT NULL AND next_run_at IS NOT NULL;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261229231000_ScheduleQueue', '10.0.15');

