using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The second-factor rules.</summary>
internal sealed record SecondFactorPolicy(
    bool RequiredForViewers = false,
    bool RequiredForOperators = false,
    bool RequiredForAdmins = false,
    bool OperatorPasskeyApproval = false
)
{
    public static readonly DocumentKind<SecondFactorPolicy> Kind = new(
        "second-factor-policy",
        AuthJson.Default.SecondFactorPolicy
    )
    {
        Default = _ => new(),
        IsEditable = true,
    };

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
}
