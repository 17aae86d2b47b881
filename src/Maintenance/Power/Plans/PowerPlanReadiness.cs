using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Power;

/// <summary>Finds what would keep a power plan from shutting its cluster down in time.</summary>
internal sealed class PowerPlanReadiness(PowerPlanInvoker invoker, ShutdownPlanner planner, IUpsStatusSource upses)
{
    public const string UpsRemoved = "Its UPS was removed. Set up the power plan again.";

    public async Task<List<string>> FindProblemsAsync(
        LiveCluster cluster,
        StoredPowerPlan plan,
        ShutdownSurvey survey,
        CancellationToken cancellationToken
    )
    {
        await upses.LoadAsync(cancellationToken);
        var settings = plan.GetArguments().Settings;
        var supply = PowerSupply.Read(settings, upses);
        var (expectedSeconds, _) = ShutdownOrder.Estimate(
            survey.Guests,
            ShutdownPlanner.HasHaGuests(cluster, survey.Nodes.Select(node => node.Name))
        );
        string?[] problems =
        [
            await invoker.FindRefusalAsync(cluster.Key, plan, PowerPlanStep.ShutDown, cancellationToken),
            supply.HasRemovedUps ? UpsRemoved : null,
            survey.IsOwnLocationUnknown ? ShutdownPlanText.UnknownLocation : null,
            .. supply.Upses.Select(ups => PowerPlanForecast.DescribeShortBattery(settings, ups, expectedSeconds)),
            (await planner.FindMissingPrivilegeAsync(cluster, survey, cancellationToken))?.Message,
        ];
        return [.. problems.OfType<string>().Distinct()];
    }
}
