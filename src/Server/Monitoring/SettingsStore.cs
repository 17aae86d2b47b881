using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring;

/// <summary>The limits that people set, over those of the configuration.</summary>
internal sealed class SettingsStore(AppDb db, EventLog events, IReadOnlyList<LimitOptions> configured)
{
    internal const string Tables =
        "CREATE TABLE monitor_settings (one INTEGER PRIMARY KEY CHECK (one = 1), settings TEXT NOT NULL)";
    private volatile MonitorSettings? _now;

    /// <summary>What counts now. While the database cannot be read, what the configuration says.</summary>
    public async ValueTask<MonitorSettings> ReadAsync(CancellationToken cancellationToken)
    {
        if (_now is { } known)
        {
            return known;
        }

        try
        {
            return _now = await db.ReadAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText = "SELECT settings FROM monitor_settings";
                    return command.ExecuteScalar() is string set
                        ? JsonSerializer.Deserialize(set, MonitoringJson.Default.MonitorSettings)!
                        : Configured();
                },
                cancellationToken
            );
        }
        catch (SqliteException)
        {
            return Configured();
        }
    }

    /// <exception cref="SqliteException">They cannot be stored, and stay as they are.</exception>
    public async Task ChangeAsync(MonitorSettings settings, string by, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText =
                    "INSERT INTO monitor_settings VALUES (1, $settings) ON CONFLICT (one) DO UPDATE SET settings = $settings";
                command.Parameters.AddWithValue(
                    "$settings",
                    JsonSerializer.Serialize(settings, MonitoringJson.Default.MonitorSettings)
                );
                command.ExecuteNonQuery();
            },
            cancellationToken
        );
        _now = settings;
        events.TryPost(
            new()
            {
                Type = "monitor.settings",
                Severity = Severity.Info,
                Source = Source.User,
                Actor = by,
                Summary = $"{by} changed the limits for alerts.",
                Data = JsonSerializer.SerializeToElement(settings, MonitoringJson.Default.MonitorSettings),
            }
        );
    }

    private MonitorSettings Configured() => LimitOptions.Settings(configured);
}
