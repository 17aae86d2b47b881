using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Operations.Snapshots;

/// <summary>A snapshot that Jarvis created and may delete again.</summary>
internal sealed class ManagedSnapshotEntity : IClusterOwned
{
    public long Id { get; set; }
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }
    public required string Name { get; set; }

    /// <summary>Proxmox's creation time in epoch seconds, which tells the snapshot from another with its name.</summary>
    public required long SnapTime { get; set; }

    /// <summary>The schedule that created the snapshot, or null for a safety snapshot.</summary>
    public string? ScheduleId { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ManagedSnapshotEntity>
    {
        public void Configure(EntityTypeBuilder<ManagedSnapshotEntity> builder) => builder.ToTable("managed_snapshots");
    }
}
