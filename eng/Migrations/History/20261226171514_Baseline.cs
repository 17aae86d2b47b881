using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Jarvis.Migrations.History;

/// <summary>
/// Creates the tables in Baseline.sql. The server runs only the steps of that file that a database lacks, which adopts
/// the databases of releases before EF Core.
/// </summary>
public partial class Baseline : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        using var reader = new StreamReader(typeof(AppDbContext).Assembly.GetManifestResourceStream("Baseline.sql")!);
        migrationBuilder.Sql(reader.ReadToEnd());
    }
}
