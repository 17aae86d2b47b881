using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents;

/// <summary>A tool call that a message asks for.</summary>
internal sealed record ToolCallRequest(string Tool, JsonObject Arguments);

/// <summary>
/// The part of a tool result that an answer reports. The lowercase member names are used in the section names of
/// lexicon.txt.
/// </summary>
internal enum Topic
{
    Status,
    Memory,
    Cpu,
    Disk,
    Network,
    Uptime,
    Place,
    Address,
    Settings,
    Snapshots,
    Backups,
    NoBackup,
    Tasks,
    FailedTasks,
    TaskLog,
    Events,
    PastProblems,
    ActiveProblems,
    Approvals,
    Slow,
    List,
    Count,
    Most,
    Full,
    Content,
    Updates,
    Services,
    Journal,
    Certificates,
    Disks,
    Zfs,
    Ceph,
    Ha,
    Replication,
    Temperature,
    History,
    PastState,
    SearchResults,
    Version,
    Quorum,
    Spend,
    Memories,
    Home,
    Action,
    Capacity,
    GuestQuery,
    FailureCause,
}

/// <summary>The parsed meaning of a message.</summary>
internal abstract record Intent
{
    private Intent() { }

    /// <summary>
    /// Whether the intent refers to recorded conversation state, such as an offer, and must not be reinterpreted by a
    /// model.
    /// </summary>
    public bool ByCode { get; init; }

    /// <summary>Lexicon sections that account for words in addition to those of the tool calls.</summary>
    public IReadOnlyList<string> ExtraFacets { get; init; } = [];

    /// <summary>A sentence that precedes the answer, such as the effect of a retraction.</summary>
    public string? Notice { get; init; }

    /// <summary>What "it" refers to after a message that led to no call.</summary>
    public Mention? Subject { get; init; }

    /// <summary>The request with a placeholder for a name, for follow-ups such as "same for paperless".</summary>
    public string? Template { get; init; }

    /// <summary>
    /// Tool calls and the topic to report from their results. <c>Exact</c> is false if a name or the request itself was
    /// guessed.
    /// </summary>
    public sealed record ToolCalls(IReadOnlyList<ToolCallRequest> Requests, Topic Topic, bool IsExact) : Intent
    {
        public Mention? Target { get; init; }

        /// <summary>The further targets that "they" refers to in the next message.</summary>
        public IReadOnlyList<Mention> OtherTargets { get; init; } = [];
        public AnswerFocus Focus { get; init; } = new();

        /// <summary>The GiB to add to the guest's disk after its configuration has been read.</summary>
        public int? GrowByGib { get; init; }

        /// <summary>The requested action, or null for a read-only lookup.</summary>
        public ActionKind? Action { get; init; }

        /// <summary>
        /// Whether a model made this offer after reading untrusted text. Confirming it submits the call, but does not
        /// count as the user's own request.
        /// </summary>
        public bool IsUntrusted { get; init; }

        /// <summary>Text that precedes the answer, such as a note that a misspelled name was guessed.</summary>
        public string? Preamble { get; init; }

        /// <summary>The questions that a combined lookup answers one by one; <c>All</c> holds their calls in order.</summary>
        public IReadOnlyList<ToolCalls> Parts { get; init; } = [];
    }

    /// <summary>A reply that needs no tool call, such as a question about missing information.</summary>
    public sealed record DirectReply(string Text) : Intent;

    /// <summary>A question about an action. Nothing runs; the reply offers the action instead.</summary>
    public sealed record Hypothetical(ToolCalls Proposal) : Intent;

    public sealed record Help : Intent;

    public sealed record Greeting : Intent;

    /// <summary>No interpretation accounts for the whole message.</summary>
    public sealed record Unrecognized : Intent
    {
        /// <summary>The answer if no model is available.</summary>
        public string Reply { get; init; } = "I did not understand that.";

        /// <summary>The rejected interpretation. It is used for routing and must never run.</summary>
        public Intent? Partial { get; init; }
        public MissReply? Miss { get; init; }

        /// <summary>The message has a recognized action and a time, condition or negation that the parser cannot honor.</summary>
        public bool DefersAction { get; init; }
    }
}

