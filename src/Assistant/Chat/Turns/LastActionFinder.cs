using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Operations.Planning;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Finds the action that "undo that" refers to. It reads the stored tool calls of the conversation, which exist
/// whichever provider made the call and whenever it ended.
/// </summary>
internal sealed class LastActionFinder(
    ConversationStore conversationStore,
    SafetyKernel kernel,
    JobReporter jobs,
    ActionHistoryRecorder actionHistory
)
{
    /// <summary>
    /// Returns the write calls of the answer whose call was reported last, in the answer itself or in an outcome line.
    /// Each has its latest status.
    /// </summary>
    public async Task<IReadOnlyList<PastAction>> FindAsync(
        string userName,
        string id,
        ConversationHistory history,
        CancellationToken cancellationToken
    )
    {
        var lines = await conversationStore.GetLinesAsync(userName, id, all: false, cancellationToken) ?? [];
        var actions = lines.SelectMany(l => l.Tools).Where(IsAction).ToList();
        if (actions is not [.., var last])
        {
            return [];
        }

        var writes = (
            lines.LastOrDefault(l => l.Role is "assistant" && l.Tools.Any(t => IsSameCall(t, last)))?.Tools ?? [last]
        )
            .Where(IsAction)
            .Select(t => ToUndoCandidate(actions.Last(later => IsSameCall(later, t)), history, userName))
            .ToList();
        // Ignore failed attempts if the model went on to succeed.
        return writes.FindAll(d => d.Status is not (ToolStatus.Refused or ToolStatus.Failed)) is [_, ..] started
            ? started
            : writes;
    }

    private static bool IsSameCall(ChatToolLine a, ChatToolLine b) =>
        a.CallId == b.CallId || a.ApprovalId is not null && a.ApprovalId == b.ApprovalId;

    private bool IsAction(ChatToolLine call) =>
        call.Tier > Tier.Green && kernel.Invoker.Catalogue.Find(call.Name) is not { OnlyReads: true };

    private PastAction ToUndoCandidate(ChatToolLine call, ConversationHistory history, string userName)
    {
        var approval = call.ApprovalId is { } id ? kernel.Approvals.Find(id) : null;
        // The approval may have been decided before its outcome is posted.
        var status = call.Status is not ToolStatus.AwaitingApproval
            ? call.Status ?? ToolStatus.Unknown
            : approval?.State switch
            {
                ApprovalState.Requested => ToolStatus.AwaitingApproval,
                ApprovalState.Denied or ApprovalState.Expired => ToolStatus.Refused,
                null => ToolStatus.Unknown,
                _ => ToolStatus.Running,
            };
        var auditId = approval?.Run ?? call.AuditId;
        var job =
            call.Name is JobTools.RunTool && auditId is not null
                ? jobs.Find(auditId, new Caller.Model { User = userName, Role = Role.Viewer })?.Report
                : null;
        var outcome = auditId is null ? null : kernel.Invoker.Find(auditId);
        var undo = job is null ? FindUndoCall(outcome) : job.Undo;
        return new(call.Name, call.Args, actionHistory.Describe(call.Name, call.Args), status)
        {
            WasDenied = approval is { State: ApprovalState.Denied, IsWithdrawn: false, IsRefusedByGate: false },
            MemoryId = call.Name is "remember" ? GetMemoryId(call, history) : null,
            Undo = undo is not null && IsOpenToChat(undo) ? new(undo.Tool, JsonObject.Create(undo.Args)!) : null,
            Job = job,
            WasUndone = outcome?.UndoneBy is not null,
        };
    }

    /// <summary>Some results have the call that undoes them.</summary>
    private static UndoCall? FindUndoCall(ToolOutcome? outcome) =>
        outcome is ToolOutcome.Completed { UndoneBy: null, Output: { IsJson: true } output }
        && JsonElement.Parse(output.Text).ReadElement("undo") is { } undo
        && undo.ReadString("tool") is { } tool
        && undo.ReadElement("args") is { } arguments
            ? new(tool, arguments)
            : null;

    /// <summary>The chat cannot request a tool that is only for users, also as a step of a job.</summary>
    private bool IsOpenToChat(UndoCall call) =>
        JobCalls
            .ListSteps(call.Tool, call.Args)
            .TrueForAll(step => kernel.Invoker.Catalogue.Find(step.Tool) is { UserOnly: false });

    private static long? GetMemoryId(ChatToolLine call, ConversationHistory history) =>
        history
            .History.SelectMany(m => m.Contents)
            .OfType<FunctionResultContent>()
            .LastOrDefault(r => r.CallId == call.CallId)
            ?.Result?.ToString()
            is { } result
            ? (long?)ActionHistoryRecorder.ParseArguments(result.Split('\n')[0]).ReadNumber("id")
            : null;
}
