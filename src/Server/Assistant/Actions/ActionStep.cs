using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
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

    /// <summary>False for a command that ran but ended with a non-zero exit code.</summary>
    public bool Succeeded =>
        Answer.Status is ToolStatus.Completed && ToolCommandResult.FromAnswer(Answer)?.Failure is null;

    public async Task RunAsync(TimeSpan wait, CancellationToken cancellationToken) =>
        Answer = await invoke(wait, cancellationToken);

    public void Skip(string reason = "An earlier step did not succeed.") =>
        Answer = Answer with { Status = ToolStatus.Refused, Verdict = SkippedVerdict, Text = reason };
}
