using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>An alert about the heat, fans or UPS of the fault's node. <c>Until</c> is null while it is active.</summary>
internal sealed record HardwareAlertFacts(
    string Kind,
    string Summary,
    bool IsCritical,
    DateTimeOffset From,
    DateTimeOffset? Until
)
{
    /// <summary>The measurements that raised the alert.</summary>
    public IReadOnlyList<string> Readings { get; init; } = [];

    public bool Overlaps(DateTimeOffset from, DateTimeOffset until) => From <= until && (Until ?? until) >= from;
}

/// <summary>Reads what the sensors and the UPS of a node have reported. Alerts hold that beyond a restart.</summary>
internal sealed class HardwareFactsReader(AlertStore alerts, IUpsStatusSource upses)
{
    private const int MaxAlerts = 200;

    private static readonly string[] SensorKinds =
    [
        AlertKinds.Temperature,
        AlertKinds.CpuTemperatureLimit,
        AlertKinds.DiskTemperature,
        AlertKinds.FanStopped,
    ];

    /// <summary>Returns the alerts, newest first.</summary>
    public async Task<IReadOnlyList<HardwareAlertFacts>> ReadAsync(
        FactReader reader,
        string? node,
        CancellationToken cancellationToken
    )
    {
        var cluster = reader.Cluster;
        if (node is null || !cluster.CanSeeAll())
        {
            return [];
        }

        var source = $"sensors and UPS of {node}";
        try
        {
            await upses.LoadAsync(cancellationToken);
            var targets = upses.All.Where(ups => ups.Powers(cluster.Key, node)).Select(ups => ups.Target).ToList();
            var ofNode = await alerts.Entries.ListAsync(cluster.Key, null, null, MaxAlerts, cancellationToken);
            var ofUpses =
                targets.Count == 0
                    ? []
                    : await alerts.Entries.ListAsync(Alert.UpsCluster, null, null, MaxAlerts, cancellationToken);
            if (targets.Count > 0 || cluster.Temperatures.Find(node)?.Sensors.Count > 0)
            {
                reader.AddSource(new(source, alerts.Error));
            }

            return
            [
                .. ofNode
                    .Concat(alerts.Active.Where(alert => alert.Cluster == cluster.Key))
                    .Where(alert => alert.Node == node && SensorKinds.Contains(alert.Kind))
                    .Concat(ofUpses.Where(alert => targets.Contains(alert.Target)))
                    .DistinctBy(alert => alert.Id)
                    .OrderByDescending(alert => alert.RaisedAt)
                    .Select(ToFacts),
            ];
        }
        catch (DbException e)
        {
            reader.AddSource(new(source, e.Message));
            return [];
        }
    }

    private static HardwareAlertFacts ToFacts(Alert alert) =>
        new(alert.Kind, alert.Summary, alert.Severity is AlertSeverity.Critical, alert.RaisedAt, alert.ClearedAt)
        {
            Readings = [.. alert.Evidence.Where(item => item.IsFact).Select(item => item.Value)],
        };
}
