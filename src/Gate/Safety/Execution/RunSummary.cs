using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>How a run ended. The names are stored.</summary>
public enum RunResult
{
    Done,

    /// <summary>Some targets or steps got their change, and others did not.</summary>
    PartlyDone,
    NothingToDo,
    Failed,

    /// <summary>The change was rolled back.</summary>
    Undone,

    /// <summary>It is unknown whether a change took effect, or its read-back did not confirm it.</summary>
    Unknown,
}

/// <summary>What a run did, derived from the results of its targets. Every report of the run is rendered from it.</summary>
/// <param name="Result">How the run ended.</param>
/// <param name="Headline">Such as "Migrated 4 of 5 guests". Null if no target is known to have its change.</param>
/// <param name="Targets">The result of each target. A long list keeps the worst, and one of each outcome. Empty for a job, which has a report.</param>
public sealed record RunSummary(RunResult Result, string? Headline, IReadOnlyList<TargetResult> Targets)
{
    private const string Field = "summary";

    /// <summary>The label of each outcome, in the order of a report.</summary>
    private static readonly (TargetOutcome Outcome, string Label)[] Labels =
    [
        (TargetOutcome.Unknown, "Unknown"),
        (TargetOutcome.Failed, "Failed"),
        (TargetOutcome.Undone, "Rolled back"),
        (TargetOutcome.PartlyDone, "Partly done"),
        (TargetOutcome.Skipped, "Skipped"),
        (TargetOutcome.Excluded, "Excluded"),
        (TargetOutcome.Done, "Done"),
        (TargetOutcome.NothingToDo, "No change needed"),
    ];

    /// <summary>The number of targets that <c>targets</c> leaves out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int OmittedTargets { get; init; }

    /// <summary>Whether every target got its change, so that the request in the past tense is a true report.</summary>
    public bool MatchesRequest() =>
        Result is RunResult.Done && Targets.All(target => target.Outcome is TargetOutcome.Done);

    /// <summary>Returns the headline and the targets by outcome. The text can quote their errors.</summary>
    public string Describe()
    {
        var groups =
            from entry in Labels
            let targets = Targets.Where(target => target.Outcome == entry.Outcome).Select(Describe).ToList()
            where targets.Count > 0
            select $"{entry.Label}: {string.Join("; ", targets)}";
        var omitted = OmittedTargets > 0 ? $"{OmittedTargets} more are not listed" : null;
        var sentences = groups.Prepend(Headline).Append(omitted).OfType<string>();
        return string.Join(' ', sentences.Select(sentence => $"{sentence}."));
    }

    /// <summary>Returns the run's error with the results of its targets, if some have their change.</summary>
    public string Explain(string error) =>
        Headline is null || Targets.Count == 0 || error.StartsWith(Headline, StringComparison.Ordinal)
            ? error
            : $"{error} {Describe()}";

    public static RunSummary NothingToDo(string? reason) =>
        new(RunResult.NothingToDo, reason is null ? "Nothing to do" : $"Nothing to do: {reason.TrimEnd('.')}", []);

    /// <param name="payload">The payload of an outcome in the audit log. That of an earlier release has no summary.</param>
    public static RunSummary? Read(JsonNode? payload) => payload?[Field]?.Deserialize(SafetyJson.Default.RunSummary);

    internal void Write(JsonObject payload) =>
        payload[Field] = JsonSerializer.SerializeToNode(this, SafetyJson.Default.RunSummary);

    internal static int GetRank(TargetOutcome outcome) => Array.FindIndex(Labels, entry => entry.Outcome == outcome);

    /// <summary>Returns the summary of a run whose unknown outcome has turned out to be a failure.</summary>
    internal RunSummary AsFailure() =>
        this with
        {
            Result = Headline is null ? RunResult.Failed : RunResult.PartlyDone,
        };

    private static string Describe(TargetResult target) =>
        target.Detail is null ? target.Target : $"{target.Target}: {target.Detail.TrimEnd('.')}";
}
