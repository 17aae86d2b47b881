using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>A tool call of an answer, as shown to the user.</summary>
public sealed record ChatToolLine(
    string CallId,
    string Name,
    JsonElement Args,
    Tier? Tier,
    ToolStatus? Status,
    string? Verdict,
    bool IsError,
    string? Summary,
    string? AuditId,
    string? ApprovalId,
    double? Milliseconds,
    VerificationState? Verification = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] RunResult? Result = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] CauseCode? Cause = null
)
{
    /// <summary>Whether the call is still pending, so that its outcome is posted after the answer.</summary>
    internal bool IsOpen =>
        this
            is { Status: ToolStatus.Running, AuditId.Length: > 0 }
                or { Status: ToolStatus.AwaitingApproval, ApprovalId: not null };

    /// <summary>Whether both lines are about one call that reached the gate. A model's call ids need not be unique.</summary>
    internal bool IsSameRun(ChatToolLine other) =>
        ApprovalId is null ? AuditId is { Length: > 0 } && AuditId == other.AuditId : ApprovalId == other.ApprovalId;
}

/// <summary>
/// An offered action. It runs if the user confirms it with "yes", unless it has a <c>DialogTitle</c>: then it was only
/// similar to the message, its arguments may be incomplete, and the client has to run it after the user's review.
/// </summary>
public sealed record ChatProposal(string Tool, JsonElement Args, string? DialogTitle = null);

/// <summary>
/// A button below an answer. It opens its link, or the dialog of its proposal. Without either, it sends its label as the
/// next message.
/// </summary>
public sealed record ChatChoice(string Label, string? Link, ChatProposal? Proposal);

/// <summary>
/// Why an answer is incomplete although the user did not stop it: the server shut down, the model reached its output
/// limit, or the provider filtered the rest.
/// </summary>
public enum ChatTruncationReason
{
    ServerStopped,
    Length,
    Withheld,
}

