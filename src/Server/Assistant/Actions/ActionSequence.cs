using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Tools;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A call of an answer that is not a plain read, and its state when the answer went on.</summary>
internal sealed record ActionStep(FunctionCallContent Call, ToolAnswer Answer);

/// <summary>
/// Decides whether each action of one answer can start, and how long the answer waits for it. An action that cannot
/// start is skipped. Only a job, or a model that continues, runs anything after the answer has ended.
/// </summary>
/// <param name="singleResponse">The client receives one JSON response and does not see later messages.</param>
/// <param name="waits">How long to wait for each action.</param>
/// <param name="time">Measures the waits.</param>
internal sealed class ActionSequence(bool singleResponse, ActionWaits waits, TimeProvider time)
{
    public const string SkippedVerdict = "SKIPPED";

    private readonly List<ActionStep> _steps = [];
    private long _responseStartedAt;

    /// <summary>The calls of the latest response, after any earlier calls that have not finished.</summary>
    public IReadOnlyList<ActionStep> Steps => _steps;

    /// <summary>Whether a model can do nothing more until an action has ended.</summary>
    public bool MustWait =>
        _steps.Exists(step => step.Answer.Status is ToolStatus.Running)
        || _steps.Exists(IsOpen) && _steps.Exists(IsSkipped);

    /// <summary>Forgets the finished calls. The model has seen them, so it may retry or work around a failure.</summary>
    public void BeginResponse()
    {
        _steps.RemoveAll(step => !IsOpen(step));
        _responseStartedAt = time.GetTimestamp();
    }

    public void Add(FunctionCallContent call, ToolAnswer answer) => _steps.Add(new(call, answer));

    /// <summary>Returns the result of a call that an earlier step prevents, or null if the call can start.</summary>
    public ToolAnswer? FindSkip(FunctionCallContent call) =>
        _steps.Find(earlier => Prevents(earlier, call)) is { } obstacle
            ? new()
            {
                Tool = call.Name,
                Status = ToolStatus.Refused,
                Verdict = SkippedVerdict,
                AuditId = "",
                Text = IsOpen(obstacle)
                    ? "An earlier step has not finished. Request this one again afterwards."
                    : "An earlier step did not succeed.",
            }
            : null;

    /// <param name="tool">The tool that is called.</param>
    /// <param name="isLast">Whether no other action of the response follows.</param>
    public TimeSpan GetWait(string tool, bool isLast)
    {
        var facts = ToolFacts.Get(tool);
        var isSlow = facts.Has(ToolTraits.Slow);
        if (facts.Has(ToolTraits.Foreground) || !isLast && !isSlow)
        {
            return waits.Foreground;
        }

        if (singleResponse && !isSlow)
        {
            return waits.SingleResponse;
        }

        var remaining = waits.Interactive - time.GetElapsedTime(_responseStartedAt);
        return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
    }

    private static bool Prevents(ActionStep earlier, FunctionCallContent later)
    {
        if (earlier.Answer.Succeeded || IsForeground(earlier.Call) && IsForeground(later))
        {
            return false;
        }

        // As in a job, a failure stops the rest. Otherwise, one action on several targets is a list of independent steps.
        var hasFailed = !IsOpen(earlier) && earlier.Answer.Status is not ToolStatus.Refused;
        var hasSameGuest = GetGuest(later) is { } guest && guest == GetGuest(earlier.Call);
        return hasFailed || hasSameGuest || earlier.Call.Name != later.Name;
    }

    private static bool IsOpen(ActionStep step) =>
        step.Answer.Status is ToolStatus.Running or ToolStatus.AwaitingApproval;

    private static bool IsSkipped(ActionStep step) => step.Answer.Verdict is SkippedVerdict;

    private static bool IsForeground(FunctionCallContent call) => ToolFacts.Get(call.Name).Has(ToolTraits.Foreground);

    private static string? GetGuest(FunctionCallContent call) =>
        AgentLoop.GetDisplayArguments(call).ReadString("guest");
}
