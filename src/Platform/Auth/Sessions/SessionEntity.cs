using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>A session of either a user or a wall display.</summary>
internal sealed class SessionEntity
{
    public required Guid Id { get; set; }
    public string? UserName { get; set; }
    public Guid? WallTokenId { get; set; }
    public required byte[] Seed { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public required string Address { get; set; }
    public required string UserAgent { get; set; }
    public DateTimeOffset? SsoEndsAt { get; set; }
    public required int Generation { get; set; }
    public required DateTimeOffset RotatedAt { get; set; }
    public required DateTimeOffset ExpiresAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<SessionEntity>
    {
        public void Configure(EntityTypeBuilder<SessionEntity> builder)
        {
            builder.ToTable("sessions", table =>
                table.HasCheckConstraint("sessions_one_owner", "(user IS NULL) <> (wall IS NULL)")
            );
            builder.HasOne<AccountEntity>().WithMany().HasForeignKey(e => e.UserName).OnDelete(DeleteBehavior.Cascade);
            builder
                .HasOne<WallTokenEntity>()
                .WithMany()
                .HasForeignKey(e => e.WallTokenId)
                .OnDelete(DeleteBehavior.Cascade);
            builder.HasIndex(e => e.UserName, "sessions_by_user");
            builder.HasIndex(e => e.WallTokenId, "sessions_by_wall");
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.UserName).HasColumnName("user");
            builder.Property(e => e.WallTokenId).HasColumnName("wall");
            builder.Property(e => e.UserAgent).HasColumnName("agent");
        }
    }
}
