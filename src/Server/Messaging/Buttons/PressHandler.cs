using Jarvis.Gate.Hosting;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Runs the action of a pressed button. The <see cref="PromptRefresher"/> then updates the buttons.</summary>
internal sealed class PressHandler(
    PromptStore prompts,
    ButtonSelector selector,
    PromptSender sender,
    ProblemActions problemActions,
    ProposedFixSource fixes,
    SafetyKernel kernel,
    OutputSignal outputSignal,
    TimeProvider time
)
{
    private const string Outdated = "This button is no longer valid. Send /problems for the current state.";

    public async Task HandleAsync(
        MessengerBot bot,
        LinkedUser user,
        ButtonPress press,
        CancellationToken cancellationToken
    )
    {
        await bot.ConfirmPressAsync(press.PressId, cancellationToken);
        var data = ButtonSelector.ParseData(press.Data);
        var prompt = data is null ? null : await prompts.FindAsync(data.Value.PromptId, cancellationToken);
        if (prompt is null || !IsPressOf(prompt, user, press))
        {
            await bot.SetButtonsAsync(user.ChatId, press.MessageId, [], cancellationToken);
            await bot.SendAsync(user.ChatId, Outdated, cancellationToken);
            return;
        }

        try
        {
            if (await RunAsync(bot, user, prompt, data!.Value.Action, cancellationToken) is { } reply)
            {
                await bot.SendAsync(user.ChatId, reply, cancellationToken);
            }
        }
        catch (Exception e) when (e is StoreUnavailableException or EventStoreUnavailableException)
        {
            await bot.SendAsync(
                user.ChatId,
                "Cannot do this now: Jarvis's database is unavailable. Try again later.",
                cancellationToken
            );
        }
        finally
        {
            outputSignal.Set();
        }
    }

    private bool IsPressOf(PromptRow prompt, LinkedUser user, ButtonPress press) =>
        prompt.UserName == user.Name
        && prompt.ChatId == press.ChatId
        && (prompt.MessageId is null || prompt.MessageId == press.MessageId)
        && !selector.HasExpired(prompt);

    /// <summary>Returns the reply, or null if another message answers the press.</summary>
    private async Task<string?> RunAsync(
        MessengerBot bot,
        LinkedUser user,
        PromptRow prompt,
        ButtonAction action,
        CancellationToken cancellationToken
    )
    {
        // The gate checks and audits every decision, also one that it refuses.
        if (prompt.Kind is PromptKind.Plan && action is ButtonAction.Approve or ButtonAction.Deny)
        {
            return await DecideAsync(user.CreateCaller(bot), prompt, action, cancellationToken);
        }

        if (!user.IsOperator)
        {
            return "This button requires the operator role.";
        }

        var buttons = await selector.SelectAsync(bot, user, prompt, cancellationToken);
        if (!buttons.Any(button => button.Data == ButtonSelector.FormatData(prompt, action)))
        {
            return Outdated;
        }

        if (prompt.Kind is PromptKind.Request)
        {
            return await SendPlanAsync(bot, user, kernel.Approvals.Find(prompt.SubjectId), cancellationToken);
        }

        return await selector.FindProblemAsync(prompt, cancellationToken) is { } problem
            ? await RunOnProblemAsync(bot, user, problem, action, cancellationToken)
            : Outdated;
    }

    private async Task<string?> RunOnProblemAsync(
        MessengerBot bot,
        LinkedUser user,
        Problem problem,
        ButtonAction action,
        CancellationToken cancellationToken
    )
    {
        var reason = $"via {bot.Messenger.Title}";
        switch (action)
        {
            case ButtonAction.Acknowledge:
                return await problemActions.AcknowledgeAsync(problem.Id, user.Name, reason, cancellationToken)
                    ? $"Acknowledged: {problem.TrustedTitle}."
                    : Outdated;
            case ButtonAction.Silence:
                var until = time.GetUtcNow().AddHours(ButtonSelector.SilenceHours);
                return await problemActions.SilenceAsync(problem.Id, until, user.Name, reason, cancellationToken)
                    ? $"Silenced for {ButtonSelector.SilenceHours} hours: {problem.TrustedTitle}."
                    : Outdated;
            case ButtonAction.ReviewFix when problem.IncidentId is { } incidentId:
                var request = await fixes.RequestApprovalAsync(incidentId, user.Name, cancellationToken);
                return request.Error is { } error
                    ? $"Cannot plan the fix. {kernel.Redacted(error.Detail)}"
                    : await SendPlanAsync(bot, user, request.Value, cancellationToken);
            default:
                return Outdated;
        }
    }

    private async Task<string?> SendPlanAsync(
        MessengerBot bot,
        LinkedUser user,
        Approval? approval,
        CancellationToken cancellationToken
    )
    {
        if (approval is null)
        {
            return Outdated;
        }

        await sender.SendPlanAsync(bot, user, approval, cancellationToken);
        return null;
    }

    private async Task<string?> DecideAsync(
        Caller.Messenger caller,
        PromptRow prompt,
        ButtonAction action,
        CancellationToken cancellationToken
    )
    {
        Decision decision =
            action is ButtonAction.Approve
                ? new Decision.Approve(prompt.PlanDigest, AnswerAtOnce: true)
                : new Decision.Deny();
        var outcome = await kernel.Approvals.DecideAsync(prompt.SubjectId, decision, caller, cancellationToken);
        return outcome switch
        {
            ToolOutcome.Refused { Denied: true } => "Denied. The action was not run.",
            ToolOutcome.Refused { Summary: { } summary } => $"{summary.Headline}.",
            // The new plan follows as its own message.
            ToolOutcome.Refused { Cause: CauseCode.TargetsChanged } => "Not run, because the plan has changed.",
            ToolOutcome.Refused refused => $"Refused: {kernel.Redacted(refused.Why)}",
            ToolOutcome.Running => "Approved. Running…",
            // The result follows as its own message.
            _ => null,
        };
    }
}
