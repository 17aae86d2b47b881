using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Jarvis.Integrations.Clusters;

/// <summary>What is still to do with the settings that the previous guest left under a VMID.</summary>
internal enum GuestCleanup
{
    None,

    /// <summary>The guest may be the same, so only its grants and maintenance windows end.</summary>
    Revoke,
    Delete,
}

/// <summary>A setting that was stored when Jarvis started, and whether its VMID had a known guest then.</summary>
internal sealed record UnclaimedSetting(int Vmid, DateTimeOffset? CreatedAt, bool HadGuest);

/// <summary>The guest that a backup or a task is of.</summary>
/// <param name="IsCurrent">Whether it is the guest that has the VMID now, or that had it last.</param>
/// <param name="Tenure">The guest's latest tenure. Null if Jarvis has never seen that guest.</param>
internal sealed record Ownership(bool IsCurrent, GuestTenure? Tenure);

/// <summary>
/// The guests that have had one VMID, oldest first, and the evidence that it may have passed to another since.
/// <see cref="SuccessionRules"/> changes it.
/// </summary>
internal sealed record VmidRecord(int Vmid, ImmutableList<GuestTenure> Tenures)
{
    /// <summary>The <see cref="LifecycleTask.Order"/> of the last task that was applied.</summary>
    public long TaskCursor { get; init; }
    public DateTimeOffset? DestroyedAt { get; init; }
    public DateTimeOffset? CreatedAt { get; init; }
    public DateTimeOffset? RestoredAt { get; init; }

    /// <summary>The name in the cluster's list, which is not always that in the configuration.</summary>
    public string? ListedName { get; init; }

    /// <summary>Whether the guest's name, type or marks have changed, which is usually an edit.</summary>
    public bool HasChanged { get; init; }
    public GuestCleanup Cleanup { get; init; }

    /// <summary>Whether the last poll listed a guest with this VMID.</summary>
    [JsonIgnore]
    public bool IsListed { get; init; }

    [JsonIgnore]
    public GuestTenure Last => Tenures[^1];

    /// <summary>Whether the listed guest is probably another one. Nothing earlier counts for it until that is settled.</summary>
    [JsonIgnore]
    public bool IsInDoubt => IsListed && (Last.GoneAt ?? DestroyedAt ?? CreatedAt) is not null;

    /// <summary>Whether the guest's configuration has to be read to tell which guest it is.</summary>
    [JsonIgnore]
    public bool NeedsReading => IsInDoubt || (IsListed && (HasChanged || RestoredAt is not null));

    /// <summary>When another guest would have got the VMID, by the evidence.</summary>
    [JsonIgnore]
    public DateTimeOffset? SuccessorSince => CreatedAt ?? DestroyedAt?.AddSeconds(1) ?? RestoredAt ?? Last.GoneAt;

    /// <inheritdoc cref="GuestTenure.Since"/>
    [JsonIgnore]
    public DateTimeOffset? Since => IsInDoubt ? SuccessorSince : Last.Since;

    /// <inheritdoc cref="GuestTenure.RecordsSince"/>
    [JsonIgnore]
    public DateTimeOffset? RecordsSince =>
        IsInDoubt || Cleanup is not GuestCleanup.None ? DateTimeOffset.MaxValue : Last.RecordsSince;

    public Ownership FindOwner(DateTimeOffset at)
    {
        if (IsInDoubt && at >= SuccessorSince)
        {
            return new(IsCurrent: true, null);
        }

        var tenure = Tenures.FindLast(candidate => !(at < candidate.Since));
        if (tenure is null || at.ToUnixTimeSeconds() < tenure.Marks?.CreatedAt)
        {
            return new(IsCurrent: false, null);
        }

        var latest = tenure.Identity is null ? tenure : Tenures.FindLast(other => other.Identity == tenure.Identity);
        return new(!IsInDoubt && ReferenceEquals(latest, Last), latest);
    }

    public bool IsNameOfEarlierGuest(string name) =>
        IsInDoubt ? name == Last.Name : name != Last.Name && Tenures.Exists(tenure => tenure.Name == name);

    /// <summary>Whether another guest has got the VMID since an earlier state of this record.</summary>
    public bool Succeeds(VmidRecord earlier) =>
        Tenures.Count > earlier.Tenures.Count || Last.FirstSeenAt > earlier.Last.FirstSeenAt;

    public VmidRecord WithLast(GuestTenure tenure) =>
        this with
        {
            Tenures = Tenures.SetItem(Tenures.Count - 1, tenure),
        };
}
