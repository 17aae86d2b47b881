CREATE TABLE "config_versions" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_config_versions" PRIMARY KEY AUTOINCREMENT,
    "cluster" TEXT NOT NULL,
    "kind" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "node" TEXT NULL,
    "settings" TEXT NOT NULL,
    "previous_settings" TEXT NULL,
    "at" INTEGER NOT NULL,
    "not_before" INTEGER NULL,
    "user" TEXT NULL,
    "seen_at" INTEGER NOT NULL
);

CREATE TABLE "custom_runbooks" (
    "name" TEXT NOT NULL CONSTRAINT "PK_custom_runbooks" PRIMARY KEY,
    "yaml" TEXT NOT NULL,
    "updated_by" TEXT NOT NULL,
    "updated_at" INTEGER NOT NULL
);

CREATE TABLE "guest_updates" (
    "id" BLOB NOT NULL CONSTRAINT "PK_guest_updates" PRIMARY KEY,
    "audit_id" TEXT NOT NULL,
    "cluster" TEXT NOT NULL,
    "started_at" INTEGER NOT NULL,
    "document" TEXT NOT NULL
);

CREATE TABLE "host_config_versions" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_host_config_versions" PRIMARY KEY AUTOINCREMENT,
    "cluster" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "created_at" INTEGER NOT NULL,
    "checked_at" INTEGER NOT NULL,
    "created_by" TEXT NULL,
    "file_count" INTEGER NOT NULL,
    "size_bytes" INTEGER NOT NULL,
    "excluded_paths" TEXT NOT NULL,
    "payload" TEXT NOT NULL
);

CREATE TABLE "investigations" (
    "incident" TEXT NOT NULL CONSTRAINT "PK_investigations" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "started_at" INTEGER NOT NULL,
    "data" TEXT NOT NULL
);

CREATE TABLE "managed_snapshots" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_managed_snapshots" PRIMARY KEY AUTOINCREMENT,
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "snap_time" INTEGER NOT NULL,
    "schedule_id" TEXT NULL,
    "created_at" INTEGER NOT NULL
);

CREATE TABLE "pbs_servers" (
    "key" TEXT NOT NULL CONSTRAINT "PK_pbs_servers" PRIMARY KEY,
    "name" TEXT NOT NULL,
    "address" TEXT NOT NULL,
    "fingerprint" TEXT NULL,
    "token" TEXT NOT NULL,
    "may_be_offline" INTEGER NOT NULL
);

CREATE TABLE "restore_drills" (
    "id" TEXT NOT NULL CONSTRAINT "PK_restore_drills" PRIMARY KEY,
    "audit_id" TEXT NOT NULL,
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "type" TEXT NOT NULL,
    "volume" TEXT NOT NULL,
    "backup_at" INTEGER NULL,
    "node" TEXT NOT NULL,
    "storage" TEXT NOT NULL,
    "temporary_vmid" INTEGER NOT NULL,
    "started_at" INTEGER NOT NULL,
    "request_expires_at" INTEGER NULL,
    "disks" TEXT NULL,
    "finished_at" INTEGER NULL,
    "restore_seconds" REAL NULL,
    "boot_seconds" REAL NULL,
    "result" TEXT NOT NULL,
    "message" TEXT NOT NULL,
    "cleanup" TEXT NOT NULL,
    "cleanup_message" TEXT NULL
);

CREATE TABLE "rolling_updates" (
    "id" BLOB NOT NULL CONSTRAINT "PK_rolling_updates" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "started_at" INTEGER NOT NULL,
    "document" TEXT NOT NULL
);

CREATE TABLE "schedule_runs" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_schedule_runs" PRIMARY KEY AUTOINCREMENT,
    "schedule_id" TEXT NOT NULL,
    "cluster" TEXT NOT NULL,
    "tool" TEXT NOT NULL,
    "targets" TEXT NOT NULL,
    "due_at" INTEGER NOT NULL,
    "finished_at" INTEGER NULL,
    "status" TEXT NOT NULL,
    "message" TEXT NULL,
    "audit_id" TEXT NULL
);

CREATE TABLE "schedules" (
    "id" TEXT NOT NULL CONSTRAINT "PK_schedules" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "tool" TEXT NOT NULL,
    "targets" TEXT NOT NULL,
    "approval" TEXT NOT NULL,
    "schedule" TEXT NOT NULL,
    "time_zone" TEXT NOT NULL,
    "owner" TEXT NOT NULL,
    "scope" TEXT NULL,
    "created_at" INTEGER NOT NULL,
    "next_run_at" INTEGER NULL,
    "paused" INTEGER NOT NULL
);

CREATE TABLE "service_check_changes" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_service_check_changes" PRIMARY KEY AUTOINCREMENT,
    "check_id" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    "status" TEXT NOT NULL,
    "message" TEXT NOT NULL
);

CREATE TABLE "service_check_hours" (
    "check_id" TEXT NOT NULL,
    "hour" INTEGER NOT NULL,
    "passed" INTEGER NOT NULL,
    "failed" INTEGER NOT NULL,
    "unknown" INTEGER NOT NULL,
    "total_ms" REAL NOT NULL,
    CONSTRAINT "PK_service_check_hours" PRIMARY KEY ("check_id", "hour")
);

CREATE TABLE "service_checks" (
    "id" TEXT NOT NULL CONSTRAINT "PK_service_checks" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "settings" TEXT NOT NULL
);

CREATE INDEX "IX_config_versions_cluster_at" ON "config_versions" ("cluster", "at");

CREATE INDEX "IX_config_versions_cluster_kind_name" ON "config_versions" ("cluster", "kind", "name");

CREATE INDEX "IX_host_config_versions_cluster_node" ON "host_config_versions" ("cluster", "node");

CREATE INDEX "IX_restore_drills_cluster_vmid" ON "restore_drills" ("cluster", "vmid");

CREATE INDEX "IX_schedule_runs_schedule_id" ON "schedule_runs" ("schedule_id");

CREATE INDEX "IX_service_check_changes_check_id" ON "service_check_changes" ("check_id");

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261227001411_BackupsAndAutomation', '10.0.15');

