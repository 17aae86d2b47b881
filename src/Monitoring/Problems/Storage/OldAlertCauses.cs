namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Compares causes by their evidence, for the first evaluation of an alert of data formats 1 to 3 whose text does not
/// contain its cause keys. That evaluation stores the keys.
/// </summary>
internal static class OldAlertCauses
{
    /// <summary>Whether the current evidence names a cause that the alert lacks. False if the alert names none.</summary>
    public static bool HasFurtherCause(Alert alert, IReadOnlyList<Evidence> current)
    {
        var known = ListCauses(alert.Kind, alert.Evidence).ToList();
        return known.Count > 0 && ListCauses(alert.Kind, current).Except(known).Any();
    }

    private static IEnumerable<string> ListCauses(string kind, IReadOnlyList<Evidence> evidence) =>
        kind switch
        {
            "disk" => evidence
                .Select(item => item.Label)
                .Where(label => label.EndsWith(" used", StringComparison.Ordinal)),

            // A label starts with the pool's name or the disk's path.
            "disk-health" or "pool-health" => evidence
                .Where(item => item.Kind is not (EvidenceKind.Cause or EvidenceKind.Advice))
                .Select(item => item.Label.Split(' ')[0]),

            // The text of another error starts with its cause, and goes on with advice.
            "journal-error" or "task-failed" => evidence
                .Where(item => item.Label is "cause" or "other error")
                .Select(item => item.Value.Split(". ")[0].TrimEnd('.')),
            _ => [],
        };
}
