using Jarvis.Safety;
using Jarvis.Server.Automation.Power.Sequences;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Ups;

namespace Jarvis.Server.Automation.Power.Plans;

/// <summary>Describes a power plan for users.</summary>
internal static class PowerPlanText
{
    public static IEnumerable<Change> GetChanges(PowerPlanSettings settings, IReadOnlyList<string> earlyGuests)
    {
        if (earlyGuests.Count > 0)
        {
            yield return new(
                $"After {Plural.Format(settings.EarlyAfterMinutes, "minute")} on battery",
                null,
                $"shut down {NameList.Format(earlyGuests, 12)}"
            );
        }

        var timer = settings.ShutdownAfterMinutes is { } minutes
            ? $"after {Plural.Format(minutes, "minute")} on battery, "
            : "";
        yield return new(
            "Shutdown",
            null,
            $"at {UpsText.FormatPercent(settings.ShutdownChargePercent)} charge, with {Plural.Format(settings.ShutdownRuntimeMinutes, "minute")} of runtime left, "
                + $"{timer}or on low battery"
        );
        yield return new(
            "Start",
            null,
            $"after {Plural.Format(settings.StartAfterMinutes, "minute")} of stable power and at {UpsText.FormatPercent(settings.StartChargePercent)} charge"
        );
    }

    public static IEnumerable<string> GetWarnings(
        PowerPlanSettings settings,
        UpsStatus ups,
        ShutdownSurvey survey,
        int expectedSeconds
    )
    {
        var duration = Durations.FormatMinutes(expectedSeconds);
        if (DescribeShortBattery(settings, ups, expectedSeconds) is { } shortBattery)
        {
            yield return shortBattery;
        }
        else if (ups.RuntimeSeconds is null)
        {
            yield return $"The shutdown needs about {duration}. {ups.Name} reports no runtime, so Jarvis cannot tell whether the battery lasts that long.";
        }

        var unpowered = survey
            .Nodes.Select(node => node.Name)
            .Where(node => ups.Nodes.Count > 0 && !ups.Nodes.Contains(node))
            .ToList();
        if (unpowered.Count > 0)
        {
            yield return $"{ups.Name} does not power {NameList.Format(unpowered, 8)}. The plan shuts down the whole cluster anyway.";
        }
    }

    /// <summary>Returns null if the battery lasts, or if the UPS reports no runtime.</summary>
    public static string? DescribeShortBattery(PowerPlanSettings settings, UpsStatus ups, int expectedSeconds) =>
        PowerPlanPolicy.EstimateRuntimeAtShutdown(settings, ups) is { } runtime && runtime < expectedSeconds
            ? $"The shutdown needs about {Durations.FormatMinutes(expectedSeconds)}, but the battery will have only about "
                + $"{Durations.FormatShort(runtime)} left when it begins. Shut down earlier."
            : null;

    /// <summary>Says what the plan is waiting for.</summary>
    public static string DescribeStatus(
        StoredPowerPlan plan,
        UpsStatus? ups,
        PowerOutage? outage,
        PowerSequence? sequence,
        DateTimeOffset now
    )
    {
        var isPending =
            plan.Mode is PowerPlanMode.Armed
            && sequence is { IsAutomatic: true, State: not PowerSequenceState.Incomplete };
        if (PowerPlanPolicy.IsCut(ups))
        {
            return outage?.ShutdownReason is { } reason
                ? $"On battery. The shutdown is due, because {reason}."
                : "On battery. No shutdown condition is met yet.";
        }

        if (!PowerPlanPolicy.HasMains(ups))
        {
            return ups is null
                ? "The UPS was removed."
                : "The state of the power is unknown, which never starts a shutdown.";
        }

        if (!isPending)
        {
            return "On mains power.";
        }

        return PowerPlanPolicy.FindStartObstacle(plan.GetArguments().Settings, ups!, now) is { } obstacle
            ? $"The power is back. Waiting {obstacle}."
            : "The power is back, and the start is due.";
    }
}
