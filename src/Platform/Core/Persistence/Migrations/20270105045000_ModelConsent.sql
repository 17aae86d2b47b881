ALTER TABLE "models" ADD "allow_background" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "models" ADD "show_names" INTEGER NOT NULL DEFAULT 0;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105045000_ModelConsent', '10.0.15');

