using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Clusters;

/// <summary>An administrator's choice for one family of settings in one cluster.</summary>
internal sealed class SettingFamilyEntity : IClusterOwned
{
    public required string Cluster { get; set; }

    /// <summary>The name of a <see cref="SettingFamily"/>.</summary>
    public required string Family { get; set; }

    public required bool IsEnabled { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<SettingFamilyEntity>
    {
        public void Configure(EntityTypeBuilder<SettingFamilyEntity> builder)
        {
            builder.ToTable("setting_families");
            builder.HasKey(e => new { e.Cluster, e.Family });
        }
    }
}
