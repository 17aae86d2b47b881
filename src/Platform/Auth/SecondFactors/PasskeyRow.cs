namespace Jarvis.Platform.Auth;

/// <summary>The public half of a WebAuthn credential.</summary>
internal sealed class PasskeyRow
{
    public required Guid Id { get; set; }
    public required string UserName { get; set; }
    public required string Name { get; set; }

    /// <summary>The relying party ID. The passkey works only under this host name.</summary>
    public required string Host { get; set; }
    public required byte[] CredentialId { get; set; }
    public required byte[] PublicKey { get; set; }
    public required long SignCount { get; set; }

    /// <summary>Hints for the browser, such as <c>usb</c>, separated by spaces.</summary>
    public required string Transports { get; set; }
    public required bool IsBackupEligible { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public DateTimeOffset? LastUsedAt { get; set; }
}
