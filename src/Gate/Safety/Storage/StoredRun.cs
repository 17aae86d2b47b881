namespace Jarvis.Safety;

/// <summary>A stored run of a tool above GREEN, with its outcome if known.</summary>
internal sealed record StoredRun
{
    public required string AuditId { get; init; }
    public required RunState State { get; init; }
    public required string Tool { get; init; }

    /// <summary>The redacted arguments.</summary>
    public required string Arguments { get; init; }
    public required string Targets { get; init; }
    public required string Kind { get; init; }
    public required string Actor { get; init; }
    public required string Channel { get; init; }
    public required Tier Tier { get; init; }
    public required Verdict Verdict { get; init; }
    public required string? Approval { get; init; }
    public required string Digest { get; init; }
    public required DateTimeOffset At { get; init; }
    public string? Upid { get; init; }
    public string? Text { get; init; }

    /// <summary>The name of the snapshot taken before the run.</summary>
    public string? Snapshot { get; init; }

    /// <summary>Whether the text is complete JSON.</summary>
    public bool IsJson { get; init; }

    /// <summary>Whether the text is known to contain no untrusted text.</summary>
    public bool IsTrusted { get; init; }

    public Verification? Verification { get; init; }

    public RunEnding? Ending { get; init; }

    public RunSummary? Summary { get; init; }

    /// <inheritdoc cref="ToolOutcome.PartialUndo"/>
    public ReverseCall? PartialUndo { get; init; }

    /// <inheritdoc cref="ToolOutcome.UndoneBy"/>
    public string? UndoneBy { get; init; }

    public bool IsReconciled { get; init; }

    /// <summary>The ID of the job that the run is, or is a step of. Null for other runs.</summary>
    public string? Job { get; init; }

    /// <summary>The audit ID of the run that a new run reverses, or null. It is stored with that run.</summary>
    public string? Reverses { get; init; }

    public ToolOutcome ToOutcome(RunProgress? progress = null)
    {
        var text = Text ?? "";
        var output = new ToolOutput(text, IsJson, text.Length, null) { IsTrusted = IsTrusted };
        ToolOutcome outcome = State switch
        {
            RunState.Completed => new ToolOutcome.Completed(output, Upid, Snapshot)
            {
                AuditId = AuditId,
                Verdict = Verdict,
            },
            RunState.Failed => new ToolOutcome.Failed(text, Upid, Snapshot) { AuditId = AuditId, Verdict = Verdict },
            RunState.Unknown => new ToolOutcome.Unknown(text, Upid, Snapshot) { AuditId = AuditId, Verdict = Verdict },
            _ => new ToolOutcome.Running(progress) { AuditId = AuditId, Verdict = Verdict },
        };
        return outcome with
        {
            Verification = Verification,
            IsReconciled = IsReconciled,
            Ending = State is RunState.Failed or RunState.Unknown ? Ending : null,
            Summary = Summary,
            PartialUndo = UndoneBy is null ? PartialUndo : null,
            UndoneBy = UndoneBy,
        };
    }
}
