using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The state of a cluster, as far as a power plan depends on it.</summary>
/// <param name="Sequence">The open sequence of the whole cluster, or null.</param>
internal sealed record PowerFacts(PowerSequence? Sequence)
{
    /// <summary>Whether a node runs that is not just shutting down.</summary>
    public bool HasRunningNode { get; init; }

    /// <summary>Whether a node has booted since it was powered off, or since the sequence was interrupted.</summary>
    public bool HasReturnedNode { get; init; }

    /// <summary>When the last node returned, or else the boot of the node that has run longest. Null if unknown.</summary>
    public DateTimeOffset? BootedAt { get; init; }

    /// <summary>Whether no node reports its uptime, as in the first seconds after a boot.</summary>
    public bool IsUptimeUnknown { get; init; }

    /// <summary>Whether a node that the last start missed is online now.</summary>
    public bool HasFoundNode { get; init; }
    public bool HasRunningEarlyGuest { get; init; }
}

/// <summary>
/// Decides which step of a power plan is due. It looks only at the present state, never at a change, so the same rules
/// cover a restart of Jarvis, power that returns halfway, and a second cut. <see cref="UpsCutPolicy"/> judges each UPS.
/// </summary>
internal static class PowerPlanPolicy
{
    /// <summary>From this charge, a low battery on mains power is a stuck flag.</summary>
    private const double FullChargePercent = 90;

    /// <summary>A worn battery may never reach the charge that the start waits for.</summary>
    [Limit("Time for which a power plan waits for the battery to recharge")]
    private static readonly TimeSpan MaxRechargeWait = TimeSpan.FromHours(6);

    /// <summary>The NUT server can run in a guest that waits for the start.</summary>
    [Limit("Time without contact to the UPS after a node's boot, after which a power plan starts the cluster")]
    private static readonly TimeSpan MaxContactWait = TimeSpan.FromMinutes(10);

    /// <summary>Applies the readings to the record of the outage. Returns null if there is none.</summary>
    public static PowerOutage? Update(
        PowerOutage? outage,
        PowerPlanSettings settings,
        PowerSupply supply,
        PowerFacts facts,
        DateTimeOffset now
    )
    {
        var previous = outage?.Cuts ?? [];
        var bootedAt = facts.BootedAt > outage?.BootedAt ? facts.BootedAt : outage?.BootedAt ?? facts.BootedAt;
        var cuts = supply
            .Upses.Select(ups =>
                UpsCutPolicy.Update(previous.FirstOrDefault(c => c.Ups == ups.Key), settings, ups, bootedAt, now)
            )
            .OfType<UpsCut>()
            .ToList();
        if (outage is null && cuts.Count == 0)
        {
            return null;
        }

        var open = cuts.Where(cut => cut.Since is not null).OrderBy(cut => cut.Since).ToList();
        var due = open.FindAll(cut => cut.ShutdownReason is not null);
        var tolerated = supply.CountToleratedFailures(open, now);
        var since = open.ElementAtOrDefault(tolerated)?.Since;
        var current = outage ?? new(now) { IsBridged = true };
        return current with
        {
            StartedAt = current.IsBridged && since is { } start ? start : current.StartedAt,
            IsBridged = current.IsBridged && since is null,

            // An unchanged record is not written again.
            Cuts = cuts.SequenceEqual(previous) ? previous : cuts,
            BootedAt = bootedAt,
            OnBatterySince = since,
            ShutdownReason = due.Count > tolerated ? supply.DescribeReasons(due) : null,
        };
    }

