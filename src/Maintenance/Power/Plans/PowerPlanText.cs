using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Describes a power plan for users.</summary>
internal static class PowerPlanText
{
    private const int MaxNames = 8;

    public static IEnumerable<Change> GetChanges(
        PowerPlanSettings settings,
        PowerSupply supply,
        IReadOnlyList<string> earlyGuests
    )
    {
        if (supply.Upses.Count > 1)
        {
            yield return new(
                "UPSes",
                null,
                $"keep running while {supply.Required} of {supply.Upses.Count} can supply power"
            );
        }

        if (earlyGuests.Count > 0)
        {
            yield return new(
                $"After {Plural.Format(settings.EarlyAfterMinutes, "minute")} on battery",
                null,
                $"shut down {NameList.Format(earlyGuests, 12)}"
            );
        }

        yield return new("Shutdown", null, DescribeShutdown(settings));
        yield return new(
            "Start",
            null,
            $"after {Plural.Format(settings.StartAfterMinutes, "minute")} of stable power and at {UpsText.FormatPercent(settings.StartChargePercent)} charge"
        );
    }

    /// <summary>For example "at 40% charge, with 10 minutes of runtime left, or on low battery".</summary>
    public static string DescribeShutdown(PowerPlanSettings settings)
    {
        (bool IsOn, string Text)[] conditions =
        [
            (settings.ShutdownChargePercent > 0, $"at {UpsText.FormatPercent(settings.ShutdownChargePercent)} charge"),
            (
                settings.ShutdownRuntimeMinutes > 0,
                $"with {Plural.Format(settings.ShutdownRuntimeMinutes, "minute")} of runtime left"
            ),
            (
                settings.ShutdownAfterMinutes is not null,
                $"after {Plural.Format(settings.ShutdownAfterMinutes ?? 0, "minute")} on battery"
            ),
        ];
        var chosen = string.Concat(conditions.Where(condition => condition.IsOn).Select(c => $"{c.Text}, "));
        return chosen.Length == 0 ? "on low battery" : $"{chosen}or on low battery";
    }

    /// <param name="settings">The plan.</param>
    /// <param name="supply">The plan's UPSes.</param>
    /// <param name="connected">All UPSes of the cluster.</param>
    /// <param name="survey">What the shutdown would stop.</param>
    /// <param name="expectedSeconds">The usual duration of the shutdown.</param>
    public static IEnumerable<string> GetWarnings(
        PowerPlanSettings settings,
        PowerSupply supply,
        IEnumerable<UpsStatus> connected,
        ShutdownSurvey survey,
        int expectedSeconds
    )
    {
        foreach (
            var warning in supply.Upses.SelectMany(u => PowerPlanForecast.GetWarnings(settings, u, expectedSeconds))
        )
        {
            yield return warning;
        }

        var ignored = connected.Where(ups => supply.Upses.All(other => other.Key != ups.Key)).ToList();
        if (ignored.Count > 0)
        {
            yield return $"The plan ignores {NameList.Format(ignored.ConvertAll(ups => ups.Name), MaxNames)}. "
                + "Add every UPS that powers the cluster.";
        }

        var nodes = survey.Nodes.Select(node => node.Name).ToList();
        var unpowered = nodes.FindAll(node => supply.CountUpsesOf(node) == 0);
        if (unpowered.Count > 0 && supply.Upses.Count > 0)
        {
            var verb = supply.Upses.Count == 1 ? "does" : "do";
            yield return $"{supply.FormatNames()} {verb} not power {NameList.Format(unpowered, MaxNames)}. "
                + "The plan shuts down the whole cluster anyway.";
        }

        var spare = supply.Upses.Count - supply.Required;
        var exposed = nodes.Except(unpowered).Where(node => supply.CountUpsesOf(node) <= spare).ToList();
        if (exposed.Count > 0)
        {
            yield return $"{NameList.Format(exposed, MaxNames)} can lose power before the shutdown begins. "
                + "Raise the number of UPSes that the cluster needs.";
        }
    }

    /// <summary>Says what the plan is waiting for.</summary>
    public static string DescribeStatus(
        StoredPowerPlan plan,
        PowerSupply supply,
        PowerOutage? outage,
        PowerSequence? sequence,
        DateTimeOffset now
    )
    {
        if (supply.Upses.Count == 0)
        {
            return "The UPS was removed.";
        }

        var isOnBattery = supply.Upses.Any(ups => ups.State is UpsState.OnBattery);
        if (outage is { OnBatterySince: not null })
        {
            if (sequence is { IsAutomatic: true, State: PowerSequenceState.Off })
            {
                return $"{DescribeCut(supply, isOnBattery)} The start waits for stable power.";
            }

            var outlook = outage.ShutdownReason is { } reason
                ? $"The shutdown is due, because {reason}."
                : "No shutdown condition is met yet.";
            return $"{DescribeCut(supply, isOnBattery)} {outlook}";
        }

        if (!supply.HasMains)
        {
            return isOnBattery
                ? "On battery. No shutdown condition is met yet."
                : "The state of the power is unknown, which starts no shutdown.";
        }

        var isPending =
            plan.Mode is PowerPlanMode.Armed
            && sequence is { IsAutomatic: true, State: not PowerSequenceState.Incomplete };
        if (!isPending)
        {
            var onMains = supply.ListOnMains().Count;
            return onMains < supply.Upses.Count
                ? $"On mains power through {onMains} of {supply.Upses.Count} UPSes."
                : "On mains power.";
        }

        return PowerPlanPolicy.FindStartObstacle(plan.GetArguments().Settings, supply, now) is { } obstacle
            ? $"The power is back. Waiting {obstacle}."
            : "The power is back, and the start is due.";
    }

    private static string DescribeCut(PowerSupply supply, bool isOnBattery)
    {
        if (isOnBattery)
        {
            return "On battery.";
        }

        return supply.HasMains ? "On mains power." : "The state of the power is unknown.";
    }
}
