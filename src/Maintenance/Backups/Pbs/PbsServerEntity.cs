using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Backups;

/// <summary>A connection to a Proxmox Backup Server.</summary>
internal sealed class PbsServerEntity
{
    public required string Key { get; set; }
    public required string Name { get; set; }
    public required Uri Address { get; set; }
    public string? Fingerprint { get; set; }

    /// <summary>The API token, encrypted.</summary>
    public required string Token { get; set; }
    public bool MayBeOffline { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<PbsServerEntity>
    {
        public void Configure(EntityTypeBuilder<PbsServerEntity> builder)
        {
            builder.ToTable("pbs_servers");
            builder.HasKey(e => e.Key);
        }
    }
}
