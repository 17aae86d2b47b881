using System.Data.Common;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>Stores the alert thresholds that users set. They take precedence over the configured ones.</summary>
internal sealed class MonitorSettingsStore(AppDb db, EventLog events, IReadOnlyList<LimitOptions> configured)
{
    internal const string Tables =
        "CREATE TABLE monitor_settings (one INTEGER PRIMARY KEY CHECK (one = 1), settings TEXT NOT NULL)";
    private volatile MonitorSettings? _cached;

    /// <summary>Returns the current settings, or the configured ones if the database cannot be read.</summary>
    public async ValueTask<MonitorSettings> ReadAsync(CancellationToken cancellationToken)
    {
        if (_cached is { } cached)
        {
            return cached;
        }

        try
        {
            return _cached = await db.ReadAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText = "SELECT settings FROM monitor_settings";
                    return command.ExecuteScalar() is string json
                        ? JsonSerializer.Deserialize(json, MonitoringJson.Default.MonitorSettings)!
                        : FromConfiguration();
                },
                cancellationToken
            );
        }
        catch (DbException)
        {
            return FromConfiguration();
        }
    }

    /// <exception cref="DbException">The settings could not be stored and are unchanged.</exception>
    public async Task SaveAsync(MonitorSettings settings, string user, CancellationToken cancellationToken)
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
        _cached = settings;
        events.TryPost(
            new()
            {
                Type = "monitor.settings",
                Severity = Severity.Info,
                Source = Source.User,
                Actor = user,
                Summary = $"{user} changed the alert thresholds.",
                Data = JsonSerializer.SerializeToElement(settings, MonitoringJson.Default.MonitorSettings),
            }
        );
    }

    private MonitorSettings FromConfiguration() => LimitOptions.ToSettings(configured);
}
