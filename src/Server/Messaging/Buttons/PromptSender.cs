using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Sends plans and problems with their buttons.</summary>
internal sealed class PromptSender(
    PromptStore prompts,
    ButtonSelector selector,
    FixApprovals fixes,
    LiveClusters clusters,
    OutputSignal outputSignal,
    SafetyKernel kernel
)
{
    public Task SendPlanAsync(MessengerBot bot, LinkedUser user, Approval approval, CancellationToken cancellationToken)
    {
        var prompt = prompts.Create(user, PromptKind.Plan, approval.Id);
        prompt.PlanDigest = ApprovalMessageText.CanShow(approval) ? approval.Seen : null;
        var text = ApprovalMessageText.Describe(approval, fixes.FindCaution(approval));
        if (approval.Plan.Steps is not null && text.Length > bot.Messenger.MaxTextLength)
        {
            prompt.PlanDigest = null;
            var link = bot.CreateLink(DashboardLinks.Approval(approval.Id));
            text = MessengerText.JoinLines(ApprovalMessageText.DescribeLongJob(approval), link);
        }
        else if (Approvals.GetMessengerRefusal(approval, user.CreateCaller(bot)) is { } refusal)
        {
            var passphraseNote = approval.KeywordRequired ? " Never send the approval passphrase here." : "";
            text = MessengerText.JoinLines(
                text,
                refusal.Why + passphraseNote,
                bot.CreateLink(DashboardLinks.Approval(approval.Id))
            );
        }

        return SendAsync(bot, user, prompt, text, cancellationToken);
    }

    public Task SendProblemAsync(
        MessengerBot bot,
        LinkedUser user,
        Problem problem,
        CancellationToken cancellationToken
    )
    {
        var text = MessengerText.JoinLines(
            $"{problem.Level}: {problem.Summary}",
            problem.Cause is { } cause ? $"Cause: {cause}" : null,
            problem.Cluster is { } key ? $"Cluster: {clusters.Find(key)?.Entry.Name ?? key}" : null,
            problem.Fix is { State: ProblemFixState.Manual, Advice.Length: > 0 }
                ? $"What to do: {problem.Fix.Advice}"
                : null
        );
        var prompt = prompts.Create(user, PromptKind.Problem, problem.Id);
        return SendAsync(bot, user, prompt, PlainText.ForUsers(text, kernel.Redacted), cancellationToken);
    }

    private async Task SendAsync(
        MessengerBot bot,
        LinkedUser user,
        PromptRow prompt,
        string text,
        CancellationToken cancellationToken
    )
    {
        var buttons = await selector.SelectAsync(bot, user, prompt, cancellationToken);
        if (buttons.Count == 0)
        {
            await bot.SendAsync(user.ChatId, text, cancellationToken);
            return;
        }

        await prompts.SaveAsync(prompt, buttons, cancellationToken);
        outputSignal.Set();
        var messageId = await bot.SendAsync(user.ChatId, text, buttons, cancellationToken);
        await prompts.SetMessageAsync(prompt.Id, messageId, CancellationToken.None);
    }
}
