CREATE TABLE "deleted_guests" (
    "id" TEXT NOT NULL CONSTRAINT "PK_deleted_guests" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "type" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "pool" TEXT NULL,
    "tags" TEXT NOT NULL,
    "identity" TEXT NOT NULL,
    "deleted_at" INTEGER NOT NULL,
    "deleted_by" TEXT NOT NULL,
    "is_pending" INTEGER NOT NULL,
    "volume" TEXT NULL,
    "backup_bytes" INTEGER NULL,
    "restored_vmid" INTEGER NULL,
    "restored_at" INTEGER NULL
);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261230021500_DeletedGuests', '10.0.15');

