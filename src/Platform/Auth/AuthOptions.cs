using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>Settings for accounts, sessions and sign-in.</summary>
public sealed class AuthOptions
{
    /// <summary>
    /// File whose first line is the password of the administrator account. <c>JARVIS_ADMIN_PASSWORD_FILE</c> takes
    /// precedence if set.
    /// </summary>
    public string? AdminPasswordFile { get; set; }

    /// <summary>Name of the account that is created from the password file.</summary>
    [Pattern(Account.NamePattern, ErrorMessage = Account.NameFormatMessage)]
    public string AdminUser { get; set; } = "admin";

    /// <summary>Lifetime of an access token, in minutes.</summary>
    [Range(1, 60)]
    public int AccessMinutes { get; set; } = 15;

    /// <summary>Days after which a session expires unless it is refreshed.</summary>
    [Range(1, 365)]
    public int SessionDays { get; set; } = 30;

    /// <summary>
    /// Seconds for which the previous refresh token is still accepted, to tolerate concurrent tabs and lost responses.
    /// </summary>
    [Range(0, 300)]
    public int RefreshGraceSeconds { get; set; } = 30;

    /// <summary>Maximum active sessions per account. A new session beyond the limit ends the oldest one.</summary>
    [Range(1, 1000)]
    public int SessionsPerAccount { get; set; } = 50;

    /// <summary>
    /// Failed sign-ins to one account, from one address or known browser, before further attempts are delayed.
    /// </summary>
    [Range(1, 100)]
    public int FailuresPerAccount { get; set; } = 5;

    /// <summary>Failed sign-ins from one address before further attempts are delayed.</summary>
    [Range(1, 1000)]
    public int FailuresPerAddress { get; set; } = 20;

    /// <summary>
    /// Failed sign-ins to one account, from any address, before further attempts are delayed. Browsers that have signed
    /// in before are exempt.
    /// </summary>
    [Range(1, 10_000)]
    public int FailuresAnywhere { get; set; } = 50;

    /// <summary>Maximum delay in seconds caused by failed sign-ins from other addresses.</summary>
    [Range(1, 300)]
    public int LongestWaitAnywhereSeconds { get; set; } = 30;

    /// <summary>Maximum delay in seconds caused by failed sign-ins.</summary>
    [Range(1, 86400)]
    public int LongestWaitSeconds { get; set; } = 900;
}
