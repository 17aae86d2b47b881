using Jarvis.Server.Automation.Power.Sequences;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Ups;

namespace Jarvis.Server.Automation.Power.Plans;

/// <summary>The state of a cluster, as far as a power plan depends on it.</summary>
/// <param name="Sequence">The open sequence of the whole cluster, or null.</param>
internal sealed record PowerFacts(PowerSequence? Sequence)
{
    /// <summary>Whether a node runs that is not just shutting down.</summary>
    public bool HasRunningNode { get; init; }

    /// <summary>Whether a node has booted since it was powered off, or since the sequence was interrupted.</summary>
    public bool HasReturnedNode { get; init; }

    /// <summary>Whether no node reports its uptime, as in the first seconds after a boot.</summary>
    public bool IsUptimeUnknown { get; init; }

    /// <summary>Whether a node that the last start missed is online now.</summary>
    public bool HasFoundNode { get; init; }
    public bool HasRunningEarlyGuest { get; init; }
}

/// <summary>
/// Decides which step of a power plan is due. It looks only at the present state, never at a change, so the same rules
/// cover a restart of Jarvis, power that returns halfway, and a second cut. Of the UPS it uses only flags and numbers.
/// </summary>
internal static class PowerPlanPolicy
{
    /// <summary>A shorter dip does nothing, whatever the battery reports.</summary>
    public static readonly TimeSpan MinCutDuration = TimeSpan.FromSeconds(15);

    /// <summary>A worn battery may never reach the charge that the start waits for.</summary>
    private static readonly TimeSpan MaxRechargeWait = TimeSpan.FromHours(6);

    /// <summary>The NUT server can run in a guest that waits for the start.</summary>
    private static readonly TimeSpan MaxContactWait = TimeSpan.FromMinutes(10);

    /// <summary>A forced shutdown means that NUT is about to cut the UPS's output.</summary>
    public static bool IsCut(UpsStatus? ups) => ups is { State: UpsState.OnBattery } or { ForcedShutdown: true };

    public static bool HasMains(UpsStatus? ups) => ups is { State: UpsState.Online, ForcedShutdown: false };

    /// <summary>Applies a reading to the record of the outage. Returns null if there is none.</summary>
    public static PowerOutage? Update(
        PowerOutage? outage,
        PowerPlanSettings settings,
        UpsStatus? ups,
        DateTimeOffset now
    )
    {
        if (HasMains(ups))
        {
            return outage is null ? null : outage with { OnBatterySince = null, ShutdownReason = null };
        }

        if (!IsCut(ups))
        {
            return outage;
        }

        var since = outage?.OnBatterySince ?? ups!.OnBatterySince ?? now;
        return (outage ?? new(since)) with
        {
            OnBatterySince = since,
            ShutdownReason = outage?.ShutdownReason ?? FindShutdownReason(settings, ups!, now - since),
        };
    }

    public static PowerPlanStep? Decide(
        PowerPlanSettings settings,
        UpsStatus? ups,
        PowerOutage? outage,
        PowerFacts facts,
        DateTimeOffset now
    )
    {
        if (IsCut(ups))
        {
            return outage is null ? null : DecideOnBattery(settings, outage, facts, now);
        }

        if (facts.Sequence is not { IsAutomatic: true } sequence)
        {
            return null;
        }

        if (HasMains(ups))
        {
            var isDue =
                sequence.State is PowerSequenceState.Incomplete
                    ? facts.HasFoundNode
                    : FindStartObstacle(settings, ups!, now) is null;
            return isDue ? PowerPlanStep.Start : null;
        }

        // Without contact, only a shutdown that has already begun continues.
        if (sequence is { State: PowerSequenceState.ShuttingDown, IsEarlyStop: false } && !facts.HasReturnedNode)
        {
            return outage?.ShutdownReason is null || facts.IsUptimeUnknown ? null : PowerPlanStep.ShutDown;
        }

        // A node that has booted by itself shows that power is back.
        var isUp = facts.HasReturnedNode || (sequence.State is PowerSequenceState.Starting && facts.HasRunningNode);
        var hasWaited = ups is { State: UpsState.NoContact } && now - ups.Since >= MaxContactWait;
        return isUp && hasWaited && sequence.State is not PowerSequenceState.Incomplete ? PowerPlanStep.Start : null;
    }

    /// <summary>Returns why a running step must pause, or null.</summary>
    public static string? FindPauseReason(PowerPlanStep running, UpsStatus? ups, PowerOutage? outage) =>
        running switch
        {
            PowerPlanStep.Start => IsCut(ups) ? "the power failed again" : null,
            _ when HasMains(ups) => "the power is back",
            PowerPlanStep.StopEarly when outage?.ShutdownReason is not null => "the whole cluster must shut down",
            _ => null,
        };

    /// <summary>Completes "Waiting …" for a UPS on mains power, or returns null if the start is due.</summary>
    public static string? FindStartObstacle(PowerPlanSettings settings, UpsStatus ups, DateTimeOffset now)
    {
        var stableFor = now - ups.Since;
        if (stableFor < TimeSpan.FromMinutes(settings.StartAfterMinutes))
        {
            return $"until the power has been stable for {Plural.Format(settings.StartAfterMinutes, "minute")}";
        }

        var isRecharging = ups.LowBattery || ups.ChargePercent < settings.StartChargePercent;
        return isRecharging && stableFor < MaxRechargeWait
            ? $"for the battery to reach {UpsText.FormatPercent(settings.StartChargePercent)}"
            : null;
    }

    /// <summary>The runtime that is left when the shutdown begins, after a cut at full charge and the present load.</summary>
    public static double? EstimateRuntimeAtShutdown(PowerPlanSettings settings, UpsStatus ups)
    {
        if (ups.RuntimeSeconds is not { } runtime)
        {
            return null;
        }

        var full = ups.ChargePercent is > 0 and var charge ? runtime * 100 / charge : runtime;
        double[] triggers =
        [
            settings.ShutdownRuntimeMinutes * 60,
            ups.ChargePercent is null ? 0 : full * settings.ShutdownChargePercent / 100,
            full - (settings.ShutdownAfterMinutes * 60) ?? 0,
        ];
        return Math.Min(full, triggers.Max());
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

    private static string? FindShutdownReason(PowerPlanSettings settings, UpsStatus ups, TimeSpan onBattery) =>
        ups switch
        {
            _ when onBattery < MinCutDuration => null,
            { ForcedShutdown: true } => "NUT has ordered a shutdown",
            { LowBattery: true } => "the UPS reports a low battery",
            { ChargePercent: { } charge } when charge <= settings.ShutdownChargePercent =>
                $"the battery is at {UpsText.FormatPercent(charge)}",
            { RuntimeSeconds: { } seconds } when seconds <= settings.ShutdownRuntimeMinutes * 60 =>
                $"the battery has about {Durations.FormatShort(seconds)} left",
            _ when onBattery.TotalMinutes >= settings.ShutdownAfterMinutes =>
                $"the power has been out for {Durations.FormatShort(onBattery)}",
            _ => null,
        };
}
