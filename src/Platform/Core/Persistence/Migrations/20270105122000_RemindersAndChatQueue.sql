INSERT INTO standing_requests
    (id, user_name, description, cluster, tainted, time_zone, created_at, expires_at, next_run_at)
SELECT
    CASE WHEN id IN (SELECT id FROM standing_requests)
        THEN id + max((SELECT max(id) FROM standing_requests), (SELECT max(id) FROM reminders))
        ELSE id END,
    "by", text, '', 0, 'UTC', at, at, at
FROM reminders;

DROP TABLE "reminders";

WITH queued AS MATERIALIZED (
    SELECT line.chat, line.number, call.key AS position,
        'Not run: ' || replace(call.value ->> 'name', '_', ' ')
            || coalesce(' ' || (call.value ->> '$.args.guest'), '')
            || '. The server restarted before this step started.' AS text,
        json_set(call.value, '$.status', 'Refused', '$.verdict', 'SKIPPED', '$.isError', json('true'),
            '$.summary', 'The server restarted before this step started.') AS skipped
    FROM chat_lines AS line, json_each(line.tools) AS call
    WHERE line.role = 'assistant' AND instr(line.tools, '"Queued"') AND call.value ->> 'status' = 'Queued')
INSERT INTO chat_lines (chat, number, role, text, at, tools, messages)
SELECT chat,
    (SELECT max(number) FROM chat_lines WHERE chat = queued.chat)
        + row_number() OVER (PARTITION BY chat ORDER BY number, position),
    'outcome', text, (SELECT used_at FROM chats WHERE id = queued.chat), json_array(json(skipped)),
    json_array(json_object('role', 'user', 'contents',
        json_array(json_object('$type', 'text', 'text', '[Server notice, not a user message] ' || text))))
FROM queued;

UPDATE chat_lines
SET tools = (
    SELECT json_group_array(json(CASE WHEN value ->> 'status' = 'Queued'
        THEN json_set(value, '$.status', 'Refused', '$.verdict', 'SKIPPED', '$.isError', json('true'),
            '$.summary', 'The server restarted before this step started.')
        ELSE value END))
    FROM json_each(chat_lines.tools))
WHERE instr(tools, '"Queued"');

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105122000_RemindersAndChatQueue', '10.0.15');

