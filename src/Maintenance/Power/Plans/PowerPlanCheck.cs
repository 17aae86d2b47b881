using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;

namespace Jarvis.Maintenance.Power;

/// <summary>Reports an armed power plan that would fail, before a power cut shows it.</summary>
[AlertKind(
    Kind,
    "has a power plan that is not ready",
    Cleared = "The power plan of {name} is ready, or no longer armed."
)]
internal sealed class PowerPlanCheck(PowerSettingsStore store, ShutdownSurveyor surveyor, PowerPlanReadiness readiness)
    : IAlertCheck
{
    public const string Kind = "power-plan-not-ready";

    public TimeSpan Interval => PeriodicChecks.BackgroundInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        var settings = await store.GetAsync(cluster.Key, cancellationToken);
        if (settings.Plan is not { Mode: PowerPlanMode.Armed } plan)
        {
            return [];
        }

        // During an outage, the plan reports a refusal itself.
        if (settings.Outage is { IsBridged: false })
        {
            return null;
        }

        var survey = await surveyor.PreviewAsync(
            cluster,
            TargetAssigner.GetOnlineNodes(cluster),
            isOnBattery: true,
            cancellationToken
        );
        if (await readiness.FindProblemsAsync(cluster, plan, survey, cancellationToken) is not [var first, ..] problems)
        {
            // Unread guests can make the shutdown longer than the battery lasts.
            return survey.IsPending ? null : [];
        }

        return
        [
            new(
                Kind,
                ResourceRef.Cluster,
                null,
                cluster.Entry.Name,
                AlertSeverity.Warning,
                $"The power plan of {cluster.Entry.Name} is not ready. {first}",
                [.. problems.Skip(1).Select(problem => new Evidence("also", problem))]
            )
            {
                HasVolatileSummary = true,
            },
        ];
    }
}
