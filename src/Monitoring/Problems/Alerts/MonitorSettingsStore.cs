using System.Data.Common;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Stores the alert thresholds that users set. They take precedence over the configured ones.</summary>
internal sealed class MonitorSettingsStore(AppDb db, EventLog events, IReadOnlyList<LimitOptions> configured)
    : IClusterData
{
    private volatile MonitorSettings? _cached;

    string IClusterData.Description => "Alert thresholds of individual nodes, guests and storages";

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

    public void DeleteRows(AppDbContext context, string key)
    {
        if (context.Set<MonitorSettingsEntity>().SingleOrDefault() is not { } row)
        {
            return;
        }

        var settings = JsonSerializer.Deserialize(row.Json, MonitoringJson.Default.MonitorSettings)!;
        var remaining = settings.Targets.Where(t => !t.Key.StartsWith($"{key} ", StringComparison.Ordinal));
        row.Json = JsonSerializer.Serialize(
            settings with
            {
                Targets = remaining.ToDictionary(),
            },
            MonitoringJson.Default.MonitorSettings
        );
        context.Save(row);
    }

    public Task OnDeletedAsync(string key)
    {
        _cached = null;
        return Task.CompletedTask;
    }

    private MonitorSettings FromConfiguration() => LimitOptions.ToSettings(configured);
}
