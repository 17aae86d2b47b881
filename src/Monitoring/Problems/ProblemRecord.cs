using System.Collections.Immutable;

namespace Jarvis.Monitoring.Problems;

/// <summary>The stored state of an open problem. Its fixes are the incidents that have its ID.</summary>
/// <param name="Id">The ID of its first alert.</param>
/// <param name="Alerts">The IDs of the open alerts that <see cref="ProblemLinker"/> has assigned to it.</param>
/// <param name="Attention">By target, because a user with a scope can act only for some targets of a problem.</param>
internal sealed record ProblemRecord(
    string Id,
    IReadOnlyList<string> Alerts,
    IReadOnlyDictionary<string, Attention> Attention
)
{
    /// <summary>Returns the problems that an event of an alert changes. One without alerts has ended.</summary>
    /// <param name="previous">The alert before the event, or null.</param>
    /// <param name="alert">The alert in the event.</param>
    /// <param name="find">Finds an open problem by its ID.</param>
    public static IEnumerable<ProblemRecord> Apply(Alert? previous, Alert alert, Func<string, ProblemRecord?> find)
    {
        var hasLeft = previous is { IsOpen: true } && (!alert.IsOpen || previous.ProblemId != alert.ProblemId);
        if (hasLeft && find(previous!.ProblemId) is { } left)
        {
            yield return left with
            {
                Alerts = [.. left.Alerts.Where(id => id != alert.Id)],
            };
        }

        if (alert.IsOpen)
        {
            var joined = find(alert.ProblemId);
            var attention = joined?.Attention.ToImmutableSortedDictionary(StringComparer.Ordinal)
                ?? ImmutableSortedDictionary.Create<string, Attention>(StringComparer.Ordinal);
            yield return new(
                alert.ProblemId,
                [.. (joined?.Alerts ?? []).Union([alert.Id])],
                attention.SetItem(alert.Target, Problems.Attention.From(alert))
            );
        }
    }
}

/// <summary>The acknowledgement and the silence that users have given a problem.</summary>
internal sealed record Attention(
    string? AcknowledgedBy = null,
    string? AcknowledgeReason = null,
    DateTimeOffset? SilencedUntil = null,
    string? SilencedBy = null,
    string? SilenceReason = null
)
{
    public static Attention From(Alert alert) =>
        new(
            alert.AcknowledgedBy,
            alert.AcknowledgeReason,
            alert.SilencedBy is null ? null : alert.SilencedUntil,
            alert.SilencedBy,
            alert.SilenceReason
        );

    /// <summary>A silence that the autonomy level set depends on the alert's runbook, and stays unless a user's replaces it.</summary>
    public Alert ApplyTo(Alert alert) =>
        From(alert) == this
            ? alert
            : alert with
            {
                AcknowledgedBy = AcknowledgedBy,
                AcknowledgeReason = AcknowledgeReason,
                SilencedUntil = SilencedBy is null && alert.SilencedBy is null ? alert.SilencedUntil : SilencedUntil,
                SilencedBy = SilencedBy,
                SilenceReason = SilenceReason,
            };
}
