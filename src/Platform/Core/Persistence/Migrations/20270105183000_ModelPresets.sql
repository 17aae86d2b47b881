ALTER TABLE "models" ADD "cache_read_price" TEXT NULL;

ALTER TABLE "models" ADD "provider" TEXT NULL;

ALTER TABLE "models" ADD "workspace_id" TEXT NULL;

UPDATE models
SET context_tokens = 128000, output_tokens = CASE output_tokens WHEN 2048 THEN 8192 ELSE output_tokens END
WHERE context_tokens = 8192 AND (address LIKE 'https://api.openai.com/%'
    OR address LIKE 'https://generativelanguage.googleapis.com/%' OR address LIKE 'https://api.deepseek.com/%');

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105183000_ModelPresets', '10.0.15');

