using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Platform.Tools;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>
/// Runs the actions of one answer in order. When an action outlasts its <see cref="ActionWaits">wait</see>, the later
/// ones are queued and the answer ends. <see cref="BackgroundActionService"/> then takes over the sequence.
/// </summary>
/// <param name="request">The user's message.</param>
/// <param name="singleResponse">The client receives one JSON response and does not see later messages.</param>
/// <param name="describe">Describes a call as a verb phrase, such as "back up gitea".</param>
/// <param name="describeCompleted">Describes a call in the past tense, or returns null if it cannot.</param>
/// <param name="waits">How long to wait for each action.</param>
/// <param name="time">Measures the waits.</param>
internal sealed partial class ActionSequence(
    string request,
    bool singleResponse,
    Func<FunctionCallContent, string> describe,
    Func<FunctionCallContent, string?> describeCompleted,
    ActionWaits waits,
    TimeProvider time
)
{
    private readonly List<ActionStep> _steps = [];
    private readonly bool _isOrdered = OrderWords.IsMatch(request);
    private readonly Lock _lock = new();
    private readonly HashSet<ActionStep> _dequeued = [];
    private readonly TaskCompletionSource _cancelled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _round;
    private long _roundStartedAt;

    /// <summary>The calls of the latest model response, after any earlier calls that have not finished.</summary>
    public IReadOnlyList<ActionStep> Steps => _steps;

    /// <summary>The user's message.</summary>
    public string Request => request;

    /// <summary>Whether the user has sent another message since the request moved to the background.</summary>
    public bool IsSuperseded { get; set; }

    /// <summary>Completes when the user cancels the request.</summary>
    public Task Cancellation => _cancelled.Task;

    public bool IsCancelled => _cancelled.Task.IsCompleted;

    public bool IsInBackground => _steps.Exists(s => s.Answer.Status is ToolStatus.Running or ToolStatus.Queued);

    public bool IsWaitingForApproval => _steps.Exists(s => s.Answer.Status is ToolStatus.AwaitingApproval);

    /// <summary>Runs, queues or skips a call. <paramref name="round"/> numbers the model's responses from 1.</summary>
    public async Task<ToolAnswer> AddAsync(int round, ActionStep step, CancellationToken cancellationToken)
    {
        if (round != _round)
        {
            // The model has seen the finished calls, so it may retry or work around a failure.
            _steps.RemoveAll(s => !s.IsOpen);
            _round = round;
            _roundStartedAt = time.GetTimestamp();
        }

        if (!step.IsInvalid && GetBlockers(step).Count > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
        }
        else if (!step.IsInvalid && DependsOnFailure(step))
        {
            step.Skip();
        }
        else
        {
            await step.RunAsync(GetWait(step.Call.Name), cancellationToken);
        }

        _steps.Add(step);
        return step.Answer;
    }

    /// <summary>Prevents the queued steps from starting, and returns them.</summary>
    public IReadOnlyList<ActionStep> Cancel()
    {
        lock (_lock)
        {
            var queued = _steps.FindAll(s => s.Answer.Status is ToolStatus.Queued && !_dequeued.Contains(s));
            _cancelled.TrySetResult();
            return queued;
        }
    }

    /// <summary>Claims a queued step, which can then no longer be cancelled. False if the request is cancelled.</summary>
    public bool TryDequeue(ActionStep step)
    {
        lock (_lock)
        {
            return !IsCancelled && _dequeued.Add(step);
        }
    }

    /// <summary>Returns the earlier steps whose result this step must wait for.</summary>
    public List<ActionStep> GetBlockers(ActionStep step) =>
        [
            .. _steps
                .TakeWhile(earlier => earlier != step)
                .Where(earlier =>
                    earlier.Answer.Status is ToolStatus.AwaitingApproval ? DependsOn(step, earlier) : earlier.IsOpen
                ),
        ];

    /// <summary>Whether the step must be skipped because of an earlier one.</summary>
    public bool DependsOnFailure(ActionStep step) =>
        _steps.TakeWhile(earlier => earlier != step).Any(earlier => Prevents(earlier, step));

    public string Describe(ActionStep step) => describe(step.Call);

    /// <summary>Reports the state of every step. Used instead of a model's reply, which is slower and may say "done".</summary>
    public string GetStatusMessage() =>
        string.Join(' ', _steps.Select(DescribeStatus).Append("I will report the result here."));

    private string DescribeStatus(ActionStep step) =>
        step.Succeeded && !step.Answer.IsUnconfirmed && describeCompleted(step.Call) is { } completed
            ? $"{completed}.{step.Answer.VerificationNote}"
            : $"{GetLabel(step)}: {Describe(step)}.";

    private static string GetLabel(ActionStep step) =>
        step.Answer.Status switch
        {
            ToolStatus.Running => "In progress",
            ToolStatus.Queued => "Queued",
            ToolStatus.AwaitingApproval => "Waiting for approval",
            ToolStatus.Refused => "Not run",
            ToolStatus.Unknown => "Result unknown",
            ToolStatus.Completed when step.Answer.IsUnconfirmed => "Not confirmed",
            _ => step.Succeeded ? "Done" : "Failed",
        };

    // A model lists the steps of a job in order, whatever the user's words were. Only one action on several guests is
    // a list of independent steps, whose approvals can be requested together. A plan for the same guest would be
    // out of date after the earlier step.
    private bool DependsOn(ActionStep later, ActionStep earlier) =>
        _isOrdered || later.HasSameGuest(earlier) || later.IsFromModel && !later.RepeatsOnAnotherGuest(earlier);

    private bool Prevents(ActionStep earlier, ActionStep later)
    {
        if (_isOrdered || earlier.NeededApproval && DependsOn(later, earlier))
        {
            return !earlier.Succeeded;
        }

        // Without a stated order, one action on several targets is a list of independent steps.
        return earlier.Answer.Status is ToolStatus.Failed or ToolStatus.Unknown
            && earlier.Call.Name != later.Call.Name
            && !ToolFacts.Get(earlier.Call.Name).Has(ToolTraits.Foreground);
    }

    private TimeSpan GetWait(string tool)
    {
        if (ToolFacts.Get(tool).Has(ToolTraits.Foreground))
        {
            return waits.Foreground;
        }

        if (singleResponse && !ToolFacts.Get(tool).Has(ToolTraits.Slow))
        {
            return waits.SingleResponse;
        }

        var remaining = waits.Interactive - time.GetElapsedTime(_roundStartedAt);
        return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
    }

    // Not inside a name such as "before-upgrade", and not "at once" or "once more".
    [GeneratedRegex(
        @"(?<![\w-])(?:then|after|afterwards?|before|(?<!\bat )once(?! more| again)|first)(?![\w-])",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex OrderWords { get; }
}
