using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// Decides when one UPS can no longer be relied on. As in NUT's <c>upsmon</c>, a low battery on battery power and a
/// forced shutdown act at once, and silence on battery is not safe. Of the UPS it uses only flags and numbers.
/// </summary>
internal static class UpsCutPolicy
{
    /// <summary>A shorter dip does nothing, unless the battery is low.</summary>
    [Limit("Shortest power cut to which a power plan reacts, unless the battery is low")]
    public static readonly TimeSpan MinCutDuration = TimeSpan.FromSeconds(15);

    /// <summary>Mains power that lasts a shorter time does not end a cut.</summary>
    [Limit("Time on mains power after which the times on battery no longer add up")]
    public static readonly TimeSpan MinMainsDuration = TimeSpan.FromMinutes(1);

    /// <summary>The default <c>DEADTIME</c> of <c>upsmon</c>.</summary>
    [Limit("Time without contact to a UPS on battery that starts the shutdown, if its runtime is unknown")]
    public static readonly TimeSpan DeadTime = TimeSpan.FromSeconds(15);

    /// <summary>If Jarvis starts this long after the shutdown was due and the nodes still run, the power came back.</summary>
    [Limit("Time past its due shutdown after which a restarted Jarvis discards a stored power cut")]
    private static readonly TimeSpan MaxOverdue = TimeSpan.FromMinutes(10);

    /// <summary>A shutdown that could not run, as with the kill switch on, must not follow days after the last reading.</summary>
    [Limit("Time for which a shutdown that cannot run stays due without contact to the UPS")]
    private static readonly TimeSpan MaxSilentDueTime = TimeSpan.FromHours(1);

    /// <summary>Applies a reading to the record of a cut. Returns null if there is no cut.</summary>
    /// <param name="cut">The record so far.</param>
    /// <param name="settings">The plan.</param>
    /// <param name="ups">The reading.</param>
    /// <param name="bootedAt">When the nodes booted. That shows that the power was back, and fulfills an order.</param>
    /// <param name="now">The time.</param>
    public static UpsCut? Update(
        UpsCut? cut,
        PowerPlanSettings settings,
        UpsStatus ups,
        DateTimeOffset? bootedAt,
        DateTimeOffset now
    )
    {
        var isOrdered = ups.HasContact && ups.Trend.ShutdownOrderedAt is { } orderedAt && !(bootedAt > orderedAt);
        if (ups.State is UpsState.OnBattery || isOrdered)
        {
            return Continue(cut, settings, ups, isOrdered, now);
        }

        if (cut is null || ups.State is UpsState.Unknown)
        {
            return cut;
        }

        if (bootedAt > (cut.OrderedAt ?? cut.LastSeenAt))
        {
            return null;
        }

        var wasPowerBack = ups.LastKnownState is not UpsState.OnBattery && ups.LastContactAt > cut.LastSeenAt;
        if (ups.State is UpsState.NoContact && cut.Since is not null && !wasPowerBack)
        {
            return ContinueWithoutContact(cut, settings, ups, now);
        }

        if (now - cut.LastSeenAt >= MinMainsDuration)
        {
            return null;
        }

        // A shutdown that paused at every return of the power might never finish.
        var staysDue = cut.IsUnsteady && cut.ShutdownReason is not null;
        return cut.Since is { } since && !staysDue
            ? cut with
            {
                Since = null,
                BatteryTime = now - since,
                ShutdownReason = null,
            }
            : cut;
    }

    /// <summary>Returns the charge, or null if the plan does not judge this UPS by it.</summary>
    public static double? GetCharge(PowerPlanSettings settings, UpsStatus ups) =>
        GetUsable(ups.ChargePercent, ups.Trend.Charge, settings.ShutdownChargePercent);

    /// <summary>Returns the runtime in seconds, or null if the plan does not judge this UPS by it.</summary>
    public static double? GetRuntime(PowerPlanSettings settings, UpsStatus ups) =>
        GetUsable(ups.RuntimeSeconds, ups.Trend.Runtime, settings.ShutdownRuntimeMinutes * 60);

    /// <summary>The runtime that is left when the first of the plan's and the UPS's own thresholds is reached.</summary>
    public static double GetReserveSeconds(PowerPlanSettings settings, UpsStatus ups, double runtime)
    {
        var chargeThreshold = Math.Max(
            GetCharge(settings, ups) is null ? 0 : settings.ShutdownChargePercent,
            ups.LowChargePercent ?? 0
        );
        double[] reserves =
        [
            settings.ShutdownRuntimeMinutes * 60,
            ups.LowRuntimeSeconds ?? 0,
            ups.ChargePercent is > 0 and var charge ? runtime * chargeThreshold / charge : 0,
        ];
        return reserves.Max();
    }

