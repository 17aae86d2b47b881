ALTER TABLE "accounts" ADD "id" BLOB NOT NULL DEFAULT X'00000000000000000000000000000000';

CREATE TABLE "sign_in_policy" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_sign_in_policy" PRIMARY KEY,
    "require_recent_sign_in" INTEGER NOT NULL
);

UPDATE accounts SET id = randomblob(16);

INSERT INTO sign_in_policy SELECT 1, 0 WHERE EXISTS (SELECT 1 FROM accounts);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261229230000_AccountIds', '10.0.15');

