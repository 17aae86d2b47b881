using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>
/// Updates the buttons of sent messages, wherever their subjects were changed, and reports the results of approved plans.
/// </summary>
internal sealed class PromptRefresher(
    PromptStore prompts,
    MessengerLinkStore links,
    ButtonSelector selector,
    PromptSender sender,
    ProblemService problems,
    SafetyKernel kernel,
    TimeProvider time
)
{
    /// <summary>After this time, a prompt without a message ID belongs to a message that could not be sent.</summary>
    private static readonly TimeSpan SendTimeout = TimeSpan.FromMinutes(5);

    /// <summary>How long after a start fixes may still be missing, and the gate may find out how an interrupted run ended.</summary>
    private static readonly TimeSpan ReconciliationTime = TimeSpan.FromMinutes(1);

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    /// <summary>Returns whether there were any prompts, in which case it must run again soon.</summary>
    public async Task<bool> RefreshAsync(MessengerBot bot, CancellationToken cancellationToken)
    {
        var all = await prompts.ListAsync(cancellationToken);
        var users = all.Count == 0 ? [] : await links.ListAsync(cancellationToken);
        // A user can open one plan several times, and still gets its result once.
        foreach (var group in all.GroupBy(prompt => (prompt.UserName, prompt.ChatId, prompt.Kind, prompt.SubjectId)))
        {
            var user = users.FirstOrDefault(u =>
                !u.IsSuspended && u.Name == group.Key.UserName && u.ChatId == group.Key.ChatId
            );
            List<PromptRow> closed = [];
            foreach (var prompt in group)
            {
                if (!await UpdateButtonsAsync(bot, user, prompt, cancellationToken))
                {
                    closed.Add(prompt);
                }
            }

            if (user is not null && closed.Count == group.Count())
            {
                await SendRenewedPlanAsync(bot, user, closed[0], cancellationToken);
            }

            if (closed.Count > 0 && (user is null || await TryFinishAsync(bot, user, closed, cancellationToken)))
            {
                await prompts.DeleteAsync(closed.ConvertAll(prompt => prompt.Id), cancellationToken);
            }
        }

        return all.Count > 0;
    }

    /// <summary>Returns whether the message still has buttons.</summary>
    private async Task<bool> UpdateButtonsAsync(
        MessengerBot bot,
        LinkedUser? user,
        PromptRow prompt,
        CancellationToken cancellationToken
    )
    {
        if (prompt.MessageId is not { } messageId)
        {
            return time.GetUtcNow() - prompt.CreatedAt < SendTimeout;
        }

        // A prompt without buttons is deleted, so a problem that is only not loaded yet must keep them.
        if (user is not null && prompt.Kind is PromptKind.Problem && MayBeUnloaded(prompt))
        {
            return true;
        }

        var buttons = user is null ? [] : await selector.SelectAsync(bot, user, prompt, cancellationToken);
        var labels = PromptStore.FormatLabels(buttons);
        if (labels != prompt.Labels)
        {
            await bot.SetButtonsAsync(prompt.ChatId, messageId, buttons, cancellationToken);
            await prompts.SetLabelsAsync(prompt.Id, labels, cancellationToken);
        }

        return buttons.Count > 0;
    }

    /// <summary>Follows a plan that is no longer true with the one that has replaced it.</summary>
    private async Task SendRenewedPlanAsync(
        MessengerBot bot,
        LinkedUser user,
        PromptRow closed,
        CancellationToken cancellationToken
    )
    {
        using var scope = AmbientScope.Enter(user.Scope);
        var approval =
            closed.Kind is PromptKind.Plan && user.IsOperator ? kernel.Approvals.Find(closed.SubjectId) : null;
        if (approval is not { State: ApprovalState.Requested, Plan.WhatChanged: not null })
        {
            return;
        }

        try
        {
            await sender.SendPlanAsync(bot, user, approval, cancellationToken);
        }
        catch (MessengerException e) when (e.IsPermanent)
        {
            // The user has blocked the bot. The dashboard has the request.
        }
    }

    private bool MayBeUnloaded(PromptRow prompt) =>
        problems.Error is not null
        || (prompt.CreatedAt <= _startedAt && time.GetUtcNow() - _startedAt < ReconciliationTime);

    /// <summary>Reports the result if the user approved one of these plans. Returns false while it is not known yet.</summary>
    private async Task<bool> TryFinishAsync(
        MessengerBot bot,
        LinkedUser user,
        List<PromptRow> closed,
        CancellationToken cancellationToken
    )
    {
        using var scope = AmbientScope.Enter(user.Scope);
        var approval = closed[0].Kind is PromptKind.Plan ? kernel.Approvals.Find(closed[0].SubjectId) : null;
        var wasApprovedByUser =
            approval is { DecidedAt: not null, State: not (ApprovalState.Requested or ApprovalState.Denied) }
            && approval.DecidedBy == user.Name
            && closed.Exists(prompt => prompt.PlanDigest == approval.Seen);
        // The relay sends the outcomes of the user's current conversation.
        if (!wasApprovedByUser || approval!.Conversation == user.Link.ConversationId)
        {
            return true;
        }

        if (DescribeResult(approval) is not { } result)
        {
            return false;
        }

        try
        {
            await bot.SendAsync(user.ChatId, result, cancellationToken);
        }
        catch (MessengerException e) when (e.IsPermanent)
        {
            // The user has blocked the bot. The dashboard has the result.
        }

        return true;
    }

    private string? DescribeResult(Approval approval)
    {
        if (approval.Run is not { } run)
        {
            // Only a crash leaves an approval unused, and it then expires.
            return approval.State is ApprovalState.Approved
                ? null
                : $"Not run: {ApprovalMessageText.GetTitle(approval)}. The approval expired before the action started. Request it again.";
        }

        var outcome = kernel.Invoker.Find(run);
        var isPending =
            outcome is ToolOutcome.Running
            || (outcome is null or ToolOutcome.Unknown && time.GetUtcNow() - _startedAt < ReconciliationTime);
        return isPending ? null : OutcomeMessage.Describe(ApprovalMessageText.GetTitle(approval), outcome);
    }
}
