using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Jarvis.Migrations.History;

/// <summary>Rewrites stored JSON in its current form. The model does not change.</summary>
[DbContext(typeof(AppDbContext))]
[Migration("20270105120000_CurrentFormats")]
public sealed class CurrentFormats : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        RenameField(migrationBuilder, "monitor_entries", "data", "why", "evidence");
        RenameField(migrationBuilder, "monitor_entries", "data", "what", "label");
        RenameField(migrationBuilder, "monitor_entries", "data", "seen", "value");
        RenameField(migrationBuilder, "monitor_entries", "data", "limit", "expected");
        RenameField(migrationBuilder, "monitor_entries", "data", "inWords", "description");
        RenameField(migrationBuilder, "monitor_entries", "data", "guess", "modelCause");
        RenameField(migrationBuilder, "investigations", "data", "inWords", "description");
        foreach (var table in new[] { "notification_deliveries", "notification_threads" })
        {
            RenameField(migrationBuilder, table, "notice", "over", "isResolved");
            RenameField(migrationBuilder, table, "notice", "mending", "isBeingFixed");
            RenameField(migrationBuilder, table, "notice", "known", "needsNoReminder");
            migrationBuilder.Sql(
                $"""UPDATE {table} SET notice = replace(replace(notice, '"/incidents?alert=', '"/problems/'), '"/incidents', '"/problems');"""
            );
        }

        // The cut of a plan's only UPS was stored in the outage itself.
        migrationBuilder.Sql(
            """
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
            """
        );

        // A schedule without a selection has the approved guests, and the names of the first few.
        migrationBuilder.Sql(
            """
            UPDATE schedules
            SET selection = (
                SELECT json_group_object(vmid, COALESCE(
                    (SELECT value FROM json_each(names) WHERE value LIKE '%(' || vmid || ')'), 'guest ' || vmid))
                FROM (
                    SELECT value ->> '$.target.id' AS vmid,
                        '[' || replace(replace(json_quote(targets), ', ', '","'), ' and ', '","') || ']' AS names
                    FROM json_each(approval, '$.guests')))
            WHERE selection IS NULL AND json_valid(approval);
            """
        );

        // An upgrade may have opened app logs to viewers. AccessUpgrade reopens those that an administrator opened.
        migrationBuilder.Sql(
            """
            UPDATE app_discovery
            SET settings = json_set(settings, '$.logsForViewers', json('false'), '$.logsWereOpen', json('true'))
            WHERE CASE WHEN json_valid(settings) THEN
                settings ->> '$.logsForViewers' AND settings ->> '$.isLogAccessChosen' IS NOT 1 END;
            """
        );
    }

    /// <summary>Renames a field at every depth. Quotes within a JSON string are escaped, so only names match.</summary>
    private static void RenameField(MigrationBuilder builder, string table, string column, string from, string to) =>
        builder.Sql($"""UPDATE {table} SET {column} = replace({column}, '"{from}":', '"{to}":');""");
}
