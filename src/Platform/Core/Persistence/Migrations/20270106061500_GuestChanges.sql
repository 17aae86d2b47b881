CREATE TABLE "guest_changes" (
    "id" BLOB NOT NULL CONSTRAINT "PK_guest_changes" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "audit_id" TEXT NOT NULL,
    "started_at" INTEGER NOT NULL,
    "document" TEXT NOT NULL,
    "blocks" TEXT NOT NULL,
    "output" TEXT NOT NULL,
    "undo" TEXT NULL,
    "passwords" TEXT NULL
);

CREATE INDEX "IX_guest_changes_cluster_vmid" ON "guest_changes" ("cluster", "vmid");

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270106061500_GuestChanges', '10.0.15');

