using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>The hash of an applied password file. It outlives the account, because the file may still exist.</summary>
internal sealed class AppliedPasswordEntity
{
    public required string UserName { get; set; }
    public required string Hash { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<AppliedPasswordEntity>
    {
        public void Configure(EntityTypeBuilder<AppliedPasswordEntity> builder)
        {
            builder.ToTable("password_file");
            builder.HasKey(e => new { e.UserName, e.Hash });
            builder.Property(e => e.UserName).HasColumnName("user");
        }
    }
}
