using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports disks with a bad SMART status.</summary>
[AlertKind(AlertKinds.DiskHealth, "has an unhealthy disk")]
internal sealed class DiskHealthCheck(
    HealthDataReader healthData,
    IOptions<MonitoringOptions> options,
    TimeProvider time
) : NodeAlertCheck(time)
{
    /// <summary>Every fourth check, although checks can be a little early.</summary>
    private static readonly TimeSpan WakeInterval = TimeSpan.FromHours(21);

    private readonly Dictionary<string, long> _wokenAt = new(StringComparer.Ordinal);

    public override TimeSpan Interval => TimeSpan.FromHours(6);

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    )
    {
        var sleepingDisks = ChooseHandling(node);
        if (await healthData.GetDisksAsync(context.Cluster, node, sleepingDisks, cancellationToken) is not { } disks)
        {
            return null;
        }

        if (sleepingDisks is SleepingDisks.Wake)
        {
            _wokenAt[node] = Time.GetTimestamp();
        }

        return ComponentConditions.Create(AlertKinds.DiskHealth, node, "disk", disks, context.Previous);
    }

    private SleepingDisks ChooseHandling(string node)
    {
        if (!options.Value.SmartOfHardDisks)
        {
            return SleepingDisks.ListAsUnchecked;
        }

        var isRecent = _wokenAt.TryGetValue(node, out var wokenAt) && Time.GetElapsedTime(wokenAt) < WakeInterval;
        return isRecent ? SleepingDisks.KeepLastResult : SleepingDisks.Wake;
    }
}