    public static PowerPlanStep? Decide(
        PowerPlanSettings settings,
        PowerSupply supply,
        PowerOutage? outage,
        PowerFacts facts,
        DateTimeOffset now
    )
    {
        if (supply.Upses.Any(ups => ups.State is UpsState.Unknown))
        {
            return null;
        }

        if (outage is { OnBatterySince: not null })
        {
            // Unless a UPS is on battery now, the nodes can have just booted because the power is back.
            // Their first answers have no uptime, or that from before they were powered off.
            var isConfirmed = supply.Upses.Any(ups => ups.State is UpsState.OnBattery);
            var mayHaveBooted = facts.IsUptimeUnknown || facts.Sequence is { State: PowerSequenceState.Off };
            return isConfirmed || !mayHaveBooted ? DecideOnBattery(settings, outage, facts, now) : null;
        }

        if (facts.Sequence is not { IsAutomatic: true } sequence)
        {
            return null;
        }

        if (supply.HasMains)
        {
            var isDue =
                sequence.State is PowerSequenceState.Incomplete
                    ? facts.HasFoundNode
                    : FindStartObstacle(settings, supply, now) is null;
            return isDue ? PowerPlanStep.Start : null;
        }

        // A node that has booted by itself shows that power is back.
        var isUp = facts.HasReturnedNode || (sequence.State is PowerSequenceState.Starting && facts.HasRunningNode);
        var silent = supply.Upses.Count(ups => ups.State is UpsState.NoContact && now - ups.Since >= MaxContactWait);
        var hasWaited = silent > 0 && silent + supply.ListOnMains().Count >= supply.Required;
        return isUp && hasWaited && sequence.State is not PowerSequenceState.Incomplete ? PowerPlanStep.Start : null;
    }

    /// <summary>Returns why a running step must pause, or null.</summary>
    public static string? FindPauseReason(PowerPlanStep running, PowerSupply supply, PowerOutage? outage)
    {
        var isCut = outage?.OnBatterySince is not null;
        return running switch
        {
            PowerPlanStep.Start => isCut ? "the power failed again" : null,
            _ when !isCut && supply.HasMains => "the power is back",
            PowerPlanStep.StopEarly when outage?.ShutdownReason is not null => "the whole cluster must shut down",
            _ => null,
        };
    }

    /// <summary>Whether the power is out for longer than a dip, or the shutdown is due already.</summary>
    public static bool IsSerious(PowerOutage? outage, DateTimeOffset now) =>
        outage?.ShutdownReason is not null || now - outage?.OnBatterySince >= UpsCutPolicy.MinCutDuration;

    /// <summary>Completes "Waiting …" while enough UPSes are on mains power, or returns null if the start is due.</summary>
    public static string? FindStartObstacle(PowerPlanSettings settings, PowerSupply supply, DateTimeOffset now)
    {
        var obstacles = supply.ListOnMains().ConvertAll(ups => FindStartObstacle(settings, ups, now));
        return obstacles.Count(obstacle => obstacle is null) >= supply.Required
            ? null
            : obstacles.Find(obstacle => obstacle is not null);
    }

    private static string? FindStartObstacle(PowerPlanSettings settings, UpsStatus ups, DateTimeOffset now)
    {
        var stableFor = now - ups.Since;
        if (stableFor < TimeSpan.FromMinutes(settings.StartAfterMinutes))
        {
            return $"until the power has been stable for {Plural.Format(settings.StartAfterMinutes, "minute")}";
        }

        var isLow = ups.LowBattery && ups.ChargePercent is not >= FullChargePercent;
        var isRecharging = isLow || ups.ChargePercent < settings.StartChargePercent;
        return isRecharging && stableFor < MaxRechargeWait
            ? $"for the battery to reach {UpsText.FormatPercent(settings.StartChargePercent)}"
            : null;
    }

    private static PowerPlanStep? DecideOnBattery(
        PowerPlanSettings settings,
        PowerOutage outage,
        PowerFacts facts,
        DateTimeOffset now
    )
    {
        if (outage.ShutdownReason is not null)
        {
            var isOff =
                facts.Sequence
                    is {
                        State: PowerSequenceState.Off or PowerSequenceState.Paused or PowerSequenceState.Starting,
                        IsEarlyStop: false
                    }
                && !facts.HasRunningNode;
            return isOff ? null : PowerPlanStep.ShutDown;
        }

        var isDue =
            !outage.IsEarlyStopDone && now - outage.OnBatterySince >= TimeSpan.FromMinutes(settings.EarlyAfterMinutes);
        var isPossible = facts.Sequence is null or { IsEarlyStop: true, State: not PowerSequenceState.Incomplete };
        return isDue && isPossible && facts.HasRunningEarlyGuest ? PowerPlanStep.StopEarly : null;
    }
}
