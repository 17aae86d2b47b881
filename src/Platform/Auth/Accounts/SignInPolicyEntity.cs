using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>The rule on recent sign-ins. The table has at most one row. Without it, the rule is on.</summary>
internal sealed class SignInPolicyEntity
{
    public const int SingleRowId = 1;

    public int Id { get; set; } = SingleRowId;
    public required bool RequireRecentSignIn { get; set; }

    /// <summary>Whether an administrator has set the value. Otherwise, the rule is on.</summary>
    public bool IsChosen { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<SignInPolicyEntity>
    {
        public void Configure(EntityTypeBuilder<SignInPolicyEntity> builder)
        {
            builder.ToTable("sign_in_policy");
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.IsChosen).HasDefaultValue(false);
        }
    }
}
