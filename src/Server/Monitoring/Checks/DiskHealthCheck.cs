using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring.Checks;

/// <summary>Reports disks with a bad SMART status.</summary>
[AlertKind(AlertKinds.DiskHealth, "has an unhealthy disk")]
internal sealed class DiskHealthCheck(
    HealthDataReader healthData,
    IOptions<MonitoringOptions> options,
    TimeProvider time
) : NodeAlertCheck(time)
{
    public override TimeSpan Interval => TimeSpan.FromHours(6);

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    ) =>
        await healthData.GetDisksAsync(context.Cluster, node, options.Value.SmartOfHardDisks, cancellationToken)
            is { } disks
            ? ComponentConditions.Create(AlertKinds.DiskHealth, node, "disk", disks, context.Previous)
            : null;
}
