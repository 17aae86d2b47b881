using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>The second-factor rules. The table has at most one row.</summary>
internal sealed class SecondFactorPolicyEntity
{
    public const int SingleRowId = 1;

    public int Id { get; set; } = SingleRowId;
    public bool RequiredForViewers { get; set; }
    public bool RequiredForOperators { get; set; }
    public bool RequiredForAdmins { get; set; }
    public bool OperatorPasskeyApproval { get; set; }

    public bool IsRequiredFor(AccountRole role) =>
        role switch
        {
            AccountRole.Viewer => RequiredForViewers,
            AccountRole.Operator => RequiredForOperators,
            AccountRole.Admin => RequiredForAdmins,
            _ => false,
        };

    /// <summary>
    /// An administrator can replace the approval passphrase, so a passkey grants nothing new. An operator's passkey would
    /// bypass a keyword that the operator was never given, so an administrator must allow it.
    /// </summary>
    public bool AllowsPasskeyApproval(AccountRole role) =>
        role is AccountRole.Admin || (role is AccountRole.Operator && OperatorPasskeyApproval);

    internal sealed class Configuration : IEntityTypeConfiguration<SecondFactorPolicyEntity>
    {
        public void Configure(EntityTypeBuilder<SecondFactorPolicyEntity> builder)
        {
            builder.ToTable("second_factor_policy");
            builder.Property(e => e.Id).ValueGeneratedNever();
        }
    }
}
