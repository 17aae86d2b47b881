ALTER TABLE "clusters" ADD "learned_ca" TEXT NULL;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270103100752_RecordClusterCa', '10.0.15');

