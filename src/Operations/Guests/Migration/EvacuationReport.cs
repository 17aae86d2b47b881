using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The outcome for each guest of a node, in migration order.</summary>
public sealed record EvacuationReport(string Node, IReadOnlyList<EvacuationStep> Guests)
{
    /// <summary>Migrates the guests of an evacuation back.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UndoCall? Undo { get; init; }

    /// <summary>Ends a longer run, of which these migrations are a step, unless all of them are done.</summary>
    internal void RequireDone()
    {
        var message =
            string.Join(' ', Guests.Select(g => $"{ResourceRef.FormatGuest(g.Name, g.Vmid)}: {DescribeOutcome(g)}."))
            + DescribeDeletions();
        if (Guests.Any(g => g.Outcome is EvacuationStep.Unknown))
        {
            throw new OutcomeUnknownException(message);
        }

        if (Guests.Any(g => g.Outcome is not EvacuationStep.Done))
        {
            throw new TaskFailedException(message);
        }
    }

    /// <summary>Returns a sentence with a leading space, or nothing if no snapshot was deleted.</summary>
    internal string DescribeDeletions()
    {
        var deleted = Guests
            .SelectMany(
                g => g.DeletedSnapshots ?? [],
                (g, name) => $"{name} of {ResourceRef.FormatGuest(g.Name, g.Vmid)}"
            )
            .ToList();
        return deleted.Count == 0
            ? ""
            : $" Deleted {Plural.Format(deleted.Count, "snapshot")}: {string.Join(", ", deleted)}.";
    }

    private static string DescribeOutcome(EvacuationStep step) =>
        step switch
        {
            { Outcome: EvacuationStep.Done } => $"{step.Outcome}, now on {step.Target}",
            { Detail: { } detail } => $"{step.Outcome}: {detail.TrimEnd('.')}",
            _ => step.Outcome,
        };
}

/// <summary>
/// The outcome and target node of one guest. <c>detail</c> is the UPID of its task, or the error message.
/// </summary>
public sealed record EvacuationStep(
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    string? Target,
    string Outcome,
    string? Detail
)
{
    internal const string Done = "done";
    internal const string Failed = "failed";
    internal const string Unknown = "unknown";
    internal const string Skipped = "left alone";

    /// <summary>The snapshots of Jarvis that were deleted, because they blocked the migration.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? DeletedSnapshots { get; init; }

    internal TargetResult ToResult()
    {
        var label = ResourceRef.FormatGuest(Name, Vmid);
        var deleted = DeletedSnapshots is null ? "" : $", after deleting {string.Join(", ", DeletedSnapshots)}";
        return Outcome switch
        {
            Done => TargetResult.Done(label, $"now on {Target}{deleted}"),
            Failed => TargetResult.Failed(label, Detail!),
            Unknown => TargetResult.Unknown(label, Detail!),
            _ => TargetResult.Skipped(label, Detail),
        };
    }
}
