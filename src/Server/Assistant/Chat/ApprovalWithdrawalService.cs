using Jarvis.Safety;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Memory;

namespace Jarvis.Server.Assistant.Chat;

/// <summary>Withdraws the approval requests of a conversation when its user retracts them.</summary>
internal sealed class ApprovalWithdrawalService(SafetyKernel kernel, ActionHistoryRecorder actionHistory)
{
    private const int MaxOpenApprovals = 500;

    /// <summary>
    /// Returns descriptions of the withdrawn actions. An approval that was decided in the meantime is not among them.
    /// </summary>
    /// <remarks>The last user line of <paramref name="lines"/> is the retraction.</remarks>
    public IReadOnlyList<string> Withdraw(
        Caller caller,
        string conversation,
        Retraction retraction,
        DialogueContext context,
        IReadOnlyList<ChatLine> lines
    )
    {
        // A plain "no" replies only to the last answer and to approvals requested in the background since.
        var includesEarlier =
            retraction.IsExplicit && context.Proposal is null && context.Approvals.Count == 0
            || retraction.Names.Count > 0;
        var withdrawn = new List<string>();
        var previous = lines.Where(line => line.Role is "user").SkipLast(1).LastOrDefault();
        var recentIds = lines
            .Where(line => previous is not null && line.Number > previous.Number)
            .SelectMany(line => line.Tools)
            .Select(call => call.ApprovalId)
            .OfType<string>()
            .Concat(context.Approvals)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var approval in kernel.Approvals.List(openOnly: true, MaxOpenApprovals))
        {
            // A queued step is listed in the answer that queued it, which may precede the previous message.
            var isRecent = recentIds.Contains(approval.Id) || approval.AskedAt > previous?.At;
            if (approval.Conversation != conversation || !includesEarlier && !isRecent)
            {
                continue;
            }

            var action = actionHistory.Describe(
                approval.Tool,
                ActionHistoryRecorder.ParseArguments(approval.Plan.Arguments)
            );
            var isTargeted =
                retraction.Names.Count == 0 || MentionsAny($"{action} {approval.Plan.Summary}", retraction.Names);
            if (isTargeted && kernel.Approvals.WithdrawOwn(approval.Id, caller))
            {
                withdrawn.Add(action);
            }
        }

        return withdrawn;
    }

    /// <summary>Whether one of the names is a whole word of the text, which may end a sentence or a label.</summary>
    internal static bool MentionsAny(string text, IReadOnlyList<string> names) =>
        text.Split(' ', '(', ')', ',').Any(word => names.Contains(word) || names.Contains(word.TrimEnd('.', ':')));
}
