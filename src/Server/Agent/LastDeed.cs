using Jarvis.Safety;
using Jarvis.Server.Agent.Understanding;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent;

/// <summary>Finds what "that" is which somebody wants taken back, in the receipts of their conversation: they are there whoever made a call, and whenever it ended.</summary>
internal sealed class LastDeed(Conversations conversations, SafetyKernel kernel, Episodes episodes)
{
    /// <summary>The writes of the answer that a line told of last, be it that answer or an outcome; each as it was told last.</summary>
    public async Task<IReadOnlyList<Done>> InAsync(
        string person,
        string id,
        Kept kept,
        CancellationToken cancellationToken
    )
    {
        var lines = await conversations.LinesAsync(person, id, all: false, cancellationToken) ?? [];
        var told = lines.SelectMany(l => l.Tools).Where(IsDeed).ToList();
        if (told is not [.., var last])
        {
            return [];
        }

        var writes = (
            lines.LastOrDefault(l => l.Role is "assistant" && l.Tools.Any(t => IsSame(t, last)))?.Tools ?? [last]
        )
            .Where(IsDeed)
            .Select(t => Of(told.Last(later => IsSame(later, t)), kept))
            .ToList();
        // A model may have tried in vain before it did it.
        return writes.FindAll(d => d.Status is not (ToolStatus.Refused or ToolStatus.Failed)) is [_, ..] begun
            ? begun
            : writes;
    }

    private static bool IsSame(ChatToolLine a, ChatToolLine b) =>
        a.CallId == b.CallId || a.ApprovalId is not null && a.ApprovalId == b.ApprovalId;

    // What was only offered is none.
    private static bool IsDeed(ChatToolLine call) => call is { Tier: > Tier.Green, Verdict: not Answer.Question };

    private Done Of(ChatToolLine call, Kept kept)
    {
        var approval = call.ApprovalId is { } id ? kernel.Approvals.Find(id)?.State : null;
        // It may be decided before its outcome is told.
        var status = call.Status is not ToolStatus.AwaitingApproval
            ? call.Status ?? ToolStatus.Unknown
            : approval switch
            {
                ApprovalState.Requested => ToolStatus.AwaitingApproval,
                ApprovalState.Denied or ApprovalState.Expired => ToolStatus.Refused,
                null => ToolStatus.Unknown,
                _ => ToolStatus.Running,
            };
        return new(call.Name, call.Args, episodes.InWords(call.Name, call.Args), status)
        {
            Denied = approval is ApprovalState.Denied,
            Memory = call.Name is "remember" ? MemoryOf(call, kept) : null,
        };
    }

    private static long? MemoryOf(ChatToolLine call, Kept kept) =>
        kept
            .History.SelectMany(m => m.Contents)
            .OfType<FunctionResultContent>()
            .LastOrDefault(r => r.CallId == call.CallId)
            ?.Result?.ToString()
            is { } made
            ? (long?)Episodes.Parsed(made).Number("id")
            : null;
}
