namespace Jarvis.Assistant.Investigation;

/// <summary>The measurements of a fault. They are the same for every symptom, and are taken before any rule runs.</summary>
internal sealed class MeasurementSet(IReadOnlyList<Measurement> all)
{
    public static MeasurementSet Empty { get; } = new([]);

    public IReadOnlyList<Measurement> All => all;

    public static MeasurementSet Take(FaultCase fault)
    {
        if (fault.Node is not { Online: true } node)
        {
            return Empty;
        }

        var measurements = LoadMeter
            .Measure(fault, node)
            .Concat(StateMeter.Measure(fault, node))
            .Concat(new NetworkMeter(fault, node).Measure())
            .Concat(JournalMeter.Measure(fault, node));
        return new([.. measurements.OfType<Measurement>()]);
    }

    /// <summary>Returns the worst measurement of a kind, or null if it is unknown.</summary>
    public Measurement? Find(string id) =>
        all.Where(measurement => measurement.Kind.Id == id).MaxBy(measurement => measurement.Level);

    /// <summary>
    /// Returns the measurement that meets a condition of <c>explanations.tsv</c>, which is an ID for a measurement at its
    /// limit, or <c>ID:high</c>, <c>ID:normal</c>, <c>ID:usual</c> or <c>ID:stopped</c>. Slashes separate alternatives.
    /// An unknown value meets no condition.
    /// </summary>
    public Measurement? FindMatch(string condition) =>
        (
            from alternative in condition.Split('/')
            let parts = alternative.Split(':')
            let measurement = Find(parts[0])
            where measurement is not null && Meets(measurement, parts.ElementAtOrDefault(1))
            select measurement
        ).FirstOrDefault();

    public bool Contradicts(string? errorId) =>
        all.Any(measurement =>
            measurement.Kind.Contradicts.Contains(errorId)
            && Find(measurement.Kind.Id)?.Level is MeasurementLevel.Normal
        );

    private static bool Meets(Measurement measurement, string? state) =>
        state switch
        {
            null => measurement.Level is MeasurementLevel.Limit,
            "high" => measurement.Level >= MeasurementLevel.High,
            "normal" => measurement.Level is MeasurementLevel.Normal,
            "usual" => measurement.IsUsual,
            "stopped" => measurement.HasStopped,
            _ => throw new ArgumentException($"Unknown state '{state}'.", nameof(state)),
        };
}
