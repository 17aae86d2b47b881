using Jarvis.Server.Ups;

namespace Jarvis.Server.Automation.Power.Plans;

/// <summary>Reads only the cached plans, because a power cut must be reported without the database too.</summary>
internal sealed class PowerPlanSource(PowerSettingsStore store) : IPowerPlanSource
{
    public bool IsArmedFor(UpsStatus ups)
    {
        var plan = ups.Cluster is null ? null : store.FindCachedPlan(ups.Cluster);
        if (
            plan is not { Mode: PowerPlanMode.Armed, DisabledReason: null }
            || store.FindCachedOutage(ups.Cluster!)?.ReportedRefusal is not null
        )
        {
            return false;
        }

        var settings = plan.GetArguments().Settings;
        return settings.Ups == ups.Key || settings.OtherUpses?.Contains(ups.Key) is true;
    }
}
