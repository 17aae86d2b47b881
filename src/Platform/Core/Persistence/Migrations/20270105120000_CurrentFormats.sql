UPDATE monitor_entries SET data = replace(data, '"why":', '"evidence":');

UPDATE monitor_entries SET data = replace(data, '"what":', '"label":');

UPDATE monitor_entries SET data = replace(data, '"seen":', '"value":');

UPDATE monitor_entries SET data = replace(data, '"limit":', '"expected":');

UPDATE monitor_entries SET data = replace(data, '"inWords":', '"description":');

UPDATE monitor_entries SET data = replace(data, '"guess":', '"modelCause":');

UPDATE investigations SET data = replace(data, '"inWords":', '"description":');

UPDATE notification_deliveries SET notice = replace(notice, '"over":', '"isResolved":');

UPDATE notification_deliveries SET notice = replace(notice, '"mending":', '"isBeingFixed":');

UPDATE notification_deliveries SET notice = replace(notice, '"known":', '"needsNoReminder":');

UPDATE notification_deliveries SET notice = replace(replace(notice, '"/incidents?alert=', '"/problems/'), '"/incidents', '"/problems');

UPDATE notification_threads SET notice = replace(notice, '"over":', '"isResolved":');

UPDATE notification_threads SET notice = replace(notice, '"mending":', '"isBeingFixed":');

UPDATE notification_threads SET notice = replace(notice, '"known":', '"needsNoReminder":');

UPDATE notification_threads SET notice = replace(replace(notice, '"/incidents?alert=', '"/problems/'), '"/incidents', '"/problems');

UPDATE power_settings
SET document = json_set(document, '$.outage.cuts', CASE
    WHEN document ->> '$.outage.onBatterySince' IS NULL THEN json_array()
    ELSE json_array(json_object(
        'ups', document ->> '$.plan.approval.arguments' ->> '$.settings.ups',
        'lastSeenAt', document ->> '$.outage.onBatterySince',
        'since', document ->> '$.outage.onBatterySince',
        'silentDueAt', document ->> '$.outage.onBatterySince',
        'shutdownReason', document ->> '$.outage.shutdownReason')) END)
WHERE CASE WHEN json_valid(document) THEN
    json_type(document, '$.outage') = 'object' AND document ->> '$.outage.cuts' IS NULL END;

UPDATE schedules
SET selection = (
    SELECT json_group_object(vmid, COALESCE(
        (SELECT value FROM json_each(names) WHERE value LIKE '%(' || vmid || ')'), 'guest ' || vmid))
    FROM (
        SELECT value ->> '$.target.id' AS vmid,
            '[' || replace(replace(json_quote(targets), ', ', '","'), ' and ', '","') || ']' AS names
        FROM json_each(approval, '$.guests')))
WHERE selection IS NULL AND json_valid(approval);

UPDATE app_discovery
SET settings = json_set(settings, '$.logsForViewers', json('false'), '$.logsWereOpen', json('true'))
WHERE CASE WHEN json_valid(settings) THEN
    settings ->> '$.logsForViewers' AND settings ->> '$.isLogAccessChosen' IS NOT 1 END;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105120000_CurrentFormats', '10.0.15');

