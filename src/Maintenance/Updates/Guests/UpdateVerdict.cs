using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Updates;

/// <summary>The two verifications of an update. <c>Checks</c> is null for a guest without service checks.</summary>
internal sealed record UpdateVerdict(GuestVerification? Checks, ComparisonResult Comparison)
{
    /// <summary>
    /// Whether something that the update touched keeps failing. A service check on something unknown counts only if no
    /// other failure explains it.
    /// </summary>
    public bool PointsToUpdate =>
        Comparison
            .Failures.Concat(Checks?.Failures ?? [])
            .Any(failure =>
                Comparison.IsEvidence(failure) ?? (Comparison.Failures.Count == 0 && !Comparison.HasStoppedItems)
            );

    /// <summary>The worse of the two results. Null if nothing could verify the update, or if something is stopped.</summary>
    public ServiceCheckStatus? Status
    {
        get
        {
            ServiceCheckStatus?[] order =
            [
                ServiceCheckStatus.Failing,
                ServiceCheckStatus.Unknown,
                ServiceCheckStatus.Passing,
            ];
            var worst = Array.Find(order, status => Checks?.Status == status || Comparison.Status == status);
            return worst is ServiceCheckStatus.Passing && Comparison.HasStoppedItems ? null : worst;
        }
    }

    /// <param name="passing">The sentence for service checks that pass.</param>
    public string Describe(string passing = "The service checks pass.") =>
        UpdateText.JoinSentences(
            Checks?.Status is ServiceCheckStatus.Passing ? passing : Checks?.Detail,
            Comparison.Detail
        );
}
