CREATE TABLE "last_known_states" (
    "cluster" TEXT NOT NULL,
    "target" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "started_at" INTEGER NULL,
    CONSTRAINT "PK_last_known_states" PRIMARY KEY ("cluster", "target")
);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261229103145_LastKnownStates', '10.0.15');

