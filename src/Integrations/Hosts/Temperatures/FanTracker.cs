using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Tells a failed fan from an unused header: both report 0 RPM, but only the fan used to turn.</summary>
internal sealed class FanTracker
{
    /// <summary>An empty header can pick up a few pulses.</summary>
    public const double MinRpm = 100;

    /// <summary>After this long, a fan that stands still counts as removed.</summary>
    [Limit("Time without turning after which a fan counts as not in use")]
    public static readonly TimeSpan Memory = TimeSpan.FromDays(30);

    /// <summary>How long a fan must turn or stand still, so that one wrong reading has no effect.</summary>
    [Limit("Time for which a fan must stand still to raise an alert")]
    private static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(1);

    private DateTimeOffset? _turningSince;
    private DateTimeOffset? _stillSince;
    private DateTimeOffset? _lastTurnedAt;
    private bool _hasHistory;

    /// <summary>Whether it is still open if the fan turned before this process started.</summary>
    public bool NeedsHistory => !_hasHistory && _lastTurnedAt is null;

    public void SetHistory(DateTimeOffset? lastTurnedAt)
    {
        _hasHistory = true;
        _lastTurnedAt ??= lastTurnedAt;
    }

    public SensorState Update(FanSample fan, DateTimeOffset now)
    {
        var isTurning = fan.Rpm >= MinRpm;
        _turningSince = isTurning ? _turningSince ?? now : null;
        _stillSince = fan is { Rpm: < MinRpm, MayRest: false } ? _stillSince ?? now : null;
        if (now - _turningSince >= MinDuration)
        {
            _lastTurnedAt = now;
        }

        if (isTurning)
        {
            return SensorState.Ok;
        }

        if (fan.Rpm is null || NeedsHistory)
        {
            return SensorState.Unknown;
        }

        if (_lastTurnedAt is null || now - _lastTurnedAt > Memory)
        {
            return SensorState.Unused;
        }

        if (fan.MayRest)
        {
            return SensorState.Idle;
        }

        return now - _stillSince >= MinDuration ? SensorState.Stopped : SensorState.Unknown;
    }
}
