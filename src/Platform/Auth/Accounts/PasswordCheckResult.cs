namespace Jarvis.Platform.Auth;

/// <summary>The result of verifying a username and password.</summary>
public abstract record PasswordCheckResult
{
    private PasswordCheckResult() { }

    public static PasswordCheckResult Busy { get; } = new TooBusy();

    internal static PasswordCheckResult Invalid(bool accountExists) => new InvalidCredentials(accountExists);

    internal static PasswordCheckResult NoAccount(string instructions) => new NoAccountsExist(instructions);

    public static PasswordCheckResult EmergencyCodeRequired { get; } = new EmergencyOnly();

    public static PasswordCheckResult Unavailable { get; } = new DatabaseUnavailable();

    /// <param name="User">The account name.</param>
    /// <param name="Role">The account's role.</param>
    /// <param name="Emergency">
    /// Whether the password file or a one-time code was used because the database is unavailable.
    /// </param>
    /// <param name="PasswordChangedAt">When the password was set, or null for an emergency sign-in.</param>
    public sealed record Success(
        string User,
        AccountRole Role,
        bool Emergency,
        DateTimeOffset? PasswordChangedAt = null
    ) : PasswordCheckResult
    {
        /// <summary>
        /// The hash that the password was verified against. Internal, so that the record's string form omits it.
        /// </summary>
        internal string? Hash { get; init; }
    }

    /// <param name="AccountExists">Whether the account exists. For logging only.</param>
    public sealed record InvalidCredentials(bool AccountExists) : PasswordCheckResult;

    public sealed record NoAccountsExist(string Instructions) : PasswordCheckResult;

    /// <summary>Passwords cannot be verified. Sign-in requires the code printed on the console.</summary>
    public sealed record EmergencyOnly : PasswordCheckResult;

    /// <summary>The account could not be read for this attempt.</summary>
    public sealed record DatabaseUnavailable : PasswordCheckResult;

    public sealed record TooBusy : PasswordCheckResult;
}
