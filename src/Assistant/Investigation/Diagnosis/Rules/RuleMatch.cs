using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>A cause that a rule has found.</summary>
internal sealed record RuleMatch(
    string Cause,
    string Summary,
    string NextStep,
    IReadOnlyList<DiagnosisEvidence> Evidence
)
{
    /// <summary>The name of the storage that is at fault.</summary>
    public string? Storage { get; init; }

    /// <summary>The name of the node that is at fault.</summary>
    public string? Node { get; init; }

    /// <summary>The ID of the catalog's entry that explains the fault, or the quoted error if no entry does.</summary>
    public string? Error { get; init; }

    /// <summary>When the cause occurred. Null if it still lasts, or if it is the time of the fault.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>Added to the rule's weight: positive if further measurements confirm the cause, negative if it is only likely.</summary>
    public int Strength { get; init; }

    /// <summary>The finding is true, but the evidence does not tie it to the symptom. Any other cause comes first.</summary>
    public bool IsUncertain { get; init; }

    /// <summary>An intended event such as a clean reboot, which explains nothing but itself.</summary>
    public bool IsOrdinary { get; init; }

    /// <summary>An out-of-memory kill was due to the limit of a container or service, not to the node's memory.</summary>
    public bool IsMemoryLimit { get; init; }

    /// <summary>Whether both report one fault, although they may have been found for different tasks or symptoms.</summary>
    public bool HasSameCause(RuleMatch other)
    {
        if (Error is not null || other.Error is not null)
        {
            return Error == other.Error;
        }

        var isSameStorage = Storage is not null && Storage == other.Storage;
        var hasNoEvidence = Evidence.Count == 0 && other.Evidence.Count == 0;
        return Cause == other.Cause && (isSameStorage || hasNoEvidence || SharesEvidence(other));
    }

    public bool SharesEvidence(RuleMatch other) => Evidence.Intersect(other.Evidence).Any();

    public static DiagnosisEvidence Quote(JournalEntry entry) => new($"journal of {entry.Node}", entry.Text, entry.At);

    /// <summary>Quotes the first three different messages.</summary>
    public static IEnumerable<DiagnosisEvidence> Quote(IEnumerable<JournalEntry> entries) =>
        entries.DistinctBy(entry => entry.Message).Take(3).Select(Quote);

    public static DiagnosisEvidence State(string text) => new("current state", text);

    public static string FormatPercent(double? percent) =>
        percent is null ? "unknown" : string.Create(CultureInfo.InvariantCulture, $"{percent:0}%");
}