/// <summary>Filters and ordering that apply to an answer.</summary>
internal sealed record AnswerFocus
{
    public string? Node { get; init; }
    public GuestType? Type { get; init; }
    public GuestStatus? Status { get; init; }
    public string? Storage { get; init; }

    /// <summary>Whether a ranking starts with the lowest value.</summary>
    public bool LowestFirst { get; init; }

    /// <summary>The number of requested results, as in "the top 5".</summary>
    public int? MaxResults { get; init; }
    public UsageThreshold? Threshold { get; init; }

    /// <summary>The metric to rank by, such as CPU, memory or disk.</summary>
    public Topic Measure { get; init; } = Topic.Memory;

    /// <summary>The state that a yes/no question asks about, such as "running" or "stopped".</summary>
    public string? ExpectedState { get; init; }

    /// <summary>The additional fields or filters that were asked for, by their names in the lexicon.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];
    public (DateTimeOffset From, DateTimeOffset? To)? Period { get; init; }

    /// <summary>Limits a ranking or a backup report to these guests, each as <c>cluster/vmid</c>.</summary>
    public IReadOnlySet<string>? GuestIds { get; init; }

    /// <summary>Names that filter the answer although they are not tool arguments.</summary>
    public IReadOnlyList<string> UsedNames { get; init; } = [];

    /// <summary>The guests that are templates, which the tool results do not indicate.</summary>
    public IReadOnlyList<(string Cluster, GuestView Guest)> Templates { get; init; } = [];

    /// <summary>In bytes.</summary>
    public double? RequiredMemory { get; init; }
    public GuestQuery? Query { get; init; }
}

/// <summary>The conversation state that is needed to resolve pronouns, follow-ups and confirmations.</summary>
internal sealed record DialogueContext
{
    public static DialogueContext Empty { get; } = new();

    public Mention? Target { get; init; }
    public IReadOnlyList<Mention> OtherTargets { get; init; } = [];
    public Mention? PreviousTarget { get; init; }

    /// <summary>The last lookup, which a follow-up can repeat with other arguments.</summary>
    public Intent.ToolCalls? LastRead { get; init; }

    /// <summary>The action that the last answer offered and that awaits confirmation.</summary>
    public Intent.ToolCalls? Proposal { get; init; }

    /// <summary>The ID of the most recently mentioned memory.</summary>
    public long? LastMemoryId { get; init; }

    /// <summary>The calls of the last action. Loaded only for a message that undoes or cancels it.</summary>
    public IReadOnlyList<PastAction> LastActions { get; init; } = [];

    /// <summary>The interpretation of the previous message; null if that message led to no call or offer.</summary>
    public Intent.ToolCalls? Previous { get; init; }

    /// <summary>The template of the previous request, if the answer asked for a missing name.</summary>
    public string? IncompleteTemplate { get; init; }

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
            Previous = null,
            IncompleteTemplate = null,
            Withdrawn = [],
            Cancellation = null,
        };

    /// <summary>Returns the context after the built-in assistant has answered a message with this intent.</summary>
    public DialogueContext AfterAnswer(Intent intent)
    {
        var next = ForNextMessage();
        return intent switch
        {
            Intent.ToolCalls { Action: not null, IsExact: false } offer => next.After(offer) with { Proposal = offer },
            Intent.ToolCalls calls => next.After(calls),
            Intent.Hypothetical hypothetical => next.After(hypothetical.Proposal) with
            {
                Proposal = hypothetical.Proposal,
            },
            Intent.DirectReply reply => next with
            {
                Target = reply.Subject ?? Target,
                IncompleteTemplate = reply.Template,
            },
            // After a miss, "it" must not refer to the subject of an earlier message.
            Intent.Unrecognized miss => next with { Target = miss.Subject, OtherTargets = [] },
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
            LastRead = calls.Action is null ? GetRepeatable(calls) : LastRead,
            Previous = calls,
            IncompleteTemplate = null,
            Proposal = null,
        };

    // A computed answer cannot be repeated by swapping a tool argument.
    private static Intent.ToolCalls? GetRepeatable(Intent.ToolCalls read) =>
        read is { Parts.Count: 0, Topic: not (Topic.GuestQuery or Topic.Capacity) }
            ? read with
            {
                Notice = null,
                ExtraFacets = [],
            }
            : null;
}
