ALTER TABLE "wall_tokens" ADD "owner" TEXT NULL;

ALTER TABLE "sign_in_policy" ADD "is_chosen" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "accounts" ADD "warned_at" INTEGER NULL;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105044500_AccessOwners', '10.0.15');

