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
        }
    }

    /// <summary>Renames a field at every depth. Quotes within a JSON string are escaped, so only names match.</summary>
    private static void RenameField(MigrationBuilder builder, string table, string column, string from, string to) =>
        builder.Sql($"""UPDATE {table} SET {column} = replace({column}, '"{from}":', '"{to}":');""");
}
