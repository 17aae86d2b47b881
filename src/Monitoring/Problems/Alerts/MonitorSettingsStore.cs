using System.Data.Common;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Stores the alert thresholds that users set. They take precedence over the configured ones.</summary>
internal sealed class MonitorSettingsStore(
    Documents<MonitorSettings> documents,
    EventLog events,
    IReadOnlyList<LimitOptions> configured
)
{
    public static readonly DocumentKind<MonitorSettings> Kind = new(
        "monitor-settings",
        MonitoringJson.Default.MonitorSettings
    )
    {
        IsEditable = true,
        Validate = settings => settings.Validate() is { } error ? ApiError.BadRequest("LIMIT_REFUSED", error) : null,
        WithoutCluster = (settings, cluster) =>
            RemoveTargets(settings, key => key.StartsWith($"{cluster} ", StringComparison.Ordinal)),
        ClusterLabel = "Alert thresholds of individual nodes, guests and storages",
    };

    /// <summary>The settings that apply until a user saves others.</summary>
    public MonitorSettings Configured { get; } = LimitOptions.ToSettings(configured);

    /// <summary>Returns the current settings, or the configured ones if the database cannot be read.</summary>
    public async ValueTask<MonitorSettings> ReadAsync(CancellationToken cancellationToken) =>
        (await ReadVersionedAsync(cancellationToken)).Value;

    /// <inheritdoc cref="ReadAsync"/>
    public async Task<Versioned<MonitorSettings>> ReadVersionedAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await documents.GetVersionedAsync(cancellationToken);
        }
        catch (DbException)
        {
            return new(Configured, 0);
        }
    }

    /// <summary>Saves a form that has loaded the given version.</summary>
    /// <exception cref="DbException">The settings could not be stored and are unchanged.</exception>
    public async Task<Result<Versioned<MonitorSettings>, ApiError>> PutAsync(
        MonitorSettings settings,
        long? version,
        string user,
        CancellationToken cancellationToken
    )
    {
        var saved = await documents.PutAsync(settings, version, cancellationToken);
        if (!saved.Failed)
        {
            PostEvent(saved.Value.Value, user);
        }

        return saved;
    }

    /// <summary>Changes the settings without validation.</summary>
    /// <exception cref="DbException">The settings could not be stored and are unchanged.</exception>
    public async Task SaveAsync(MonitorSettings settings, string user, CancellationToken cancellationToken)
    {
        await documents.SaveAsync(settings, cancellationToken);
        PostEvent(settings, user);
    }

    /// <summary>Removes the thresholds of a target, also if they come from the configuration.</summary>
    /// <exception cref="DbException">The settings could not be stored and are unchanged.</exception>
    public async Task RemoveTargetAsync(string target, string user, CancellationToken cancellationToken)
    {
        if ((await ReadAsync(cancellationToken)).Targets.ContainsKey(target))
        {
            var remaining = await documents.UpdateAsync(
                "",
                settings => RemoveTargets(settings, key => key == target),
                cancellationToken
            );
            PostEvent(remaining!, user);
        }
    }

    private static MonitorSettings RemoveTargets(MonitorSettings settings, Func<string, bool> isRemoved) =>
        settings with
        {
            Targets = settings.Targets.Where(target => !isRemoved(target.Key)).ToDictionary(),
        };

    private void PostEvent(MonitorSettings settings, string user) =>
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
