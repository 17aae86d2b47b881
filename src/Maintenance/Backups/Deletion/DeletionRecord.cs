using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A deleted guest. It is stored before the deletion is requested, so that a restart cannot lose it.</summary>
internal sealed record DeletionRecord
{
    /// <summary>The audit ID of the run.</summary>
    public required string Id { get; init; }
    public required string Cluster { get; init; }
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required GuestType Type { get; init; }
    public required string Node { get; init; }
    public string? Pool { get; init; }
    public required IReadOnlyList<string> Tags { get; init; }

    /// <summary>Tells the guest from a later one with its VMID.</summary>
    public required string Identity { get; init; }
    public required DateTimeOffset DeletedAt { get; init; }
    public required string DeletedBy { get; init; }

    /// <summary>Set until the guest is known to be gone and Jarvis's own data about it is deleted.</summary>
    public bool IsPending { get; init; }

    /// <summary>The final backup. Null if none was taken, or once a user has deleted it.</summary>
    public string? Volume { get; init; }

    /// <summary>Stays set when the final backup is deleted, which tells that case from a deletion without one.</summary>
    public long? BackupBytes { get; init; }

    /// <summary>The disks that were deleted without being in the final backup.</summary>
    public IReadOnlyList<string>? LostDisks { get; init; }

    /// <summary>The VMID of the latest attempt to restore the guest.</summary>
    public int? RestoredVmid { get; init; }
    public DateTimeOffset? RestoredAt { get; init; }

    /// <summary>
    /// Whether the final backup has not ended. <see cref="LostDisks"/> then names the <see cref="ExcludedDisks"/>, and
    /// the deletion has not been requested.
    /// </summary>
    public bool IsBeingBackedUp() => IsPending && Volume is null && LostDisks is not null;

    public string GetDisplayName() => ResourceRef.FormatGuest(Name, Vmid);

    /// <summary>Whether the caller's scope would contain the guest if it still existed.</summary>
    public bool IsVisible() => AmbientScope.Current is not { } scope || scope.IncludesGuest(Cluster, Node, Pool, Tags);

    public DeletedGuest ToContract() =>
        new(
            Id,
            Cluster,
            Vmid,
            Name,
            Type,
            Node,
            DeletedAt,
            DeletedBy,
            Volume,
            BackupBytes,
            RestoredAt is null ? null : RestoredVmid
        )
        {
            LostDisks = LostDisks ?? [],
        };
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(DeletionRecord))]
internal sealed partial class DeletionJson : JsonSerializerContext;
