using Jarvis.Safety;
using Jarvis.Server.Agent.Understanding;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent;

/// <summary>Finds what "that" is which somebody wants taken back, in the receipts of their conversation: they are there whoever made a call, and whenever it ended.</summary>
internal sealed class LastDeed(Conversations conversations, SafetyKernel kernel, Episodes episodes)
{
    /// <summary>The writes of the last line that tells of any, be it an answer or an outcome.</summary>
    public async Task<IReadOnlyList<Done>> InAsync(string person, string id, Kept kept, CancellationToken cancellationToken)
    {
        var lines = await conversations.LinesAsync(person, id, all: false, cancellationToken) ?? [];
        var writes = lines.LastOrDefault(l => l.Tools.Any(IsDeed))?.Tools.Where(IsDeed).Select(t => Of(t, kept)).ToList() ?? [];
        // A model may have tried in vain before it did it.
        return writes.FindAll(d => d.Status is not (ToolStatus.Refused or ToolStatus.Failed)) is [_, ..] begun ? begun : writes;
    }

    // What was only offered is none.
    private static bool IsDeed(ChatToolLine call) => call is { Tier: > Tier.Green, Verdict: not Answer.Question };

    private Done Of(ChatToolLine call, Kept kept)
    {
        var approval = call.ApprovalId is { } id ? kernel.Approvals.Find(id)?.State : null;
        // It may be decided before its outcome is told.
        var status = call.Status is not ToolStatus.AwaitingApproval ? call.Status ?? ToolStatus.Unknown : approval switch
        {
            ApprovalState.Requested => ToolStatus.AwaitingApproval,
            ApprovalState.Denied or ApprovalState.Expired => ToolStatus.Refused,
            null => ToolStatus.Unknown,
            _ => ToolStatus.Running,
        };
        return new(call.Name, call.Args, episodes.InWords(call.Name, call.Args), status) { Denied = approval is ApprovalState.Denied, Memory = call.Name is "remember" ? MemoryOf(call, kept) : null };
    }

    private static long? MemoryOf(ChatToolLine call, Kept kept) =>
        kept.History.SelectMany(m => m.Contents).OfType<FunctionResultContent>().LastOrDefault(r => r.CallId == call.CallId)?.Result?.ToString() is { } made ? (long?)Episodes.Parsed(made).Number("id") : null;
}
