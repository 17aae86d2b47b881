namespace Jarvis.Platform.Core;

/// <summary>Where the key for stored secrets is kept.</summary>
public sealed class SecretsOptions
{
    /// <summary>
    /// File outside the data folder with the key for stored secrets: at least 32 random bytes or characters. By default,
    /// the systemd credential <c>jarvis-secrets-key</c> if there is one; otherwise the key is stored in the data folder.
    /// </summary>
    public string? KeyFile { get; set; }

    /// <summary>
    /// File with the key that <c>Secrets:KeyFile</c> replaces. Needed for one start. By default, the systemd credential
    /// <c>jarvis-secrets-key-previous</c> if there is one.
    /// </summary>
    public string? PreviousKeyFile { get; set; }
}
