using Jarvis.Automation.Jobs;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Applies a user's "yes" or "no" to the approval requests of a conversation. Code recognizes the reply; no model is
/// involved. In each method, the last user line of <c>lines</c> is that reply.
/// </summary>
internal sealed class ChatApprovalService(
    SafetyKernel kernel,
    ActionHistoryRecorder actionHistory,
    IEnumerable<IPlanDelivery> deliveries
)
{
    private const int MaxOpenApprovals = 500;

    /// <summary>
    /// Approves the YELLOW calls of the latest answer, and returns the reply. Returns null if that answer has no
    /// waiting call, in which case the "yes" is about something else.
    /// </summary>
    public async Task<string?> ConfirmAsync(
        Caller.Model user,
        string channel,
        string conversation,
        IReadOnlyList<ChatLine> lines,
        CancellationToken cancellationToken
    )
    {
        var calls = FindLatestAnswer(lines)?.Tools ?? [];
        var waiting = ListOpen(conversation).Where(a => calls.Any(call => call.ApprovalId == a.Id)).Reverse().ToList();
        var delivery = deliveries.FirstOrDefault(d => d.Handles(channel));

        // The gate limits this caller to YELLOW calls, exactly as they were shown.
        var approver = new Caller.Messenger
        {
            User = user.User,
            Service = channel,
            Role = user.Role,
            Access = user.Access,
            AccountId = user.AccountId,
        };
        List<string> sentences = [];
        foreach (var approval in waiting)
        {
            var action = Describe(approval);
            if (Approvals.GetMessengerRefusal(approval, approver) is not null)
            {
                sentences.Add(
                    $"A reply in the chat does not approve an action like this. Use the approval request to {action}, or say “cancel”."
                );
                continue;
            }

            // The reply is about the plan that the answer showed.
            if (approval.Plan.WhatChanged is not null)
            {
                sentences.Add($"Not confirmed, because its plan has changed: {action}. Use its approval request.");
                continue;
            }

            if (delivery is not null && !await delivery.HasDeliveredAsync(user.User, approval.Id, cancellationToken))
            {
                sentences.Add(
                    $"Not confirmed, because its plan has not reached you: {action}. Review it in the dashboard."
                );
                continue;
            }

            var decision = new Decision.Approve(approval.Seen, AnswerAtOnce: true);
            var outcome = await kernel.Approvals.DecideAsync(approval.Id, decision, approver, cancellationToken);
            sentences.Add(
                outcome is ToolOutcome.Refused refused ? $"Cannot {action}. {refused.Why}" : $"Confirmed: {action}."
            );
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    /// <summary>
    /// Returns descriptions of the withdrawn actions. An approval that was decided in the meantime is not among them.
    /// </summary>
    public IReadOnlyList<string> Withdraw(
        Caller caller,
        string conversation,
        Retraction retraction,
        DialogueContext context,
        IReadOnlyList<ChatLine> lines
    )
    {
        var includesEarlier = retraction.IncludesEarlierRequests(context);
        var isRecent = CreateRecentFilter(lines, context.Approvals);
        var withdrawn = new List<string>();
        foreach (var approval in ListOpen(conversation).Where(approval => includesEarlier || isRecent(approval)))
        {
            var isTargeted = retraction.Names.Count == 0 || ConcernsAny(approval.Plan, retraction.Names);
            if (isTargeted && kernel.Approvals.WithdrawOwn(approval.Id, caller))
            {
                withdrawn.Add(Describe(approval));
            }
        }

        return withdrawn;
    }

    /// <summary>Returns the plan of the last answer, if it requested one approval and that is still waiting.</summary>
    public ShownPlan? FindWaitingPlan(string conversation, DialogueContext context) =>
        context.Approvals is [var id]
            ? ListOpen(conversation).FirstOrDefault(approval => approval.Id == id)?.Plan
            : null;

    /// <summary>Cancels the running jobs that the retraction refers to. Returns a message, or null if there are none.</summary>
    public string? CancelJobs(
        Caller caller,
        Retraction retraction,
        DialogueContext context,
        IReadOnlyList<ChatLine> lines
    )
    {
        var ids = lines
            .SelectMany(line => line.Tools)
            .Where(call => call.Name is JobTools.RunTool)
            .Select(call => call.ApprovalId)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal);
        // This also cancels the running step, so a plain "no" is not enough.
        bool IsMeant(Approval job) =>
            retraction.Names.Count > 0
                ? ConcernsAny(job.Plan, retraction.Names)
                : retraction.IncludesEarlierRequests(context)
                    || retraction.IsExplicit && context.Approvals.Contains(job.Id);

        List<string> sentences = [];
        foreach (var job in ids.Select(kernel.Approvals.Find).OfType<Approval>().Where(IsMeant))
        {
            if (job.Run is { } run && kernel.Invoker.Cancel(run, caller))
            {
                sentences.Add($"Cancelled: {Describe(job)}.");
            }
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    /// <summary>Whether one of the names is that of a target, of its node or of the subject, or the value of an argument.</summary>
    internal static bool ConcernsAny(ShownPlan plan, IReadOnlyList<string> names)
    {
        string?[] known =
        [
            plan.Subject?.Name,
            .. plan
                .Targets.Select(shown => shown.Target)
                .OfType<NamedTarget>()
                .SelectMany(target => new[] { target.Name ?? target.Id, target.Node }),
            .. CallDescriber.ListTexts(ActionHistoryRecorder.ParseArguments(plan.Arguments)),
        ];
        return known.Intersect(names, StringComparer.Ordinal).Any();
    }

    /// <summary>Replies to an earlier "yes" do not count, so that a repeated "yes" refers to the same calls.</summary>
    private static ChatLine? FindLatestAnswer(IReadOnlyList<ChatLine> lines)
    {
        return lines.Zip(lines.Skip(1)).LastOrDefault(pair => IsAnswer(pair.Second, pair.First)).Second;

        static bool IsAnswer(ChatLine line, ChatLine previous)
        {
            var repliesToYes =
                line is { Provider: RuleBasedChatClient.Name, Tools.Count: 0 }
                && previous.Role is "user"
                && ConfirmationParser.IsYes(TokenizedText.Parse(previous.Text));
            return line.Role is "assistant" && !repliesToYes;
        }
    }

    /// <summary>Selects the approvals that were requested since the user's previous message, or that are listed.</summary>
    private static Func<Approval, bool> CreateRecentFilter(IReadOnlyList<ChatLine> lines, IReadOnlyList<string> listed)
    {
        var previous = lines.Where(line => line.Role is "user").SkipLast(1).LastOrDefault();
        var ids = lines
            .Where(line => previous is not null && line.Number > previous.Number)
            .SelectMany(line => line.Tools)
            .Select(call => call.ApprovalId)
            .OfType<string>()
            .Concat(listed)
            .ToHashSet(StringComparer.Ordinal);
        // An answer that was stopped during its call does not list that call's approval.
        return approval => ids.Contains(approval.Id) || approval.AskedAt > previous?.At;
    }

    private IEnumerable<Approval> ListOpen(string conversation) =>
        kernel
            .Approvals.List(openOnly: true, MaxOpenApprovals)
            .Where(approval => approval.Conversation == conversation && approval.State is ApprovalState.Requested);

    private string Describe(Approval approval) =>
        actionHistory.Describe(approval.Tool, ActionHistoryRecorder.ParseArguments(approval.Plan.Arguments));
}
