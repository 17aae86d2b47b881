using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents;

/// <summary>Filters and ordering that apply to an answer.</summary>
internal sealed record AnswerFocus
{
    public string? Node { get; init; }
    public GuestType? Type { get; init; }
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
