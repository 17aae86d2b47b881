using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Keeps other calls off the guests that an unfinished job still needs.</summary>
internal static class JobReservations
{
    private const int MaxTitleLength = 160;

    /// <summary>
    /// Returns the call with a warning for each job that it affects, and with a state error if it would change a
    /// reserved guest. Call it in the transaction that starts the call.
    /// </summary>
    public static PreparedToolCall Check(SafetyTransaction transaction, PreparedToolCall call, Caller caller)
    {
        if (call.Schedule is not null || call.Tool.OnlyReads || call.Tool.ChangesNothing)
        {
            return call;
        }

        var changed = call.Targets.Where(touched => touched.Effect > Effect.Reads).ToList();
        var direct = changed.ConvertAll(touched => touched.State);
        var dependents = changed.Where(t => t.Effect >= Effect.Interrupts).SelectMany(t => t.State.Holds).ToList();
        foreach (var job in transaction.Jobs.ListUnfinished())
        {
            var reserved = job.Reserved.ToHashSet();
            if (direct.Concat(dependents).FirstOrDefault(state => reserved.Contains(state.Target)) is not { } guest)
            {
                continue;
            }

            var text = $"{Describe(job, caller)} is still working on {ProtectedTargets.Describe(guest)}.";
            var warning = new PlanWarning($"{text} This action can stop that job.") { Cause = CauseCode.RunInProgress };
            call = call with { Surroundings = [warning, .. call.Surroundings] };

            // A battery does not wait.
            if (direct.Contains(guest) && caller is not Caller.PowerPlan)
            {
                call = call.Blocked($"{text} Wait for the job to end, or cancel it.", CauseCode.RunInProgress);
            }
        }

        return call;
    }

    /// <summary>The title is only for callers that may see the job, and untrusted text must not reach a model through it.</summary>
    private static string Describe(StoredJob job, Caller caller)
    {
        var isVisible = ToolInvoker.CanAccess(caller, job.Caller.Actor) || caller.Person == job.Caller.Person;
        var isTrusted = job.Sources.Count == 0 && job.Caller is not (Caller.ApiKey or Caller.McpClient);
        var canQuote = isVisible && (isTrusted || caller is Caller.Operator || caller.Actor == job.Caller.Actor);
        return canQuote && JsonNode.Parse(job.Arguments)!["title"] is { } title
            ? $"The job “{PlainText.Shown($"{title}", MaxTitleLength)}”"
            : "Another job";
    }
}
