ALTER TABLE "deleted_guests" ADD "lost_disks" TEXT NULL;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270103043147_RecordLostDisks', '10.0.15');

