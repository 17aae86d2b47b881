using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>Sends a call through the safety gate and waits at most <paramref name="wait"/> for it to finish.</summary>
internal delegate Task<ToolAnswer> ActionInvoker(TimeSpan wait, CancellationToken cancellationToken);

/// <summary>One call of an <see cref="ActionSequence"/> and its latest known state.</summary>
internal sealed class ActionStep(FunctionCallContent call, ActionInvoker invoke)
{
    public const string QueuedVerdict = "QUEUED";
    public const string SkippedVerdict = "SKIPPED";

    public FunctionCallContent Call { get; } = call;

    public ToolAnswer Answer { get; set; } =
        new()
        {
            Tool = call.Name,
            Status = ToolStatus.Queued,
            Verdict = QueuedVerdict,
            AuditId = "",
        };

    /// <summary>False for a call of the built-in assistant.</summary>
    public bool IsFromModel { get; init; }

    /// <summary>Whether the call is certain to be refused, as that of an unknown tool is. It then waits for nothing.</summary>
    public bool IsInvalid { get; init; }

    /// <summary>Whether the gate asked a user about the call, whatever the decision was.</summary>
    public bool NeededApproval { get; private set; }

    /// <summary>Whether the step has no result yet.</summary>
    public bool IsOpen => Answer.Status is ToolStatus.Running or ToolStatus.Queued or ToolStatus.AwaitingApproval;

    public bool Succeeded => Answer.Succeeded;

    public async Task RunAsync(TimeSpan wait, CancellationToken cancellationToken)
    {
        Answer = await invoke(wait, cancellationToken);
        NeededApproval = Answer.Status is ToolStatus.AwaitingApproval;
    }

    /// <summary>Whether both steps call the same tool, each on its own guest.</summary>
    public bool RepeatsOnAnotherGuest(ActionStep other) =>
        Call.Name == other.Call.Name && GetGuest() != other.GetGuest();

    public bool HasSameGuest(ActionStep other) => GetGuest() is { } guest && guest == other.GetGuest();

    public void Skip(string reason = "An earlier step did not succeed.") =>
        Answer = Answer with { Status = ToolStatus.Refused, Verdict = SkippedVerdict, Text = reason };

    private string? GetGuest() => AgentLoop.GetDisplayArguments(Call).ReadString("guest");
}
