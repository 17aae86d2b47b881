CREATE TABLE "messenger_links" (
    "user_name" TEXT NOT NULL CONSTRAINT "PK_messenger_links" PRIMARY KEY,
    "chat_id" TEXT NOT NULL,
    "chat_name" TEXT NOT NULL,
    "linked_at" INTEGER NOT NULL,
    "conversation_id" TEXT NULL,
    "relayed_line" INTEGER NOT NULL,
    "pending_questions" INTEGER NOT NULL
);

CREATE TABLE "messenger_prompts" (
    "id" TEXT NOT NULL CONSTRAINT "PK_messenger_prompts" PRIMARY KEY,
    "user_name" TEXT NOT NULL,
    "chat_id" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "subject_id" TEXT NOT NULL,
    "plan_digest" TEXT NULL,
    "message_id" TEXT NULL,
    "labels" TEXT NOT NULL,
    "created_at" INTEGER NOT NULL
);

CREATE TABLE "messenger_settings" (
    "id" INTEGER NOT NULL CONSTRAINT "PK_messenger_settings" PRIMARY KEY,
    "enabled" INTEGER NOT NULL,
    "channel_id" INTEGER NULL,
    "bot_key" TEXT NOT NULL,
    "bot_name" TEXT NOT NULL,
    "allow_red_approvals" INTEGER NOT NULL
);

CREATE TABLE "messenger_updates" (
    "id" TEXT NOT NULL CONSTRAINT "PK_messenger_updates" PRIMARY KEY,
    "received_at" INTEGER NOT NULL
);

CREATE TABLE "power_sequences" (
    "id" BLOB NOT NULL CONSTRAINT "PK_power_sequences" PRIMARY KEY,
    "cluster" TEXT NOT NULL,
    "document" TEXT NOT NULL
);

CREATE TABLE "power_settings" (
    "cluster" TEXT NOT NULL CONSTRAINT "PK_power_settings" PRIMARY KEY,
    "document" TEXT NOT NULL
);

CREATE TABLE "ups_connections" (
    "key" TEXT NOT NULL CONSTRAINT "PK_ups_connections" PRIMARY KEY,
    "settings" TEXT NOT NULL
);

CREATE UNIQUE INDEX "messenger_links_by_chat" ON "messenger_links" ("chat_id");

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20261230083642_MessengerAndPower', '10.0.15');

