ALTER TABLE "clusters" ADD "learned_public_names" TEXT NULL;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105220500_RecordPublicNames', '10.0.15');

