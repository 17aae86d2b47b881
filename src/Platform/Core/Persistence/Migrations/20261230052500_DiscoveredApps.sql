CREATE TABLE "app_discovery" (
    "cluster" TEXT NOT NULL CONSTRAINT "PK_app_discovery" PRIMARY KEY,
    "settings" TEXT NOT NULL
);

CREATE TABLE "guest_apps" (
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "apps" TEXT NOT NULL,
    CONSTRAINT "PK_guest_apps" PRIMARY KEY ("cluster", "vmid")
);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261230052500_DiscoveredApps', '10.0.15');

