using System.Text.Json.Nodes;

namespace Jarvis.Assistant.Chat;

/// <summary>A tool call that a message asks for.</summary>
internal sealed record ToolCallRequest(string Tool, JsonObject Arguments)
{
    /// <summary>Returns the key of the call's cluster, or null. A schedule has it in the arguments of its action.</summary>
    public string? FindCluster() => (Arguments["cluster"] ?? (Arguments["args"] as JsonObject)?["cluster"])?.ToString();
}

/// <summary>The parsed meaning of a message.</summary>
internal abstract record Intent
{
    private Intent() { }

    /// <summary>
    /// Whether the intent refers to recorded conversation state, such as an offer, and must not be reinterpreted by a
    /// model.
    /// </summary>
    public bool BypassesModel { get; init; }

    /// <summary>Lexicon sections that account for words in addition to those of the tool calls.</summary>
    public IReadOnlyList<string> ExtraFacets { get; init; } = [];

    /// <summary>A sentence that precedes the answer, such as the effect of a retraction.</summary>
    public string? Notice { get; init; }

    /// <summary>The parts of the message that the answer does not honor, in quotation marks. The answer names them.</summary>
    public string? IgnoredWords { get; init; }

    /// <summary>What "it" refers to after a message that led to no call.</summary>
    public Mention? Subject { get; init; }

    /// <summary>The request with a placeholder for a name, for follow-ups such as "same for paperless".</summary>
    public string? Template { get; init; }

    /// <summary>Whether the parser has no way to do what was asked, so that a match from the index is preferred.</summary>
    public bool IsDeadEnd { get; init; }

    /// <summary>A section for a model's prompt that says what the message refers to. It must hold no untrusted text.</summary>
    public string? ModelHint { get; init; }

    /// <summary>Set if the intent comes from the capability index instead of the parser.</summary>
    public MatchState? Match { get; init; }

    /// <summary>Tool calls. <c>IsExact</c> is false if a name or the request itself was guessed.</summary>
    public sealed record ToolCalls(IReadOnlyList<ToolCallRequest> Requests, bool IsExact) : Intent
    {
        public Mention? Target { get; init; }

        /// <summary>The further targets that "they" refers to in the next message.</summary>
        public IReadOnlyList<Mention> OtherTargets { get; init; } = [];

        /// <summary>The action and the time of a request for a schedule, which a reply can change.</summary>
        public TimedAction? Timing { get; init; }

        /// <summary>The requested action, or null for a read-only lookup.</summary>
        public ActionKind? Action { get; init; }

        /// <summary>Text that precedes the answer, such as a note that a misspelled name was guessed.</summary>
        public string? Preamble { get; init; }

        /// <summary>The sentence after the result of a read, which names the read and its filters.</summary>
        public string? Footer { get; init; }

        /// <summary>The names that are no arguments of a read, and select the rows of its result.</summary>
        public IReadOnlyList<(string Tool, Mention Name)> RowNames { get; init; } = [];

        /// <summary>The next best matches, which are shown as buttons.</summary>
        public IReadOnlyList<ChatChoice> Choices { get; init; } = [];

        /// <summary>
        /// Creates the change or offer from the results, if the lookup only finds an argument. A change runs only if
        /// the lookup is exact too.
        /// </summary>
        public Func<IReadOnlyList<ToolAnswer>, Intent>? Then { get; init; }

        /// <summary>Formats the results of an <see cref="IIntentSource"/>'s change.</summary>
        public Func<IReadOnlyList<ToolAnswer>, string>? Describe { get; init; }

        /// <summary>The calls are about something that is no <see cref="Mention"/>, so "it" stops meaning an earlier one.</summary>
        public bool HasOwnSubject { get; init; }

        /// <summary>Returns the answer to a question about this action, which only proposes it.</summary>
        public ToolCalls AsHypothetical() =>
            this with
            {
                IsExact = false,
                ExtraFacets = [Facets.Hypothetical],
                Preamble = "That was a question, so I changed nothing. A risky action would first show its plan.",
            };
    }

    /// <summary>A reply that needs no tool call, such as a question about missing information.</summary>
    public sealed record DirectReply(string Text) : Intent
    {
        /// <summary>Whether a cluster's name alone answers the reply.</summary>
        public bool AsksForCluster { get; init; }

        /// <summary>Whether the reply explains the pending plan, which the next message can still edit.</summary>
        public bool KeepsPlan { get; init; }

        /// <summary>The change for which the reply asks for a value.</summary>
        public ToolCallRequest? IncompleteCall { get; init; }

        /// <summary>The parameter of that change that a bare number or word fills.</summary>
        public string? AskedParameter { get; init; }
    }

    /// <summary>A reply with buttons. An offer opens a dialog, and no later message can confirm it.</summary>
    public sealed record Suggestion(string Text) : Intent
    {
        public ChatProposal? Offer { get; init; }
        public IReadOnlyList<ChatChoice> Choices { get; init; } = [];
    }

    public sealed record Help : Intent;

    public sealed record Greeting : Intent;

    /// <summary>The message is no change that the parser accounts for completely. The index may answer it.</summary>
    public sealed record Unrecognized : Intent
    {
        /// <summary>The answer if no model is available.</summary>
        public string Reply { get; init; } = "I did not understand that.";

        /// <summary>The rejected interpretation. It is used for routing and must never run.</summary>
        public Intent? Partial { get; init; }
        public MissReply? Miss { get; init; }

        /// <summary>Whether the words are close to the examples of a tool, so that a model needs tools to answer.</summary>
        public bool ResemblesTool { get; init; }

        /// <summary>Whether the message is only "yes" or "thanks".</summary>
        public bool IsSmallTalk { get; init; }

        /// <summary>The message has a recognized action and a time, condition or negation that the parser cannot honor.</summary>
        public bool DefersAction { get; init; }
    }
}
