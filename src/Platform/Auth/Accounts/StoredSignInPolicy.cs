using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The rule on recent sign-ins.</summary>
/// <param name="RequireRecentSignIn">Whether changes to access need a recent sign-in.</param>
/// <param name="WasOff">
/// Set by the migration if the rule was off, and it is not known whether an administrator chose that. Any save clears it.
/// </param>
internal sealed record StoredSignInPolicy(bool RequireRecentSignIn = true, bool WasOff = false)
{
    public static readonly DocumentKind<StoredSignInPolicy> Kind = new(
        "sign-in-policy",
        AuthJson.Default.StoredSignInPolicy
    )
    {
        Default = _ => new(),
        IsEditable = true,
    };

    public SignInPolicy ToView() => new() { RequireRecentSignIn = RequireRecentSignIn };
}
