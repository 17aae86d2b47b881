CREATE TABLE "standing_requests" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_standing_requests" PRIMARY KEY AUTOINCREMENT,
    "user_name" TEXT NOT NULL,
    "account_id" BLOB NULL,
    "conversation_id" TEXT NULL,
    "description" TEXT NOT NULL,
    "cluster" TEXT NOT NULL,
    "target" TEXT NULL,
    "condition" TEXT NULL,
    "percent" INTEGER NULL,
    "schedule" TEXT NULL,
    "question" TEXT NULL,
    "tainted" INTEGER NOT NULL,
    "time_zone" TEXT NOT NULL,
    "created_at" INTEGER NOT NULL,
    "expires_at" INTEGER NOT NULL,
    "next_run_at" INTEGER NULL,
    "observations_json" TEXT NULL,
    "pending_report" TEXT NULL
);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270103165550_StandingRequests', '10.0.15');

