using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>
/// The role of an account. Each role includes the roles before it. A device can only use the voice assistant.
/// </summary>
public enum AccountRole
{
    Device,
    Viewer,
    Operator,
    Admin,
}

/// <summary>The names of the authorization policies. Each policy requires its role or a higher one.</summary>
public static class Policies
{
    public const string Device = "device";
    public const string Viewer = "viewer";
    public const string Operator = "operator";
    public const string Admin = "admin";

    internal static string ForRole(AccountRole role) =>
        role switch
        {
            AccountRole.Device => Device,
            AccountRole.Viewer => Viewer,
            AccountRole.Operator => Operator,
            AccountRole.Admin => Admin,
            _ => throw new ArgumentOutOfRangeException(nameof(role), role, null),
        };
}

/// <summary>A user account.</summary>
public sealed record Account
{
    internal const string NamePattern = "[a-z0-9][a-z0-9._-]{0,63}";
    internal const string NameFormatMessage = "1 to 64 characters from a-z 0-9 . _ -, starting with a letter or digit";

    [Limit("Time without a single sign-on session, after which a user's keys, apps and links are suspended")]
    internal const int MaxDaysWithoutSso = 30;

    [Limit("Notice before that suspension")]
    internal const int SuspensionWarningDays = 7;

    /// <summary>The permanent ID. A later account with the same name has another one.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>The lowercase name, which is the primary key.</summary>
    public required string Name { get; init; }
    public required AccountRole Role { get; set; }

    /// <summary>The part of the infrastructure that the account can access, or null for all of it.</summary>
    public AccessScope? Scope { get; set; }

    /// <summary>The password hash in ASP.NET Core Identity format, version 3.</summary>
    public required string PasswordHash { get; set; }
    public required DateTimeOffset CreatedAt { get; init; }
    public required DateTimeOffset PasswordChangedAt { get; set; }

    /// <summary>False for an account that single sign-on created.</summary>
    public bool HasPassword => PasswordHash.Length > 0;

    /// <summary>When a session of this account was last started or renewed, or null if never.</summary>
    public DateTimeOffset? LastSeenAt { get; init; }

    /// <summary>When the latest warning of a suspension was issued, or null if never.</summary>
    internal DateTimeOffset? WarnedAt { get; init; }

    /// <summary>When the warning of a suspension is sent, if Jarvis runs then.</summary>
    private DateTimeOffset WarningDueAt => (LastSeenAt ?? CreatedAt).AddDays(MaxDaysWithoutSso - SuspensionWarningDays);

    /// <summary>
    /// When the API keys, connected apps and links of a single sign-on account are suspended, or null for an account with
    /// a password. Only a sign-in shows that the provider still knows the user. A late warning, as after an upgrade
    /// or a downtime, postpones the suspension.
    /// </summary>
    public DateTimeOffset? GetSignInDueAt(DateTimeOffset now)
    {
        if (HasPassword)
        {
            return null;
        }

        var warningAt = NeedsWarning(now) ? now : WarningDueAt;
        return (HasCurrentWarning(now) ? WarnedAt!.Value : warningAt).AddDays(SuspensionWarningDays);
    }

    public bool IsSignInOverdue(DateTimeOffset now) => GetSignInDueAt(now) <= now;

    internal bool NeedsWarning(DateTimeOffset now) => !HasPassword && WarningDueAt <= now && !HasCurrentWarning(now);

    /// <summary>A warning in the future was recorded while the clock was wrong.</summary>
    private bool HasCurrentWarning(DateTimeOffset now) => WarningDueAt <= WarnedAt && WarnedAt <= now;

    /// <summary>Returns the name in the form used for storage and comparison.</summary>
    public static string NormalizeName(string name) => name.Trim().ToLowerInvariant();
}
