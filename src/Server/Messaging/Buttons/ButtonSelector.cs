using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

internal enum ButtonAction
{
    ReviewFix,
    Acknowledge,
    Silence,
    ReviewRequest,
    Approve,
    Deny,
}

/// <summary>Determines the buttons that a prompt has now, from the state of its subject and the user's access.</summary>
internal sealed class ButtonSelector(
    ProblemService problems,
    ProposedFixSource fixes,
    SafetyKernel kernel,
    TimeProvider time
)
{
    public const int SilenceHours = 8;
    private const int MaxFixLength = 50;

    [Limit("Lifetime of a button in Telegram")]
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    /// <summary>Reads a button's data. Returns null if it is not valid.</summary>
    public static (string PromptId, ButtonAction Action)? ParseData(string data) =>
        data.Split(':') is [var id, var name] && Enum.TryParse<ButtonAction>(name, out var action)
            ? (id, action)
            : null;

    public static string FormatData(PromptRow prompt, ButtonAction action) => $"{prompt.Id}:{action}";

    public bool HasExpired(PromptRow prompt) => time.GetUtcNow() - prompt.CreatedAt > Lifetime;

    public async Task<IReadOnlyList<MessageButton>> SelectAsync(
        MessengerBot bot,
        LinkedUser user,
        PromptRow prompt,
        CancellationToken cancellationToken
    )
    {
        if (!user.IsOperator || HasExpired(prompt))
        {
            return [];
        }

        using var scope = AmbientScope.Enter(user.Scope);
        var actions =
            prompt.Kind is PromptKind.Problem
                ? SelectForProblem(await FindProblemAsync(prompt, cancellationToken), user)
                : SelectForApproval(prompt, user.CreateCaller(bot));
        return [.. actions.Select(entry => new MessageButton(entry.Label, FormatData(prompt, entry.Action)))];
    }

    /// <summary>Returns the prompt's problem if it is open and in the current scope.</summary>
    public async Task<Problem?> FindProblemAsync(PromptRow prompt, CancellationToken cancellationToken)
    {
        var open = await problems.ListOpenAsync(null, cancellationToken);
        return open.FirstOrDefault(problem => problem.Id == prompt.SubjectId);
    }

    private static string GetApproveLabel(Approval approval) =>
        approval.Plan.AsksForFileConsent switch
        {
            { IsOnlyReason: true, Recipient.IsKey: true } => "Allow for one hour",
            { IsOnlyReason: true } => "Allow for this conversation",
            _ => "Approve",
        };

    private IEnumerable<(ButtonAction Action, string Label)> SelectForProblem(Problem? problem, LinkedUser user)
    {
        if (problem is null || (problem.AlertId ?? problem.IncidentId) is null)
        {
            yield break;
        }

        if (
            user.CanReviewFixes
            && fixes.List().FirstOrDefault(fix => fix.IncidentId == problem.IncidentId) is { } proposed
        )
        {
            yield return (
                ButtonAction.ReviewFix,
                $"Review fix: {PlainText.Shown(kernel.Redacted(proposed.Description).TrimEnd('.'), MaxFixLength)}"
            );
        }

        if (problem.AcknowledgedBy is null)
        {
            yield return (ButtonAction.Acknowledge, "Acknowledge");
        }

        if (problem.SilencedUntil is null)
        {
            yield return (ButtonAction.Silence, $"Silence for {SilenceHours} hours");
        }
    }

    private IEnumerable<(ButtonAction Action, string Label)> SelectForApproval(
        PromptRow prompt,
        Caller.Messenger caller
    )
    {
        if (kernel.Approvals.Find(prompt.SubjectId) is not { State: ApprovalState.Requested } approval)
        {
            yield break;
        }

        if (prompt.Kind is PromptKind.Request)
        {
            yield return (ButtonAction.ReviewRequest, "Review request");
            yield break;
        }

        // A user has edited the request since this plan was sent.
        if (prompt.PlanDigest is not null && prompt.PlanDigest != approval.Seen)
        {
            yield break;
        }

        if (prompt.PlanDigest is not null && Approvals.GetMessengerRefusal(approval, caller) is null)
        {
            yield return (ButtonAction.Approve, GetApproveLabel(approval));
        }

        yield return (ButtonAction.Deny, "Deny");
    }
}
