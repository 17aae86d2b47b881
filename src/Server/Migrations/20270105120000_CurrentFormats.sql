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

UPDATE notification_threads SET notice = replace(notice, '"over":', '"isResolved":');

UPDATE notification_threads SET notice = replace(notice, '"mending":', '"isBeingFixed":');

UPDATE notification_threads SET notice = replace(notice, '"known":', '"needsNoReminder":');

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105120000_CurrentFormats', '10.0.15');