/// <summary>Accumulates the state of an answer from its events.</summary>
internal sealed class AnswerBuilder(ChatRun? run, TimeProvider time)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(250);

    private readonly StringBuilder _text = new();
    private readonly List<ChatToolLine> _tools = [];
    private readonly List<ChatProposal> _proposals = [];
    private readonly List<string> _reasons = [];
    private readonly List<string> _providerErrors = [];
    private ChatTruncationReason? _truncationReason;
    private bool _stopped;
    private string? _unverifiedClaim;
    private string? _model;
    private IReadOnlyList<ResultView>? _results;
    private string _activeWriteCallId = "";
    private readonly long _startedAt = time.GetTimestamp();
    private double? _firstTokenMilliseconds;
    private long _lastProgressAt;

    public string Text => _text.ToString();

    public string? Provider { get; private set; }

    public string? Error { get; private set; }

    public TurnEvent.Usage? Usage { get; private set; }

    public TurnEvent.Timing? Timing { get; private set; }

    /// <summary>The time taken so far.</summary>
    public TurnEvent.Timing CurrentTiming => new(_firstTokenMilliseconds, ElapsedMilliseconds);

    public IReadOnlyList<ChatToolLine> Tools => _tools;

    public IReadOnlyList<ChatProposal> Proposals => _proposals;

    public IReadOnlyList<ChatChoice>? Choices { get; private set; }

    public IReadOnlyList<string> Reasons => _reasons;

    public ChatDetails Details =>
        new(_model, _reasons, Usage, _unverifiedClaim, _proposals, Error, _stopped, _truncationReason, Timing, Choices)
        {
            ProviderErrors = _providerErrors.Count > 0 ? _providerErrors : null,
            Results = _results,
        };

    /// <summary>Gives every unfinished call a final status after the answer was interrupted.</summary>
    public void MarkInterrupted()
    {
        for (var i = 0; i < _tools.Count; i++)
        {
            if (_tools[i] is not { Status: null } unfinished)
            {
                continue;
            }

            var (status, summary) = unfinished switch
            {
                { Tier: Tier.Green } => (ToolStatus.Failed, "The answer ended before this call finished."),
                _ when unfinished.CallId == _activeWriteCallId => (
                    ToolStatus.Unknown,
                    "The answer ended during this call. Its result is unknown."
                ),
                _ => (ToolStatus.Refused, "The answer ended before this call was run."),
            };
            _tools[i] = unfinished with { Status = status, IsError = status is ToolStatus.Unknown, Summary = summary };
        }
    }

    public TurnEvent Apply(TurnEvent turnEvent)
    {
        if (turnEvent is TurnEvent.Token(var text))
        {
            _firstTokenMilliseconds ??= ElapsedMilliseconds;
            _text.Append(text);
            return turnEvent;
        }

        switch (turnEvent)
        {
            case TurnEvent.Routed routed:
                Provider = routed.Provider;
                _model = routed.Model;
                _reasons.AddRange(routed.Reasons);
                _providerErrors.AddRange(routed.ProviderErrors);
                break;
            case TurnEvent.ToolStarted started:
                // Text before and after a tool call goes into separate paragraphs.
                if (_text.Length > 0 && _text[^1] != '\n')
                {
                    _text.Append("\n\n");
                }
                _tools.Add(
                    new(
                        started.CallId,
                        started.Tool,
                        started.Args,
                        started.Tier,
                        null,
                        null,
                        false,
                        null,
                        null,
                        null,
                        null
                    )
                );
                break;
            case TurnEvent.ToolFinished finished:
                UpdateCall(finished.CallId, t =>
                    t with
                    {
                        Status = finished.Status,
                        Verdict = finished.Verdict,
                        IsError = finished.IsError,
                        Summary = finished.Summary,
                        AuditId = finished.AuditId,
                        Milliseconds = finished.Milliseconds,
                        Verification = finished.Verification,
                        Result = finished.Result,
                        Cause = finished.Cause,
                    }
                );
                break;
            case TurnEvent.ApprovalNeeded needed:
                UpdateCall(needed.CallId, t => t with { ApprovalId = needed.ApprovalId });
                break;
            case TurnEvent.Proposed proposed:
                _proposals.Add(new(proposed.Tool, proposed.Args, proposed.DialogTitle));
                break;
            case TurnEvent.Suggested suggested:
                Choices = suggested.Choices;
                break;
            case TurnEvent.Presented presented:
                _results = presented.Results;
                break;
            case TurnEvent.Unproven(var sentence):
                _unverifiedClaim = sentence;
                break;
            case TurnEvent.Timing timing:
                Timing = timing;
                break;
            case TurnEvent.Usage usage:
                Usage =
                    usage.LeftMicros is not null || Usage is null
                        ? usage
                        : new(
                            Usage.InputTokens + usage.InputTokens,
                            Usage.OutputTokens + usage.OutputTokens,
                            Usage.CostMicros + usage.CostMicros,
                            null
                        );
                break;
            case TurnEvent.Finished(var reason):
                _stopped = reason == ChatRunRegistry.Stopped;
                _truncationReason = reason switch
                {
                    "length" => ChatTruncationReason.Length,
                    "content_filter" => ChatTruncationReason.Withheld,
                    ChatRunRegistry.ServerStopped => ChatTruncationReason.ServerStopped,
                    _ => null,
                };
                break;
            case TurnEvent.Failed failed:
                Error = failed.Code;
                _text.Append(_text.Length > 0 ? $"\n\n{failed.Message}" : failed.Message);
                break;
        }

        return turnEvent;
    }

    /// <summary>Attributes later progress reports to this call.</summary>
    public void SetActiveWrite(string callId) => _activeWriteCallId = callId;

    public void ReportProgress(string text, double? fraction)
    {
        if (
            _activeWriteCallId.Length == 0
            || run is null or { HasEnded: true }
            || _lastProgressAt != 0 && time.GetElapsedTime(_lastProgressAt) < ProgressInterval
        )
        {
            return;
        }

        _lastProgressAt = time.GetTimestamp();
        run.Publish(new TurnEvent.ToolProgress(_activeWriteCallId, PlainText.Shown(text, 200), fraction));
    }

    private double ElapsedMilliseconds => Math.Round(time.GetElapsedTime(_startedAt).TotalMilliseconds);

    private void UpdateCall(string callId, Func<ChatToolLine, ChatToolLine> update)
    {
        var index = _tools.FindIndex(t => t.CallId == callId);
        if (index >= 0)
        {
            _tools[index] = update(_tools[index]);
        }
    }
}
