using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports an HA maintenance mode that Jarvis started, and has not been able to end.</summary>
[AlertKind(Kind, "is still in HA maintenance mode")]
internal sealed class HaMaintenanceCheck(MaintenanceFlagLog flagLog) : IAlertCheck
{
    public const string Kind = "ha-maintenance";

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var flags = await flagLog.FindAbandonedAsync(MaintenanceFlag.HaMode, context.Cluster, cancellationToken);
            return flags.ConvertAll(CreateCondition);
        }
        catch (EventLogUnavailableException)
        {
            return null;
        }
    }

    private static AlertCondition CreateCondition(AbandonedFlag flag) =>
        new(
            Kind,
            ResourceRef.Node(flag.Use.Node),
            flag.Use.Node,
            flag.Use.Node,
            AlertSeverity.Warning,
            $"Jarvis could not end the HA maintenance mode of {flag.Use.Node}, so HA places no guest there. "
                + HaMaintenanceMode.DescribeManualEnd(flag.Use.Node),
            [Evidence.ForMismatch("HA maintenance mode", "on", "off", flag.SetAt)]
        );
}
