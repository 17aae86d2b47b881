namespace Jarvis.Safety;

/// <summary>The gate's rules for tools that are <see cref="Tool.IsGeneral"/>.</summary>
internal static class GeneralToolRules
{
    /// <summary>Returns the refusal of a caller that acts on an earlier approval, or that asks for one. Otherwise null.</summary>
    public static Verdict? CheckRequester(GateInput call) =>
        call.Tool.IsGeneral
        && (call.ScheduledTool is not null || call.Caller is Caller.Schedule or Caller.PowerPlan or Caller.Runbook)
            ? new(
                VerdictCode.DenyRole,
                "This action cannot run from a schedule or a runbook: each change needs its own approval."
            )
            : null;
}
