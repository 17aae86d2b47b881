using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Jarvis.Migrations.History
{
    /// <inheritdoc />
    public partial class MessengerAndPower : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "messenger_links",
                columns: table => new
                {
                    user_name = table.Column<string>(type: "TEXT", nullable: false),
                    chat_id = table.Column<string>(type: "TEXT", nullable: false),
                    chat_name = table.Column<string>(type: "TEXT", nullable: false),
                    linked_at = table.Column<long>(type: "INTEGER", nullable: false),
                    conversation_id = table.Column<string>(type: "TEXT", nullable: true),
                    relayed_line = table.Column<int>(type: "INTEGER", nullable: false),
                    pending_questions = table.Column<int>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_messenger_links", x => x.user_name);
                });

            migrationBuilder.CreateTable(
                name: "messenger_prompts",
                columns: table => new
                {
                    id = table.Column<string>(type: "TEXT", nullable: false),
                    user_name = table.Column<string>(type: "TEXT", nullable: false),
                    chat_id = table.Column<string>(type: "TEXT", nullable: false),
                    kind = table.Column<string>(type: "TEXT", nullable: false),
                    subject_id = table.Column<string>(type: "TEXT", nullable: false),
                    plan_digest = table.Column<string>(type: "TEXT", nullable: true),
                    message_id = table.Column<string>(type: "TEXT", nullable: true),
                    labels = table.Column<string>(type: "TEXT", nullable: false),
                    created_at = table.Column<long>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_messenger_prompts", x => x.id);
                });

            migrationBuilder.CreateTable(
                name: "messenger_settings",
                columns: table => new
                {
                    id = table.Column<int>(type: "INTEGER", nullable: false),
                    enabled = table.Column<bool>(type: "INTEGER", nullable: false),
                    channel_id = table.Column<long>(type: "INTEGER", nullable: true),
                    bot_key = table.Column<string>(type: "TEXT", nullable: false),
                    bot_name = table.Column<string>(type: "TEXT", nullable: false),
                    allow_red_approvals = table.Column<bool>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_messenger_settings", x => x.id);
                });

            migrationBuilder.CreateTable(
                name: "messenger_updates",
                columns: table => new
                {
                    id = table.Column<string>(type: "TEXT", nullable: false),
                    received_at = table.Column<long>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_messenger_updates", x => x.id);
                });

            migrationBuilder.CreateTable(
                name: "power_sequences",
                columns: table => new
                {
                    id = table.Column<byte[]>(type: "BLOB", nullable: false),
                    cluster = table.Column<string>(type: "TEXT", nullable: false),
                    document = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_power_sequences", x => x.id);
                });

            migrationBuilder.CreateTable(
                name: "power_settings",
                columns: table => new
                {
                    cluster = table.Column<string>(type: "TEXT", nullable: false),
                    document = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_power_settings", x => x.cluster);
                });

            migrationBuilder.CreateTable(
                name: "ups_connections",
                columns: table => new
                {
                    key = table.Column<string>(type: "TEXT", nullable: false),
                    settings = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_ups_connections", x => x.key);
                });

            migrationBuilder.CreateIndex(
                name: "messenger_links_by_chat",
                table: "messenger_links",
                column: "chat_id",
                unique: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "messenger_links");

            migrationBuilder.DropTable(
                name: "messenger_prompts");

            migrationBuilder.DropTable(
                name: "messenger_settings");

            migrationBuilder.DropTable(
                name: "messenger_updates");

            migrationBuilder.DropTable(
                name: "power_sequences");

            migrationBuilder.DropTable(
                name: "power_settings");

            migrationBuilder.DropTable(
                name: "ups_connections");
        }
    }
}
