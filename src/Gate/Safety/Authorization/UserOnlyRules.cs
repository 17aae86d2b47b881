namespace Jarvis.Safety;

/// <summary>The gate's rules for tools that are <see cref="ToolAttribute.UserOnly"/>. Each returns the refusal, or null.</summary>
internal static class UserOnlyRules
{
    private static Verdict NotAUser { get; } =
        new(VerdictCode.DenyRole, "Only a signed-in user can do this, in the dashboard or over REST.");

    /// <summary>A runbook that a user starts has that user as its caller, so the channel is checked too.</summary>
    public static Verdict? CheckRequester(Tool tool, Caller caller, string channel, DateTimeOffset now) =>
        tool.UserOnly && channel != Turn.RestChannel ? NotAUser : CheckUser(tool, caller, now);

    /// <summary>Checks the requester of each step of a job.</summary>
    public static Verdict? CheckSteps(PreparedToolCall call, Caller caller, string channel, DateTimeOffset now) =>
        call
            .Steps.Select((step, index) => CheckRequester(step.Call.Tool, caller, channel, now)?.ForStep(index))
            .FirstOrDefault(refusal => refusal is not null);

    /// <summary>Checks the user who requests or approves a call.</summary>
    public static Verdict? CheckUser(Tool? tool, Caller caller, DateTimeOffset now)
    {
        if (tool is not { UserOnly: true })
        {
            return null;
        }

        if (caller is not Caller.Operator user)
        {
            return NotAUser;
        }

        return now < user.BreakGlass?.Until
            ? new(VerdictCode.DenyRole, "This action is not available in break-glass mode. End break-glass first.")
            : null;
    }
}
