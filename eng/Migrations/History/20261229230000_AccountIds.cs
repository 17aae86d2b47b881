using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Jarvis.Migrations.History
{
    /// <inheritdoc />
    public partial class AccountIds : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<byte[]>(
                name: "id",
                table: "accounts",
                type: "BLOB",
                nullable: false,
                defaultValue: new byte[16]);

            migrationBuilder.CreateTable(
                name: "sign_in_policy",
                columns: table => new
                {
                    id = table.Column<int>(type: "INTEGER", nullable: false),
                    require_recent_sign_in = table.Column<bool>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_sign_in_policy", x => x.id);
                });

            migrationBuilder.Sql("UPDATE accounts SET id = randomblob(16);");
            migrationBuilder.Sql("INSERT INTO sign_in_policy SELECT 1, 0 WHERE EXISTS (SELECT 1 FROM accounts);");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "sign_in_policy");

            migrationBuilder.DropColumn(
                name: "id",
                table: "accounts");
        }
    }
}
