using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Jarvis.Migrations.History
{
    /// <inheritdoc />
    public partial class VmidRecords : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "vmid_records",
                columns: table => new
                {
                    cluster = table.Column<string>(type: "TEXT", nullable: false),
                    vmid = table.Column<int>(type: "INTEGER", nullable: false),
                    document = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_vmid_records", x => new { x.cluster, x.vmid });
                });

            // Each deletion in Jarvis has ended a guest's tenure of its VMID.
            migrationBuilder.Sql(
                """
                INSERT INTO vmid_records (cluster, vmid, document)
                SELECT cluster, vmid, json_object('vmid', vmid, 'tenures', json_group_array(json(tenure) ORDER BY deleted_at))
                FROM (
                    SELECT cluster, vmid, deleted_at, json_object(
                        'type', type, 'name', name, 'identity', identity, 'succession', 'Known', 'wasDeleted', json('true'),
                        'since', lag(deleted) OVER (PARTITION BY cluster, vmid ORDER BY deleted_at),
                        'firstSeenAt', deleted, 'goneAt', deleted
                    ) AS tenure
                    FROM (
                        SELECT *, strftime('%Y-%m-%dT%H:%M:%fZ', deleted_at / 1000.0, 'unixepoch') AS deleted
                        FROM deleted_guests
                        WHERE NOT is_pending
                    )
                )
                GROUP BY cluster, vmid;
                """);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "vmid_records");
        }
    }
}
