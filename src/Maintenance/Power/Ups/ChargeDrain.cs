namespace Jarvis.Maintenance.Power;

/// <summary>
/// The charge of a UPS that reports a discharge on mains power, with nothing that confirms the mains or a test. Some
/// models report a power cut that way, and others report it all the time.
/// </summary>
/// <param name="From">The charge before it began to fall.</param>
/// <param name="Lowest">The lowest charge since.</param>
/// <param name="FallingSince">Null while the charge is steady.</param>
/// <param name="IsPowerCut">Whether the charge has kept falling. A brief rise, as when the load drops, does not end that.</param>
internal sealed record ChargeDrain(double From, double Lowest, DateTimeOffset? FallingSince, bool IsPowerCut)
{
    /// <summary>A quick self-test is over by then, although a driver may show its readings for 30 seconds.</summary>
    public static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(45);

    private const double MinDropPercent = 5;

    /// <summary>A slower fall is the self-discharge of a full battery.</summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(30);

    /// <summary>A charge that still rises after this time is not the battery's recovery from a drop in load.</summary>
    private static readonly TimeSpan MinRiseDuration = TimeSpan.FromMinutes(2);

    private double Latest { get; init; } = Lowest;

    /// <summary>The first rise since the charge last fell.</summary>
    private DateTimeOffset? RisingSince { get; init; }

    public static ChargeDrain Update(ChargeDrain? drain, double charge, bool isLow, DateTimeOffset now)
    {
        var keepsRising = charge > drain?.Latest && now - drain.RisingSince >= MinRiseDuration;
        if (
            drain is null
            || charge >= drain.From
            || keepsRising
            || (!drain.IsPowerCut && now - drain.FallingSince > MaxDuration)
        )
        {
            return new(charge, charge, null, false);
        }

        var since = drain.FallingSince ?? now;
        var keepsFalling = charge < drain.Lowest && now - since >= MinDuration;
        var isPowerCut = drain.IsPowerCut || (keepsFalling && (isLow || drain.From - charge >= MinDropPercent));
        var risingSince = charge > drain.Latest ? drain.RisingSince ?? now : drain.RisingSince;
        return new(drain.From, Math.Min(charge, drain.Lowest), since, isPowerCut)
        {
            Latest = charge,
            RisingSince = charge < drain.Latest ? null : risingSince,
        };
    }
}
