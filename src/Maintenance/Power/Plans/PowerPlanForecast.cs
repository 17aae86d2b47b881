using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>Describes what a power plan would do with the present readings of one UPS.</summary>
internal static class PowerPlanForecast
{
    /// <summary>A shorter runtime that never changes is a placeholder rather than a small battery.</summary>
    private const double MinRealRuntimeSeconds = 60;

    public static string Describe(PowerPlanSettings settings, UpsStatus ups)
    {
        var summary = UpsText.Summarize(ups);
        if (ups.State is not UpsState.Online)
        {
            return summary;
        }

        var outlook = EstimateTimeToShutdown(settings, ups) switch
        {
            null => PowerPlanText.DescribeShutdown(GetUsableConditions(settings, ups)),
            0 => "at once",
            var seconds => $"after about {Durations.FormatShort(seconds.Value)}",
        };
        var usable = GetUsableConditions(settings, ups);
        var caveat =
            IsPastThreshold(settings, ups) && !IsPastThreshold(usable, ups) && !ups.LowBattery
                ? $" If its low value is a placeholder that never changes, that would be {PowerPlanText.DescribeShutdown(usable)}."
                : "";
        return $"{summary} In a power cut, its shutdown condition would be met {outlook}.{caveat}";
    }

    public static IEnumerable<string> GetWarnings(PowerPlanSettings settings, UpsStatus ups, int expectedSeconds)
    {
        if (DescribeShortBattery(settings, ups, expectedSeconds) is { } shortBattery)
        {
            yield return shortBattery;
        }
        else if (ups.RuntimeSeconds is null)
        {
            yield return $"The shutdown needs about {Durations.FormatMinutes(expectedSeconds)}. {ups.Name} reports no runtime, "
                + "so Jarvis cannot tell whether the battery lasts that long.";
        }

        if (ups.State is not UpsState.Online)
        {
            yield break;
        }

        if (ups.ChargePercent is null && settings.ShutdownChargePercent > 0)
        {
            yield return $"{ups.Name} reports no charge, so the plan cannot shut down at {UpsText.FormatPercent(settings.ShutdownChargePercent)}.";
        }

        if (ups.LowBattery)
        {
            yield return $"{ups.Name} reports a low battery on mains power, so a power cut would meet its shutdown condition at once.";
        }
        else if (IsPastThreshold(settings, ups))
        {
            yield return $"{ups.Name} is past a shutdown threshold on mains power ({UpsText.DescribeBattery(ups)}). "
                + "Unless that value is a placeholder that never changes, every power cut of more than "
                + $"{Durations.FormatShort(UpsCutPolicy.MinCutDuration)} meets its shutdown condition at once.";
        }
    }

    /// <summary>Returns null if the battery lasts, or if that is unknown.</summary>
    public static string? DescribeShortBattery(PowerPlanSettings settings, UpsStatus ups, int expectedSeconds)
    {
        if (
            ups.RuntimeSeconds is not { } runtime
            || (runtime < MinRealRuntimeSeconds && ups.Trend.Runtime is { IsFixed: true })
        )
        {
            return null;
        }

        // The cut is assumed to begin at full charge and the present load.
        var full = ups.ChargePercent is > 0 and var charge ? runtime * 100 / charge : runtime;

        // The UPS's own low battery is a last resort, at which upsmon also begins to stop the nodes.
        var withoutLowBattery = ups with { LowChargePercent = null, LowRuntimeSeconds = null };
        var reserve = Math.Max(
            UpsCutPolicy.GetReserveSeconds(settings, withoutLowBattery, runtime),
            full - (settings.ShutdownAfterMinutes * 60) ?? 0
        );
        var left = Math.Min(full, reserve);
        if (left >= expectedSeconds || reserve == 0)
        {
            return null;
        }

        var advice = full < expectedSeconds ? "Reduce the load, or check the battery." : "Shut down earlier.";
        return $"The shutdown needs about {Durations.FormatMinutes(expectedSeconds)}, but the battery will have only about "
            + $"{Durations.FormatShort(left)} left when it begins. {advice}";
    }

    /// <summary>Returns the seconds from the beginning of a cut, or null if the readings do not tell.</summary>
    private static double? EstimateTimeToShutdown(PowerPlanSettings settings, UpsStatus ups)
    {
        if (ups.LowBattery)
        {
            return 0;
        }

        if (IsPastThreshold(settings, ups))
        {
            return UpsCutPolicy.MinCutDuration.TotalSeconds;
        }

        if (UpsCutPolicy.GetRuntime(settings, ups) is not { } runtime)
        {
            return null;
        }

        var seconds = Math.Max(0, runtime - UpsCutPolicy.GetReserveSeconds(settings, ups, runtime));
        return Math.Min(seconds, settings.ShutdownAfterMinutes * 60 ?? double.MaxValue);
    }

    private static bool IsPastThreshold(PowerPlanSettings settings, UpsStatus ups) =>
        (settings.ShutdownChargePercent > 0 && ups.ChargePercent <= settings.ShutdownChargePercent)
        || (settings.ShutdownRuntimeMinutes > 0 && ups.RuntimeSeconds <= settings.ShutdownRuntimeMinutes * 60);

    private static PowerPlanSettings GetUsableConditions(PowerPlanSettings settings, UpsStatus ups) =>
        settings with
        {
            ShutdownChargePercent = UpsCutPolicy.GetCharge(settings, ups) is null ? 0 : settings.ShutdownChargePercent,
            ShutdownRuntimeMinutes = UpsCutPolicy.GetRuntime(settings, ups) is null
                ? 0
                : settings.ShutdownRuntimeMinutes,
        };
}
