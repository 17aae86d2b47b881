using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations;

/// <summary>The outcome for each guest, in processing order.</summary>
public sealed record BulkReport(IReadOnlyList<BulkStep> Guests)
{
    internal string Describe() =>
        string.Join(
            ' ',
            Guests
                .GroupBy(g => g.Outcome)
                .Select(group =>
                    $"{char.ToUpperInvariant(group.Key[0])}{group.Key[1..]}: {string.Join(", ", group.Select(DescribeStep))}."
                )
        );

    private static string DescribeStep(BulkStep step) =>
        step.Outcome is BulkStep.Failed or BulkStep.Unknown
            ? $"{ResourceRef.FormatGuest(step.Name, step.Vmid)}: {step.Detail?.TrimEnd('.')}"
            : ResourceRef.FormatGuest(step.Name, step.Vmid);
}

/// <summary>The outcome for one guest. <c>detail</c> is the UPID of its task, or the error message.</summary>
public sealed record BulkStep([Unit(UnitKind.GuestId)] int Vmid, string Name, string Outcome, string? Detail)
{
    internal const string Done = "done";
    internal const string Failed = "failed";
    internal const string Unknown = "unknown";
    internal const string Skipped = "left alone";

    /// <summary>Throws with the message if any outcome is unknown or failed. An unknown outcome takes precedence.</summary>
    internal static void ThrowIfUnsuccessful(IReadOnlyList<string> outcomes, string message)
    {
        if (outcomes.Contains(Unknown))
        {
            throw new OutcomeUnknownException(message);
        }

        if (outcomes.Contains(Failed))
        {
            throw new TaskFailedException(message);
        }
    }
}
