using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Home;

/// <summary>The smart home settings.</summary>
internal sealed class HomeSettingsEntity
{
    public int Id { get; set; } = 1;

    /// <summary>The address of Home Assistant. Settings without an address belong to the demo.</summary>
    public string? Address { get; set; }
    public required string SettingsJson { get; set; }

    /// <summary>The residents, stored here while no Home Assistant is connected.</summary>
    public string? PresenceJson { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<HomeSettingsEntity>
    {
        public void Configure(EntityTypeBuilder<HomeSettingsEntity> builder)
        {
            builder.ToTable("home_settings", table => table.HasCheckConstraint("home_settings_single_row", "id = 1"));
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.SettingsJson).HasColumnName("settings");
            builder.Property(e => e.PresenceJson).HasColumnName("presence");
        }
    }
}
