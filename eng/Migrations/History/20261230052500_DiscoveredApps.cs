using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Jarvis.Migrations.History
{
    /// <inheritdoc />
    public partial class DiscoveredApps : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "app_discovery",
                columns: table => new
                {
                    cluster = table.Column<string>(type: "TEXT", nullable: false),
                    settings = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_app_discovery", x => x.cluster);
                });

            migrationBuilder.CreateTable(
                name: "guest_apps",
                columns: table => new
                {
                    cluster = table.Column<string>(type: "TEXT", nullable: false),
                    vmid = table.Column<int>(type: "INTEGER", nullable: false),
                    apps = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_guest_apps", x => new { x.cluster, x.vmid });
                });
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "app_discovery");

            migrationBuilder.DropTable(
                name: "guest_apps");
        }
    }
}
