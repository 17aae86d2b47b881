using Jarvis.Assistant.Chat;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Sends the new answers and outcomes of each linked user's conversation, with their charts and plans.</summary>
internal sealed partial class ConversationRelay(
    MessengerLinkStore links,
    ConversationStore conversations,
    MetricChartFactory charts,
    PromptSender prompts,
    PromptStore promptStore,
    ProposedFixSource fixes,
    ActionHistoryRecorder actionHistory,
    SafetyKernel kernel,
    ILogger<ConversationRelay> log
)
{
    private const int MaxCharts = 3;
    private const int MaxProposalLength = 300;
    private const int MaxAnswerLength = 12_000;

    public async Task SendNewLinesAsync(MessengerBot bot, CancellationToken cancellationToken)
    {
        foreach (var user in await links.ListAsync(cancellationToken))
        {
            if (!user.IsSuspended && user.Link.ConversationId is { } id)
            {
                using var scope = AmbientScope.Enter(user.Scope);
                await SendNewLinesAsync(bot, user, id, cancellationToken);
            }
        }
    }

    private async Task SendNewLinesAsync(
        MessengerBot bot,
        LinkedUser user,
        string id,
        CancellationToken cancellationToken
    )
    {
        var lines = await conversations.GetLinesAsync(user.Name, id, all: false, cancellationToken) ?? [];
        foreach (var line in lines.Where(line => line.Number > user.Link.RelayedLine))
        {
            if (line.Role is not "user")
            {
                await SendLineAsync(bot, user, line, cancellationToken);
            }

            var changed = await links.ChangeConversationAsync(
                user.Name,
                id,
                link => Advance(link, line),
                CancellationToken.None
            );
            if (changed?.ConversationId is null)
            {
                return;
            }
        }

        await SendPlansAsync(bot, user, lines, cancellationToken);
    }

    /// <summary>Sends each waiting plan once.</summary>
    private async Task SendPlansAsync(
        MessengerBot bot,
        LinkedUser user,
        IReadOnlyList<ChatLine> lines,
        CancellationToken cancellationToken
    )
    {
        var decided = lines
            .Where(line => line.Role is "outcome")
            .SelectMany(line => line.Tools)
            .Select(call => call.ApprovalId);
        var ids = lines.SelectMany(line => line.Tools).Select(call => call.ApprovalId).Except(decided).OfType<string>();
        foreach (var id in user.IsOperator ? ids : [])
        {
            try
            {
                if (
                    kernel.Approvals.Find(id) is { State: ApprovalState.Requested } approval
                    && !await promptStore.HasDeliveredAsync(user.Name, id, cancellationToken)
                )
                {
                    await prompts.SendPlanAsync(bot, user, approval, cancellationToken);
                }
            }
            catch (MessengerException e) when (e.IsPermanent)
            {
                LogDropped(user.Name, e.Message);
            }
        }
    }

    private static void Advance(MessengerLinkRow link, ChatLine line)
    {
        link.RelayedLine = line.Number;
        // The user has continued the conversation in the dashboard. The chat service must not get those answers.
        if (line.Role is "user" && --link.PendingQuestions < 0)
        {
            link.ConversationId = null;
        }
    }

    private async Task SendLineAsync(
        MessengerBot bot,
        LinkedUser user,
        ChatLine line,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await bot.SendAsync(user.ChatId, Format(bot, user, line), cancellationToken);
            foreach (var call in line.Tools.Where(MetricChartFactory.HasChart).Take(MaxCharts))
            {
                await SendChartAsync(bot, user, call, cancellationToken);
            }
        }
        catch (MessengerException e) when (e.IsPermanent)
        {
            LogDropped(user.Name, e.Message);
        }
    }

    private async Task SendChartAsync(
        MessengerBot bot,
        LinkedUser user,
        ChatToolLine call,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (await charts.CreateAsync(call, cancellationToken) is { } chart)
            {
                await bot.SendImageAsync(user.ChatId, chart.Png, chart.Caption, cancellationToken);
            }
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // Each retry would repeat the answer, and delay the answers and buttons of all users.
            LogChartDropped(user.Name, e.Message);
        }
    }

    private string Format(MessengerBot bot, LinkedUser user, ChatLine line)
    {
        var text = MessengerText.FromMarkdown(kernel.Redacted(line.Text), bot.Address);
        var parts = MessengerText.Split(text, MaxAnswerLength);
        var details = line.Details;
        return MessengerText.JoinLines([
            parts.Count > 0 ? parts[0] : null,
            parts.Count > 1 ? "The rest of this answer is in the dashboard's chat." : null,
            details?.Cut is null ? null : "This answer is incomplete.",
            details?.Unproven is null ? null : "Warning: This answer claims an action that Jarvis has no record of.",
            .. (details?.Proposals ?? []).Select(proposal => DescribeProposal(bot, proposal)),
            .. (details?.Choices ?? []).Select(choice => DescribeChoice(bot, choice)),
            NeedsFixHint(user, line) ? "Send /problems to review a proposed fix." : null,
        ]);
    }

    /// <summary>An answer about problems can say that a fix awaits approval, but has no button for it.</summary>
    private bool NeedsFixHint(LinkedUser user, ChatLine line) =>
        user.CanReviewFixes
        && line.Tools.Any(call => call.Name is "get_problems" or "get_incidents")
        && fixes.List().Count > 0;

    private string DescribeProposal(MessengerBot bot, ChatProposal proposal) =>
        proposal.DialogTitle is { } title
            ? $"In the dashboard: {title} {bot.CreateLink(DashboardLinks.Tool(proposal.Tool))}".TrimEnd()
            : $"Reply “yes” to confirm: {PlainText.Shown(kernel.Redacted(actionHistory.Describe(proposal.Tool, proposal.Args)), MaxProposalLength)}.";

    private static string DescribeChoice(MessengerBot bot, ChatChoice choice)
    {
        var path = choice.Proposal is { } proposal ? DashboardLinks.Tool(proposal.Tool) : choice.Link;
        return path is null
            ? $"You can reply: {choice.Label}"
            : $"In the dashboard: {choice.Label} {bot.CreateLink(path)}".TrimEnd();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot send an answer to {User} in the chat service: {Reason}")]
    private partial void LogDropped(string user, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot send a chart to {User} in the chat service: {Reason}")]
    private partial void LogChartDropped(string user, string reason);
}
