ALTER TABLE "sessions" ADD "sso_ends_at" INTEGER NULL;

ALTER TABLE "accounts" ADD "scope" TEXT NULL;

CREATE TABLE "oauth_clients" (
    "id" BLOB NOT NULL CONSTRAINT "PK_oauth_clients" PRIMARY KEY,
    "name" TEXT NOT NULL,
    "redirect_uris" TEXT NOT NULL,
    "secret_hash" BLOB NULL,
    "require_pkce" INTEGER NOT NULL,
    "created_by" TEXT NULL,
    "address" TEXT NULL,
    "created_at" INTEGER NOT NULL,
    "was_authorized" INTEGER NOT NULL
);

CREATE TABLE "oidc_links" (
    "user_name" TEXT NOT NULL CONSTRAINT "PK_oidc_links" PRIMARY KEY,
    "issuer" TEXT NOT NULL,
    "subject" TEXT NOT NULL,
    "groups" TEXT NOT NULL,
    CONSTRAINT "FK_oidc_links_accounts_user_name" FOREIGN KEY ("user_name") REFERENCES "accounts" ("name") ON DELETE CASCADE
);

CREATE TABLE "oidc_provider" (
    "revision" BLOB NOT NULL CONSTRAINT "PK_oidc_provider" PRIMARY KEY,
    "settings" TEXT NOT NULL,
    "protected_secret" TEXT NULL
);

CREATE TABLE "second_factor_policy" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_second_factor_policy" PRIMARY KEY,
    "required_for_viewers" INTEGER NOT NULL,
    "required_for_operators" INTEGER NOT NULL,
    "required_for_admins" INTEGER NOT NULL,
    "operator_passkey_approval" INTEGER NOT NULL
);

CREATE TABLE "second_factors" (
    "user" TEXT NOT NULL CONSTRAINT "PK_second_factors" PRIMARY KEY,
    "user_handle" TEXT NOT NULL,
    "totp_secret" TEXT NULL,
    "totp_last_step" INTEGER NOT NULL,
    "totp_failures" INTEGER NOT NULL,
    "totp_blocked_until" INTEGER NULL,
    "recovery_code_hashes" TEXT NOT NULL,
    CONSTRAINT "FK_second_factors_accounts_user" FOREIGN KEY ("user") REFERENCES "accounts" ("name") ON DELETE CASCADE
);

CREATE TABLE "oauth_grants" (
    "id" BLOB NOT NULL CONSTRAINT "PK_oauth_grants" PRIMARY KEY,
    "client_id" BLOB NOT NULL,
    "name" TEXT NOT NULL,
    "owner" TEXT NOT NULL,
    "rights" TEXT NOT NULL,
    "created_at" INTEGER NOT NULL,
    "expires_at" INTEGER NULL,
    "valid_until" INTEGER NOT NULL,
    "last_used_at" INTEGER NULL,
    "redirect_uri" TEXT NOT NULL,
    "code_challenge" TEXT NULL,
    "code_hash" BLOB NOT NULL,
    "refresh_family_hash" BLOB NULL,
    "refresh_token_hash" BLOB NULL,
    "access_token_hash" BLOB NULL,
    "access_token_expires_at" INTEGER NULL,
    CONSTRAINT "FK_oauth_grants_accounts_owner" FOREIGN KEY ("owner") REFERENCES "accounts" ("name") ON DELETE CASCADE,
    CONSTRAINT "FK_oauth_grants_oauth_clients_client_id" FOREIGN KEY ("client_id") REFERENCES "oauth_clients" ("id") ON DELETE CASCADE
);

CREATE TABLE "passkeys" (
    "id" BLOB NOT NULL CONSTRAINT "PK_passkeys" PRIMARY KEY,
    "user" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "host" TEXT NOT NULL,
    "credential_id" BLOB NOT NULL,
    "public_key" BLOB NOT NULL,
    "sign_count" INTEGER NOT NULL,
    "transports" TEXT NOT NULL,
    "is_backup_eligible" INTEGER NOT NULL,
    "created_at" INTEGER NOT NULL,
    "last_used_at" INTEGER NULL,
    CONSTRAINT "FK_passkeys_second_factors_user" FOREIGN KEY ("user") REFERENCES "second_factors" ("user") ON DELETE CASCADE
);

CREATE UNIQUE INDEX "oauth_grants_by_access_token" ON "oauth_grants" ("access_token_hash");

CREATE INDEX "oauth_grants_by_client" ON "oauth_grants" ("client_id");

CREATE INDEX "oauth_grants_by_owner" ON "oauth_grants" ("owner");

CREATE UNIQUE INDEX "oidc_links_by_subject" ON "oidc_links" ("issuer", "subject");

CREATE UNIQUE INDEX "passkeys_by_credential" ON "passkeys" ("credential_id");

CREATE INDEX "passkeys_by_user" ON "passkeys" ("user");

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261226205142_Access', '10.0.15');

