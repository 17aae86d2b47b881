using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Jarvis.Migrations.History
{
    /// <inheritdoc />
    public partial class ScheduleQueue : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "owner_deleted",
                table: "schedules",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "paused_reason",
                table: "schedules",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "selection",
                table: "schedules",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<long>(
                name: "wait_until",
                table: "schedule_runs",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "warning",
                table: "schedule_runs",
                type: "TEXT",
                nullable: true);

            // An account that is newer than a schedule has only the name of its creator or approver.
            migrationBuilder.Sql(
                """
                UPDATE schedules
                SET owner_deleted = 1,
                    paused_reason = 'The account of its creator, ' || owner || ', was deleted. Create the schedule again.'
                WHERE NOT EXISTS (SELECT 1 FROM accounts a WHERE a.name = schedules.owner AND a.created_at <= schedules.created_at);
                """);

            migrationBuilder.Sql(
                """
                UPDATE schedules
                SET paused_reason = 'The account of its approver, ' || json_extract(approval, '$.approvedBy')
                    || ', was deleted. Create the schedule again.'
                WHERE paused_reason IS NULL AND NOT EXISTS (
                    SELECT 1 FROM accounts a
                    WHERE a.name = json_extract(schedules.approval, '$.approvedBy') AND a.created_at <= schedules.created_at);
                """);

            migrationBuilder.Sql(
                """
                UPDATE schedules SET paused = 1, next_run_at = NULL WHERE paused_reason IS NOT NULL AND next_run_at IS NOT NULL;
                """);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "owner_deleted",
                table: "schedules");

            migrationBuilder.DropColumn(
                name: "paused_reason",
                table: "schedules");

            migrationBuilder.DropColumn(
                name: "selection",
                table: "schedules");

            migrationBuilder.DropColumn(
                name: "wait_until",
                table: "schedule_runs");

            migrationBuilder.DropColumn(
                name: "warning",
                table: "schedule_runs");
        }
    }
}