    /// <summary>A value that was past its threshold on mains power can be a placeholder, and counts once it changes.</summary>
    private static double? GetUsable(double? value, ValueTrend? trend, int threshold) =>
        threshold == 0 || (value <= threshold && trend is { IsFixed: true }) ? null : value;

    private static UpsCut Continue(
        UpsCut? cut,
        PowerPlanSettings settings,
        UpsStatus ups,
        bool isOrdered,
        DateTimeOffset now
    )
    {
        var seenAt = ups.LastContactAt ?? now;
        var start = ups.OnBatterySince ?? now;
        var earlier = now - cut?.LastSeenAt < MinMainsDuration ? cut!.BatteryTime : TimeSpan.Zero;
        var since = cut?.Since ?? start - earlier;
        var order = isOrdered ? "NUT has ordered a shutdown" : null;
        return new(ups.Key, seenAt)
        {
            Since = since,
            IsUnsteady = ups.LowBattery || earlier > TimeSpan.Zero || cut is { Since: not null, IsUnsteady: true },
            OrderedAt = isOrdered ? ups.Trend.ShutdownOrderedAt : null,
            SilentDueAt = GetSilentDueTime(settings, ups, since, seenAt),
            ShutdownReason = cut?.ShutdownReason ?? order ?? FindReason(settings, ups, since, now),
        };
    }

    private static UpsCut? ContinueWithoutContact(
        UpsCut cut,
        PowerPlanSettings settings,
        UpsStatus ups,
        DateTimeOffset now
    )
    {
        if (now - cut.SilentDueAt > MaxSilentDueTime)
        {
            return null;
        }

        if (cut.ShutdownReason is not null)
        {
            return cut;
        }

        if (ups.LastContactAt is null && ups.Since - cut.SilentDueAt > MaxOverdue)
        {
            return null;
        }

        var silence =
            now >= cut.SilentDueAt ? "contact with the UPS was lost while its battery was running down" : null;
        return cut with { ShutdownReason = FindTimerReason(settings, now - cut.Since!.Value) ?? silence };
    }

    private static string? FindReason(
        PowerPlanSettings settings,
        UpsStatus ups,
        DateTimeOffset since,
        DateTimeOffset now
    )
    {
        if (ups.LowBattery)
        {
            return "the UPS reports a low battery";
        }

        if (now - since < MinCutDuration)
        {
            return null;
        }

        if (GetCharge(settings, ups) is { } charge && charge <= settings.ShutdownChargePercent)
        {
            return $"the battery is at {UpsText.FormatPercent(charge)}";
        }

        if (GetRuntime(settings, ups) is { } runtime)
        {
            var margin = runtime - (settings.ShutdownRuntimeMinutes * 60);
            if (margin <= 0)
            {
                return $"the battery has about {Durations.FormatShort(runtime)} left";
            }

            // The battery drains even if the driver keeps repeating its last values.
            DateTimeOffset?[] changes = [since, ups.Trend.Charge?.ChangedAt, ups.Trend.Runtime?.ChangedAt];
            var unchangedFor = now - changes.Max()!.Value;
            if (unchangedFor.TotalSeconds >= margin)
            {
                return $"the UPS last estimated {Durations.FormatShort(runtime)} of runtime, "
                    + $"and that was {Durations.FormatShort(unchangedFor)} ago";
            }
        }

        return FindTimerReason(settings, now - since);
    }

    private static string? FindTimerReason(PowerPlanSettings settings, TimeSpan onBattery) =>
        onBattery.TotalMinutes >= settings.ShutdownAfterMinutes
            ? $"the power has been out for {Durations.FormatShort(onBattery)}"
            : null;

    /// <summary>Counts down a runtime that the UPS has updated during this cut. Without one, the dead time applies.</summary>
    private static DateTimeOffset GetSilentDueTime(
        PowerPlanSettings settings,
        UpsStatus ups,
        DateTimeOffset since,
        DateTimeOffset seenAt
    )
    {
        var earliest = seenAt + DeadTime;
        if (GetRuntime(settings, ups) is not { } runtime || ups.Trend.Runtime?.ChangedAt is not { } at || at < since)
        {
            return earliest;
        }

        var dueAt = at.AddSeconds(runtime - GetReserveSeconds(settings, ups, runtime));
        return dueAt > earliest ? dueAt : earliest;
    }
}
