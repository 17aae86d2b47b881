namespace Jarvis.Safety;

/// <summary>The only case in which a job needs no approval: a user's assistant could send each step alone, right now.</summary>
internal static class RequestedJobRules
{
    /// <param name="job">The request for a job, which no other rule refuses.</param>
    /// <param name="evaluate">The gate's decision on a single call.</param>
    public static bool Covers(GateInput job, Func<GateInput, Verdict> evaluate) =>
        job.ConfirmsUnrequestedCalls
        && job.Steps.Count > 0
        && job.Steps.All(step => step.Tier <= Tier.Yellow && evaluate(step).Allows)
        && job.Steps.All(step => step.RequestedByUser || !step.IsDeferred)
        && job.BudgetLeft >= GetBudgetUnits(job)
        && !job.Steps.Any(MayBeInjected);

    /// <summary>Each step counts, because no user approves it.</summary>
    public static int GetBudgetUnits(GateInput job) => job.Steps.Sum(step => step.BudgetUnits);

    /// <summary>Even a step that only waits reserves its guest, which the same call alone would not.</summary>
    private static bool MayBeInjected(GateInput step) => step.Tainted && !step.RequestedByUser;
}
