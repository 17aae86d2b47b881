using System.Text.Json;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;
using static Jarvis.Server.Tests.Platform.Core.SqliteStructure;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Covers the stored forms that no data fixture contains.</summary>
public sealed class CurrentFormatsMigrationTests : IDisposable
{
    private readonly SqliteConnection _connection = OpenInMemory();

    public void Dispose() => _connection.Dispose();

    [Fact]
    public void An_outage_without_cuts_gets_the_cut_of_its_only_UPS()
    {
        const string Document = """
            {
              "plan": { "approval": { "arguments": "{\"settings\":{\"ups\":\"rack\"}}" } },
              "outage": { "startedAt": "2026-06-01T12:00:00Z", "onBatterySince": "2026-06-01T12:01:00Z", "shutdownReason": "Low." }
            }
            """;

        var outage = Upgrade(
            $"INSERT INTO power_settings (cluster, document) VALUES ('lab', '{Document}')",
            "SELECT document ->> '$.outage' FROM power_settings"
        );

        var since = new DateTimeOffset(2026, 6, 1, 12, 1, 0, TimeSpan.Zero);
        Assert.Equal(
            new UpsCut("rack", since)
            {
                Since = since,
                SilentDueAt = since,
                ShutdownReason = "Low.",
            },
            Assert.Single(JsonSerializer.Deserialize<PowerOutage>(outage, JsonSerializerOptions.Web)!.Cuts)
        );
    }

    [Fact]
    public void A_schedule_without_a_selection_gets_its_approved_guests()
    {
        const string Approval = """
            {"guests":[{"target":{"id":"100"}},{"target":{"id":"102"}},{"target":{"id":"104"}}]}
            """;

        var selection = Upgrade(
            $"""
            INSERT INTO schedules (id, cluster, tool, targets, approval, schedule, time_zone, owner, created_at, paused)
            VALUES ('a', 'lab', 'start_vm', 'web (100), db (102) and 1 more', '{Approval}', '0 3 * * *', 'UTC', 'ada', 0, 0)
            """,
            "SELECT selection FROM schedules"
        );

        Assert.Equal("""{"100":"web (100)","102":"db (102)","104":"guest 104"}""", selection);
    }

    [Theory]
    [InlineData("""{"logsForViewers":true}""", """{"logsForViewers":false,"logsWereOpen":true}""")]
    [InlineData("""{"logsForViewers":true,"isLogAccessChosen":true}""", null)]
    [InlineData("""{"enabled":true}""", null)]
    [InlineData("damaged", null)]
    public void App_logs_are_closed_unless_they_are_known_to_be_chosen(string before, string? after) =>
        Assert.Equal(
            after ?? before,
            Upgrade(
                $"INSERT INTO app_discovery (cluster, settings) VALUES ('lab', '{before}')",
                "SELECT settings FROM app_discovery"
            )
        );

    [Theory]
    [InlineData("https://api.openai.com/v1", 8_192, "128000 8192")]
    [InlineData("https://api.deepseek.com/", 8_192, "128000 8192")]
    [InlineData("https://api.openai.com/v1", 16_000, "16000 2048")]
    [InlineData("http://localhost:11434/v1", 8_192, "8192 2048")]
    public void A_hosted_model_loses_the_default_sizes_of_a_local_one(string address, int context, string sizes) =>
        Assert.Equal(
            sizes,
            Upgrade(
                $"""
                INSERT INTO models (name, kind, address, model, context_tokens, output_tokens, calls_tools, has_key, hide_names, added_at)
                VALUES ('a', 'OpenAi', '{address}', 'm', {context}, 2048, 1, 1, 0, 0)
                """,
                "SELECT context_tokens || ' ' || output_tokens FROM models"
            )
        );

    private string Upgrade(string insert, string query)
    {
        var time = new FakeTimeProvider();
        var earlier = AppDbMigrator.Migrations.TakeWhile(migration => migration.Id != "20270105120000_CurrentFormats");
        AppDbMigrator.Migrate(_connection, [.. earlier], time);
        _connection.Run(insert);
        // The queries name the tables as they were before the documents.
        var later = AppDbMigrator.Migrations.TakeWhile(migration => migration.Id != "20270110120000_Documents");
        AppDbMigrator.Migrate(_connection, [.. later], time);
        return Assert.Single(Query(_connection, query));
    }
}
