CREATE TABLE "setting_families" (
    "cluster" TEXT NOT NULL,
    "family" TEXT NOT NULL,
    "is_enabled" INTEGER NOT NULL,
    CONSTRAINT "PK_setting_families" PRIMARY KEY ("cluster", "family")
);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270108131500_SettingFamilies', '10.0.15');

