using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// A complaint can be about an earlier time, such as the last boot, or about the present. Both are diagnosed, and one of
/// them leads the answer.
/// </summary>
internal static class DiagnosisCombiner
{
    /// <param name="request">The complaint.</param>
    /// <param name="past">The diagnosis for the earlier time.</param>
    /// <param name="present">The diagnosis for now.</param>
    /// <param name="age">How long ago the earlier time is.</param>
    public static DiagnosisResult Combine(
        DiagnosisRequest request,
        DiagnosisResult past,
        DiagnosisResult present,
        TimeSpan age
    )
    {
        var isRecent = age <= JournalQuery.History;
        var isOutage = request.Symptom is Symptom.NodeDown or Symptom.Stopped;
        var isGuest = ResourceRef.Parse(request.Target).Kind is ResourceKind.Guest;
        var isAboutPast =
            request.At is not null || request.Symptom is Symptom.Rebooted || (isRecent && (isOutage || isGuest));
        var mayExplainPresent = past.Cause is not Causes.RequestedReboot && (isRecent || isOutage);
        var hasSameCause = present.Cause == past.Cause;
        var includesPast = past.Evidence.Count == 0 ? hasSameCause : !past.Evidence.Except(present.Evidence).Any();
        var leadsWithPast = (past.Cause, present.Cause) switch
        {
            // The present diagnosis has the same cause, and may have more.
            (not null, not null) when hasSameCause && includesPast => false,
            (Causes.RequestedReboot, not null) => request.Symptom is Symptom.Rebooted,
            (not null, not null) or (null, null) => isAboutPast,
            (not null, null) => isAboutPast || mayExplainPresent,
            (null, not null) => false,
        };
        if (!leadsWithPast)
        {
            var note = past switch
            {
                { Cause: null } when request.At is not null =>
                    " This is the present state. Nothing was found for the earlier time.",
                { Cause: not null } when isAboutPast && !includesPast => $" Earlier: {past.Summary}",
                _ => "",
            };
            return present with { Summary = present.Summary + note };
        }

        var hasOtherCause = present.Cause is not null && !hasSameCause;
        var lines = present.Cause is null ? present.Evidence.Except(past.Evidence).Select(UnusualLines.Describe) : [];
        return past with
        {
            Summary = hasOtherCause ? $"{past.Summary} Now: {present.Summary}" : past.Summary,
            Unusual = request.At is null
                ? [.. (present.Unusual ?? []).Concat(lines).Union(past.Unusual ?? [])]
                : past.Unusual,
        };
    }
}
