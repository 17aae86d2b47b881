using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

internal enum MeasurementLevel
{
    Normal,

    /// <summary>Worth a mention, but a cause only together with other evidence.</summary>
    High,

    /// <summary>A figure at its limit, or a state that is broken.</summary>
    Limit,
}

/// <summary>A figure or state of a guest, node or storage. What could not be read has no measurement.</summary>
internal sealed record Measurement(MeasurementKind Kind, string Subject, MeasurementLevel Level)
{
    /// <summary>Traffic below this share of the usual amount has stopped.</summary>
    private const double StoppedShare = 0.01;

    public double? Value { get; private init; }

    /// <summary>The median of the past week.</summary>
    public double? Usual { get; init; }

    /// <summary>The median of the other nodes, or of the other guests on the node.</summary>
    public double? Neighbors { get; init; }

    /// <summary>For a figure, a more telling form of its value. For a state, a sentence that says what is wrong.</summary>
    public string? Detail { get; init; }

    /// <summary>A few words for use within a sentence, such as "a backup".</summary>
    public string? Name { get; init; }

    /// <summary>The catalog's next step, for a known error.</summary>
    public string? NextStep { get; init; }

    /// <summary>The journal line that shows the state.</summary>
    public JournalEntry? Line { get; init; }

    /// <summary>When it last happened. Null if it still lasts.</summary>
    public DateTimeOffset? At { get; init; }

    public bool HasRisen => Value >= 2 * Usual && Value - Usual >= Kind.MinRise;

    public bool HasStopped => Kind.Id is "guest.traffic" && Value < Usual * StoppedShare;

    /// <summary>Whether the figure is high on an ordinary day too.</summary>
    public bool IsUsual => Usual >= Kind.High && !HasRisen;

    public bool IsUnusual =>
        Level is MeasurementLevel.Limit || (Level is MeasurementLevel.High && !IsUsual) || HasRisen || HasStopped;

    public string Text => Detail ?? (Value is { } value ? Kind.Format(value) : "normal");

    /// <summary>Returns null if the value is unknown.</summary>
    public static Measurement? ForFigure(string id, string subject, double? value, string? detail = null)
    {
        var kind = MeasurementKind.All[id];
        var level = value switch
        {
            _ when value >= kind.Limit => MeasurementLevel.Limit,
            _ when value >= kind.High => MeasurementLevel.High,
            _ => MeasurementLevel.Normal,
        };
        return value is null ? null : new(kind, subject, level) { Value = value, Detail = detail };
    }

    /// <param name="id">The kind.</param>
    /// <param name="subject">The guest, node or storage.</param>
    /// <param name="fault">A sentence if the state is broken.</param>
    /// <param name="notice">A sentence if it is only worth a mention.</param>
    public static Measurement ForState(string id, string subject, string? fault, string? notice = null)
    {
        var level = (fault, notice) switch
        {
            (not null, _) => MeasurementLevel.Limit,
            (_, not null) => MeasurementLevel.High,
            _ => MeasurementLevel.Normal,
        };
        return new(MeasurementKind.All[id], subject, level) { Detail = fault ?? notice };
    }

    public string Describe()
    {
        if (Value is null && Detail is not null)
        {
            return Detail;
        }

        var usual = Usual is { } past ? $", usually {Kind.Format(past)}" : "";
        var others = Kind.Id.StartsWith("node.", StringComparison.Ordinal) ? "nodes" : "guests";
        var neighbors = Neighbors is { } median ? $", other {others} {Kind.Format(median)}" : "";
        return $"{Kind.Label} of {Subject}: {Text}{usual}{neighbors}.";
    }

    public DiagnosisEvidence Quote() => Line is null ? new("measurement", Describe()) : RuleMatch.Quote(Line);
}
