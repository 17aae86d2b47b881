using System.Text.Json.Serialization;
using Jarvis.Server.Clusters.KnownErrors;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Storage;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>A recommendation from a health check. Unlike an alert, it does not mean that something is broken.</summary>
public sealed record Finding : IProjectedEntry<Finding>
{
    /// <summary>A unique ID of 1 to 64 characters that is never reused.</summary>
    public required string Id { get; init; }

    /// <summary>The type of finding, such as <c>no-backup</c>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }

    /// <summary><c>cluster</c>, <c>node/NAME</c>, <c>storage/ID</c> or <c>guest/VMID</c>.</summary>
    public required string Target { get; init; }

    /// <summary>A one-sentence description for users.</summary>
    public required string Summary { get; init; }

    /// <summary>The evidence for the finding.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>The kind of finding in a few words. Null for a kind that this version does not know.</summary>
    public string? Title => FindingKind.All.GetValueOrDefault(Kind)?.Title;

    /// <summary>Why the finding matters. Null for a kind that this version does not know.</summary>
    public string? Impact => FindingKind.All.GetValueOrDefault(Kind)?.Impact;

    /// <summary>How to fix the finding. Null for a kind that this version does not know.</summary>
    public string? Fix => FindingKind.All.GetValueOrDefault(Kind)?.Fix;

    /// <summary>Findings with one remedy have the same group, and are shown as one recommendation.</summary>
    public string Group => FindingKind.All.GetValueOrDefault(Kind)?.Group ?? Kind;

    /// <summary>The priority, from 1 (highest) to 9 (lowest).</summary>
    public required int Rank { get; init; }

    /// <summary>The tool call that would fix it, if there is one.</summary>
    public ProposedCall? Proposal { get; init; }

    /// <summary>The fixes of a finding that needs several, one for each guest or disk. <see cref="Proposal"/> is then null.</summary>
    public IReadOnlyList<ProposedCall> Proposals
    {
        // Findings of earlier releases were stored without this member.
        get => field ?? [];
        init;
    }

    /// <summary>Commands that fix the finding or show its cause, with the real names filled in.</summary>
    public IReadOnlyList<FixCommand> Commands
    {
        get => field ?? [];
        init;
    }
    public required FindingState State { get; init; }
    public required DateTimeOffset FoundAt { get; init; }
    public string? By { get; init; }

    /// <summary>The reason given for dismissing the finding.</summary>
    public string? Reason { get; init; }

    /// <summary>A dismissed finding stays open, so that the next health check does not report it again.</summary>
    [JsonIgnore]
    public bool IsOpen => State is not FindingState.Fixed;

    public Finding? Shrink() =>
        Evidence.Count == 0
            ? null
            : this with
            {
                Evidence = [.. Evidence.Take(Evidence.Count / 2)],
                Proposals = [.. Proposals.Take(Proposals.Count / 2)],
                Commands = [.. Commands.Take(Commands.Count / 2)],
            };

    DateTimeOffset IProjectedEntry<Finding>.GetOpenedAt() => FoundAt;
}

[JsonConverter(typeof(CamelCaseEnumConverter<FindingState>))]
public enum FindingState
{
    New,
    Accepted,
    Dismissed,
    Fixed,
}
