namespace Jarvis.Safety;

/// <summary>
/// The write budget limits what a caller does on its own. A call that waits for a user therefore costs only a part of it,
/// however many targets it has. A runbook's budget limits its attempts, so it is always charged in full.
/// </summary>
internal static class RequestBudget
{
    [Limit("Changes of the hourly write limit that one approval request uses, unless it is approved")]
    private const int MaxUnits = 5;

    public static GateInput Apply(GateInput call, SafetyGate gate)
    {
        if (call.BudgetUnits <= MaxUnits || call.Caller is Caller.Runbook)
        {
            return call;
        }

        var request = call with { MaxBudgetUnits = MaxUnits };
        return gate.Evaluate(request).Waits ? request : call;
    }
}
