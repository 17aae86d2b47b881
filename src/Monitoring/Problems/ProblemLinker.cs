namespace Jarvis.Monitoring.Problems;

/// <summary>Links a new alert to the problem that it belongs to.</summary>
internal static class ProblemLinker
{
    /// <summary>How soon a problem must return to count as the same one.</summary>
    [Limit("Time in which a problem that returns counts as the same problem")]
    public static readonly TimeSpan RecurrenceWindow = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Returns the alert with the ID and silence of an open or recently cleared problem of its family and target, or
    /// unchanged if there is none.
    /// </summary>
    public static Alert Link(Alert alert, IReadOnlyList<Alert> open, IReadOnlyList<Alert> cleared)
    {
        var subject = ProblemGroup.GetSubject(alert.Kind, alert.Target);
        var earlier = open.FirstOrDefault(IsSameSubject)
            ?? cleared.FirstOrDefault(a =>
                IsSameSubject(a) && a.Cause is null && alert.RaisedAt - a.ClearedAt < RecurrenceWindow
            );
        if (earlier is null)
        {
            return alert;
        }

        if (earlier.Cause is not null)
        {
            earlier = ProblemGroup.FindRoot(earlier, open.ToDictionary(a => a.Id, StringComparer.Ordinal));
        }

        return Join(alert, earlier, alert.RaisedAt);

        bool IsSameSubject(Alert other) =>
            other.Target == alert.Target && ProblemGroup.GetSubject(other.Kind, other.Target) == subject;
    }

    /// <summary>
    /// Links an alert that no longer has a cause. What remains of a group, such as the last guest of a failing backup job,
    /// continues the group's problem.
    /// </summary>
    public static Alert Release(Alert alert, Alert? endingParent, IReadOnlyList<Alert> open, DateTimeOffset now)
    {
        var subject = ProblemGroup.GetSubject(alert.Kind, alert.Target);
        var earlier =
            endingParent is not null && ProblemKind.Get(endingParent.Kind).Family == subject.Family
                ? endingParent
                : open.FirstOrDefault(other =>
                    other.Cause is null
                    && other.Cluster == alert.Cluster
                    && ProblemGroup.GetSubject(other.Kind, other.Target) == subject
                );
        return earlier is null ? alert : Join(alert, earlier, now);
    }

    private static Alert Join(Alert alert, Alert earlier, DateTimeOffset now)
    {
        var linked = alert with { ProblemId = earlier.ProblemId };
        if (earlier.SilencedBy is not null && earlier.SilencedUntil > now)
        {
            linked = linked with
            {
                SilencedUntil = earlier.SilencedUntil,
                SilencedBy = earlier.SilencedBy,
                SilenceReason = earlier.SilenceReason,
            };
        }

        // An acknowledgement does not cover a problem that has returned or become worse.
        return earlier.IsOpen && alert.Severity <= earlier.Severity
            ? linked with
            {
                AcknowledgedBy = earlier.AcknowledgedBy,
                AcknowledgeReason = earlier.AcknowledgeReason,
            }
            : linked;
    }
}
