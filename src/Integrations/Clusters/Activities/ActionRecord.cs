using System.Text.Json.Serialization;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>One run of a tool above GREEN. It is stored as the data of the run's <c>run.ended</c> event.</summary>
internal sealed record ActionRecord
{
    public required string AuditId { get; init; }
    public required string Tool { get; init; }

    /// <summary>The action in the imperative, such as "start immich (111)". The names in it are untrusted text.</summary>
    public required string Phrase { get; init; }

    /// <summary>The <see cref="Caller.Actor"/>.</summary>
    public required string Actor { get; init; }

    /// <summary>The user on whose behalf the actor acted. Null for an automatic fix.</summary>
    public string? User { get; init; }
    public string? ApprovedBy { get; init; }

    /// <summary>A hash of the approval's ID, because the ID itself is only for the dashboard.</summary>
    public string? ApprovalHash { get; init; }

    /// <summary>The audit ID of the job that this run is, or is a step of.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Job { get; init; }

    [JsonIgnore]
    public bool IsJob => Job == AuditId;
    public required ActivityStatus Status { get; init; }

    /// <summary>The <see cref="RunSummary.Headline"/> of a run that did less than <see cref="Phrase"/> says.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Headline { get; init; }
    public required DateTimeOffset StartedAt { get; init; }
    public DateTimeOffset? EndedAt { get; init; }
    public string? Cluster { get; init; }
    public IReadOnlyList<int> Guests { get; init; } = [];
    public IReadOnlyList<string> Nodes { get; init; } = [];
    public IReadOnlyList<string> Storages { get; init; } = [];

    /// <summary>The UPIDs of the Proxmox tasks that the run started.</summary>
    public IReadOnlyList<string> Tasks { get; init; } = [];

    public bool Affects(string? target)
    {
        var resource = ResourceRef.Parse(target);
        return (resource.Vmid is { } vmid && Guests.Contains(vmid))
            || Nodes.Contains(resource.NodeName)
            || Storages.Contains(resource.StorageParts?.Name);
    }

    /// <summary>A call without targets need not name the cluster if there is only one.</summary>
    public bool MayBeIn(string? cluster) => (Cluster ?? cluster) == cluster;

    public bool WasRunningAt(DateTimeOffset at, TimeSpan before, TimeSpan after) =>
        at >= StartedAt - before && (EndedAt is null || at <= EndedAt + after);

    /// <inheritdoc cref="ActorNames.Describe"/>
    public string DescribeActor(bool showKeyName) =>
        ActorNames.Describe(Actor, User, showKeyName, isApproved: ApprovedBy is not null);

    /// <inheritdoc cref="ActorNames.GetLabel"/>
    public string GetActorLabel(bool showKeyName) => DescribeActor(showKeyName).TrimEnd(',');

    /// <summary>For example "admin started immich (111)."</summary>
    public string Describe(bool showKeyName)
    {
        var subject = DescribeActor(showKeyName);
        return (Headline, Status) switch
        {
            (null, _) => ActionPhrases.CreateSentence(subject, Phrase, Status),
            (_, ActivityStatus.Done or ActivityStatus.NothingToDo) => $"{subject} asked to {Phrase}. {Headline}.",
            _ => $"{subject} tried to {Phrase}. {Headline}.",
        };
    }
}
