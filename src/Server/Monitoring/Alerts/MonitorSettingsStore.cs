using System.Data.Common;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>Stores the alert thresholds that users set. They take precedence over the configured ones.</summary>
internal sealed class MonitorSettingsStore(AppDb db, EventLog events, IReadOnlyList<LimitOptions> configured)
{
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
            var row = await db.ReadAsync(
                context => context.Set<MonitorSettingsEntity>().SingleOrDefault(),
                cancellationToken
            );
            return _cached = row is null
                ? FromConfiguration()
                : JsonSerializer.Deserialize(row.Json, MonitoringJson.Default.MonitorSettings)!;
        }
        catch (DbException)
        {
            return FromConfiguration();
        }
    }

    /// <exception cref="DbException">The settings could not be stored and are unchanged.</exception>
    public async Task SaveAsync(MonitorSettings settings, string user, CancellationToken cancellationToken)
    {
        var json = JsonSerializer.Serialize(settings, MonitoringJson.Default.MonitorSettings);
        await db.WriteAsync(context => context.Upsert(new MonitorSettingsEntity { Json = json }), cancellationToken);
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
