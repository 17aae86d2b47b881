using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>A call of an answer that is not a plain read, and its state when the answer went on.</summary>
internal sealed record ActionStep(FunctionCallContent Call, ToolAnswer Answer);

/// <summary>
/// Decides whether each action of one answer can start, and how long the answer waits for it. An action that cannot
/// start is skipped. Only a job, or a model that continues, runs anything after the answer has ended.
/// </summary>
/// <param name="isOrdered">The user stated an order.</param>
/// <param name="singleResponse">The client receives one JSON response and does not see later messages.</param>
/// <param name="waits">How long to wait for each action.</param>
/// <param name="time">Measures the waits.</param>
internal sealed class ActionSequence(bool isOrdered, bool singleResponse, ActionWaits waits, TimeProvider time)
{
    public const string SkippedVerdict = "SKIPPED";
    public const string FailureReason = "An earlier step did not succeed.";

    private readonly List<ActionStep> _steps = [];
    private long _responseStartedAt;

    /// <summary>The calls of the latest response, after any earlier calls that have not finished.</summary>
    public IReadOnlyList<ActionStep> Steps => _steps;

    /// <summary>Whether a model can do nothing more until an action has ended.</summary>
    public bool MustWait =>
        _steps.Exists(step => step.Answer.Status is ToolStatus.Running) || HasOpenStep && _steps.Exists(IsSkipped);

    /// <summary>Whether an action is running or waits for approval.</summary>
    public bool HasOpenStep => _steps.Exists(IsOpen);

    /// <summary>Forgets the finished calls. The model has seen them, so it may retry or work around a failure.</summary>
    public void BeginResponse()
    {
        _steps.RemoveAll(step => !IsOpen(step));
        _responseStartedAt = time.GetTimestamp();
    }

    public void Add(FunctionCallContent call, ToolAnswer answer) => _steps.Add(new(call, answer));

    /// <summary>Forgets the calls whose approval requests were withdrawn, so that they hold up no replacement.</summary>
    public void Remove(IReadOnlyList<Approval> withdrawn) =>
        _steps.RemoveAll(step => withdrawn.Any(approval => approval.Id == step.Answer.Approval?.Id));

    /// <summary>Returns the result of a call that an earlier step prevents, or null if the call can start.</summary>
    public ToolAnswer? FindSkip(FunctionCallContent call) =>
        _steps.Where(earlier => Prevents(earlier, call)).MinBy(step => IsOpen(step) || IsSkipped(step)) is { } obstacle
            ? new()
            {
                Tool = call.Name,
                Status = ToolStatus.Refused,
                Verdict = SkippedVerdict,
                AuditId = "",
                Text = IsOpen(obstacle)
                    ? "An earlier step has not finished. Request this one again afterwards."
                    : FailureReason,
            }
            : null;

    public TimeSpan GetWait(FunctionCallContent call)
    {
        if (IsForeground(call))
        {
            return waits.Foreground;
        }

        var steps = ListSteps(call);
        if (singleResponse && !steps.Exists(step => ToolFacts.Get(step.Tool).Has(ToolTraits.Slow)))
        {
            return waits.SingleResponse * steps.Count;
        }

        var remaining = waits.Interactive - time.GetElapsedTime(_responseStartedAt);
        return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
    }

    public static bool HaveSameGuest(FunctionCallContent first, FunctionCallContent second) =>
        ListGuests(first).Intersect(ListGuests(second), StringComparer.Ordinal).Any();

    private bool Prevents(ActionStep earlier, FunctionCallContent later)
    {
        if (earlier.Answer.Succeeded || earlier.Answer.IsNeedless)
        {
            return false;
        }

        // A memory or a standing request changes no guest, so it need not wait.
        if (IsOpen(earlier) && ToolFacts.Get(later.Name).Has(ToolTraits.Personal))
        {
            return false;
        }

        if (isOrdered)
        {
            return true;
        }

        // A diagnostic command that fails is a finding.
        if (IsForeground(earlier.Call) && (!IsOpen(earlier) || IsForeground(later)))
        {
            return false;
        }

        // One action on several guests is a list of independent steps.
        var stopsOtherActions = earlier.Answer.Status is not ToolStatus.Refused;
        return HaveSameGuest(earlier.Call, later) || stopsOtherActions && earlier.Call.Name != later.Name;
    }

    private static bool IsOpen(ActionStep step) =>
        step.Answer.Status is ToolStatus.Running or ToolStatus.AwaitingApproval;

    private static bool IsSkipped(ActionStep step) => step.Answer.Verdict is SkippedVerdict;

    private static bool IsForeground(FunctionCallContent call) => ToolFacts.Get(call.Name).Has(ToolTraits.Foreground);

    private static IEnumerable<string> ListGuests(FunctionCallContent call) =>
        ListSteps(call).Select(step => step.Args.ReadString("guest")).OfType<string>();

    private static List<(string Tool, JsonElement Args)> ListSteps(FunctionCallContent call) =>
        JobCalls.ListSteps(call.Name, AgentLoop.GetDisplayArguments(call));
}
