using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// The gate's rules for <see cref="Caller.PowerPlan"/>. A power plan is checked like a schedule, except that it chooses
/// the step of its approved call.
/// </summary>
internal static class PowerPlanRules
{
    public const string ToolName = "run_power_plan";
    private const string StepArgument = "step";

    /// <summary>Only a power plan can call its tool, and it can call no other. Returns the refusal, or null.</summary>
    public static Verdict? CheckCaller(Tool tool, Caller caller) =>
        (tool.PowerPlanOnly, caller is Caller.PowerPlan) switch
        {
            (true, false) => new(VerdictCode.DenyRole, "Only an approved power plan can run this action."),
            (false, true) => new(VerdictCode.DenyRole, "A power plan can run only its approved steps."),
            _ => null,
        };

    /// <summary>Returns a power plan as a schedule of the step that it has chosen. Other callers are returned as they are.</summary>
    public static Caller AsSchedule(Caller caller, PreparedToolCall call)
    {
        if (caller is not Caller.PowerPlan plan)
        {
            return caller;
        }

        var arguments = JsonNode.Parse(plan.Approval.Arguments)!;
        if (JsonNode.Parse(call.CanonicalArguments)![StepArgument] is { } step)
        {
            arguments[StepArgument] = step.DeepClone();
        }

        return new Caller.Schedule
        {
            Id = plan.Id,
            Owner = plan.Owner,
            Role = plan.Role,
            Access = plan.Access,
            Terms = ScheduleTerms.PowerPlan,
            Approval = plan.Approval with { Arguments = arguments.ToJsonString() },
        };
    }
}
