namespace Jarvis.Platform.Auth;

/// <summary>The authenticator app, recovery codes and WebAuthn user handle of an account.</summary>
internal sealed class SecondFactorRow
{
    public required string UserName { get; set; }

    /// <summary>
    /// A random ID. With the account name, two servers on one host would overwrite each other's passkeys.
    /// </summary>
    public required string UserHandle { get; set; }

    /// <summary>The encrypted TOTP secret, or null without an authenticator app.</summary>
    public string? TotpSecret { get; set; }

    /// <summary>The time step of the last accepted code. Codes up to this step are refused.</summary>
    public long TotpLastStep { get; set; }
    public int TotpFailures { get; set; }
    public DateTimeOffset? TotpBlockedUntil { get; set; }

    /// <summary>The hashes of the unused recovery codes, separated by spaces.</summary>
    public string RecoveryCodeHashes { get; set; } = "";
}
