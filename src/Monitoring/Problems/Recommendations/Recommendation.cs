using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>A risk that a health check has found. Unlike an alert, it does not mean that something is broken.</summary>
public sealed record Recommendation : IProjectedEntry<Recommendation>
{
    /// <summary>A unique ID of 1 to 64 characters that is never reused.</summary>
    public required string Id { get; init; }

    /// <summary>The type of recommendation, such as <c>no-backup</c>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }

    /// <summary><c>cluster</c>, <c>node/NAME</c>, <c>storage/ID</c> or <c>guest/VMID</c>.</summary>
    public required string Target { get; init; }

    /// <summary>A one-sentence description for users.</summary>
    public required string Summary { get; init; }

    /// <summary>Where the summary refers to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Mentions { get; init; }

    /// <summary>The guests of a recommendation that sums up several. Null for any other.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RecommendationGuests? Guests { get; init; }

    /// <summary>The evidence for the recommendation.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>The kind of recommendation in a few words. Null for a kind that this version does not know.</summary>
    public string? Title => RecommendationKind.All.GetValueOrDefault(Kind)?.Title;

    /// <summary>Why the recommendation matters. Null for a kind that this version does not know.</summary>
    public string? Impact => RecommendationKind.All.GetValueOrDefault(Kind)?.Impact;

    /// <summary>How to fix the recommendation. Null for a kind that this version does not know.</summary>
    public string? Fix => RecommendationKind.All.GetValueOrDefault(Kind)?.Fix;

    /// <summary>Recommendations with one remedy have the same group, and are shown together.</summary>
    public string Group => RecommendationKind.All.GetValueOrDefault(Kind)?.Group ?? Kind;

    /// <summary>The priority, from 1 (highest) to 9 (lowest).</summary>
    public required int Rank { get; init; }

    /// <summary>The tool call that would fix it, if there is one.</summary>
    public ProposedCall? Proposal { get; init; }

    /// <summary>The fixes of a recommendation that needs several, one for each guest or disk. <see cref="Proposal"/> is then null.</summary>
    public IReadOnlyList<ProposedCall> Proposals
    {
        get => field ?? [];
        init;
    }

    /// <summary>Commands that fix the recommendation or show its cause, with the real names filled in.</summary>
    public IReadOnlyList<FixCommand> Commands
    {
        get => field ?? [];
        init;
    }
    public required RecommendationState State { get; init; }
    public required DateTimeOffset FoundAt { get; init; }

    /// <summary>When a later health check last changed the recommendation. Null if none has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? UpdatedAt { get; init; }
    public string? By { get; init; }

    /// <summary>The reason given for dismissing the recommendation.</summary>
    public string? Reason { get; init; }

    /// <summary>A dismissed recommendation stays open, so that the next health check does not report it again.</summary>
    [JsonIgnore]
    public bool IsOpen => State is not RecommendationState.Fixed;

    internal LiveText LiveSummary
    {
        get => new(Summary, Mentions);
        init => (Summary, Mentions) = (value.Text, value.Mentions);
    }

    /// <summary>Its guests are gone. It stays stored until a health check closes it, because they can be listed again.</summary>
    internal bool IsObsolete { get; init; }

    /// <summary>A row about the whole cluster sums up the guests or nodes of the other rows, and is not one more of them.</summary>
    internal static int CountAffected(IReadOnlyList<Recommendation> group) =>
        group[0].Target == ResourceRef.Cluster ? group.Count : group.Count(row => row.Target != ResourceRef.Cluster);

    internal IEnumerable<ProposedCall> ListFixes() => Proposal is null ? Proposals : [Proposal, .. Proposals];

    internal Recommendation WithFixes(IReadOnlyList<ProposedCall> fixes) =>
        this with
        {
            Proposal = fixes.Count == 1 ? fixes[0] : null,
            Proposals = fixes.Count > 1 ? fixes : [],
        };

    public Recommendation? Shrink() =>
        Evidence.Count == 0
            ? null
            : this with
            {
                Evidence = [.. Evidence.Take(Evidence.Count / 2)],
                Proposals = [.. Proposals.Take(Proposals.Count / 2)],
                Commands = [.. Commands.Take(Commands.Count / 2)],
            };

    DateTimeOffset IProjectedEntry<Recommendation>.GetOpenedAt() => FoundAt;

    /// <summary>The evidence of a guest can name another guest, such as the original of a copy.</summary>
    Recommendation IProjectedEntry<Recommendation>.WithoutDiagnosis() =>
        ResourceRef.Parse(Target).Vmid is { } vmid
            ? this with
            {
                Evidence = [.. Evidence.Where(item => TextMention.Parse(item.Mentions).All(m => m.Vmid == vmid))],
            }
            : this;

    Recommendation IProjectedEntry<Recommendation>.Render(GuestResolver guests) =>
        RecommendationRenderer.Render(this, guests with { RecordedAt = UpdatedAt ?? FoundAt });
}

/// <summary>The guests that one recommendation sums up. <c>Count</c> can exceed the number of listed VMIDs.</summary>
public sealed record RecommendationGuests(int Count, IReadOnlyList<int> Vmids);

[JsonConverter(typeof(CamelCaseEnumConverter<RecommendationState>))]
public enum RecommendationState
{
    New,
    Accepted,
    Dismissed,
    Fixed,
}
