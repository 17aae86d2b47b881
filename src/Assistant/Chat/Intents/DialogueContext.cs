namespace Jarvis.Assistant.Chat;

/// <summary>The conversation state that is needed to resolve pronouns, follow-ups and confirmations.</summary>
internal sealed record DialogueContext
{
    public static DialogueContext Empty { get; } = new();

    public Mention? Target { get; init; }
    public IReadOnlyList<Mention> OtherTargets { get; init; } = [];
    public Mention? PreviousTarget { get; init; }

    /// <summary>The guest or node whose page the user was viewing when sending the last message.</summary>
    public Mention? PageSubject { get; init; }

    /// <summary>The action that the last answer offered and that awaits confirmation.</summary>
    public Intent.ToolCalls? Proposal { get; init; }

    /// <summary>The last answer, if it offered a change with a button or asked for the amount of one.</summary>
    public Intent? PendingReply { get; init; }

    /// <summary>The change of the last answer, if that answer requested an approval.</summary>
    public Intent.ToolCalls? AwaitingApproval =>
        Approvals.Count > 0 && Previous is { Action: not null } ? Previous : null;

    /// <summary>The ID of the most recently mentioned memory.</summary>
    public long? LastMemoryId { get; init; }

    /// <summary>The calls of the last action. Loaded only for a message that undoes or cancels it.</summary>
    public IReadOnlyList<PastAction> LastActions { get; init; } = [];

    /// <summary>The interpretation of the previous message; null if that message led to no call or offer.</summary>
    public Intent.ToolCalls? Previous { get; init; }

    /// <summary>The template of the previous request, if the answer asked for a missing name.</summary>
    public string? IncompleteTemplate { get; init; }

    /// <summary>The text of the message that is being answered.</summary>
    public string? Message { get; init; }

    /// <summary>The text of the previous message.</summary>
    public string? PreviousMessage { get; init; }

    /// <summary>The previous message, if the answer asked for its cluster.</summary>
    public string? RequestWithoutCluster { get; init; }

    /// <summary>The rows that the previous answer listed, which "the first one" refers to.</summary>
    public IReadOnlyList<AnswerRow> Rows { get; init; } = [];

    /// <summary>Set if the previous answer came from the capability index.</summary>
    public MatchState? Match { get; init; }

    /// <summary>The ids of the approvals that the previous answer requested.</summary>
    public IReadOnlyList<string> Approvals { get; init; } = [];

    /// <summary>The actions whose approval requests the current message withdrew.</summary>
    public IReadOnlyList<string> Withdrawn { get; init; } = [];

    /// <summary>Reports the background steps that the current message cancelled; null if it cancelled none.</summary>
    public string? Cancellation { get; init; }

    /// <summary>Returns the context without the state that applies to one message only.</summary>
    public DialogueContext ForNextMessage() =>
        this with
        {
            Proposal = null,
            PendingReply = null,
            Previous = null,
            IncompleteTemplate = null,
            Message = null,
            PreviousMessage = null,
            RequestWithoutCluster = null,
            Match = null,
            Rows = [],
            Withdrawn = [],
            Cancellation = null,
        };

    /// <summary>Returns the context after the built-in assistant has answered a message with this intent.</summary>
    public DialogueContext AfterAnswer(Intent intent)
    {
        // A list stays the subject while the user picks from it: "start the first one", "and the second one".
        var keepsRows =
            intent is Intent.DirectReply { Template: not null }
            || intent is Intent.ToolCalls { Target: { } target } && Rows.Any(row => row.Name == target.Called);
        var isPending =
            intent is Intent.Suggestion { Offer: not null } or Intent.DirectReply { IncompleteCall: not null };
        var next = ForNextMessage() with
        {
            Match = intent.Match,
            PreviousMessage = Message,
            Rows = keepsRows ? Rows : [],
            PendingReply = isPending ? intent : null,
        };
        return intent switch
        {
            Intent.ToolCalls { Action: not null, IsExact: false } offer => next.After(offer) with { Proposal = offer },
            Intent.ToolCalls { HasOwnSubject: true } own => next.After(own) with { Target = null, OtherTargets = [] },
            Intent.ToolCalls calls => next.After(calls),
            Intent.DirectReply { KeepsPlan: true } => next with { Previous = Previous },
            Intent.DirectReply reply => next with
            {
                Target = reply.Subject ?? Target,
                IncompleteTemplate = reply.Template,
                RequestWithoutCluster = reply.AsksForCluster ? Message : null,
            },
            // After a miss, "it" must not refer to the subject of an earlier message.
            Intent.Suggestion or Intent.Unrecognized => next with { Target = intent.Subject, OtherTargets = [] },
            _ => next,
        };
    }

    /// <summary>Returns the context after these calls.</summary>
    public DialogueContext After(Intent.ToolCalls calls) =>
        this with
        {
            Target = calls.Target ?? Target,
            OtherTargets = calls.Target is null ? OtherTargets : calls.OtherTargets,
            PreviousTarget =
                calls.Target is { } target
                && Target is { } last
                && (target.Guest?.Vmid != last.Guest?.Vmid || target.Node?.Name != last.Node?.Name)
                    ? last
                    : PreviousTarget,
            Previous = calls with { IgnoredWords = null },
            IncompleteTemplate = null,
            Proposal = null,
        };
}
