using Jarvis.Platform.Core;

namespace Jarvis.Platform.Connections;

/// <summary>A decrypted secret. It is not a record, so that printing it reveals nothing.</summary>
/// <param name="value">Null if the secret cannot be decrypted.</param>
/// <param name="version">The version of the connection with which it was entered. 0 if it is not stored yet.</param>
internal sealed class ConnectionSecret(string? value, long version)
{
    public string? Value => value;

    public long Version => version;
}

/// <summary>The settings of a connection, with the secrets that were entered for exactly these settings.</summary>
internal sealed class Connection<T>(T settings, long version, IReadOnlyDictionary<string, ConnectionSecret> secrets)
    where T : class
{
    public T Settings => settings;

    /// <summary>Changes with the settings and with the secrets.</summary>
    public long Version => version;

    public IReadOnlyDictionary<string, ConnectionSecret> Secrets => secrets;

    /// <summary>Whether the secret is set, even if it cannot be decrypted.</summary>
    public bool HasSecret(string name) => secrets.ContainsKey(name);

    /// <summary>Returns null if the secret is not set or cannot be decrypted.</summary>
    public string? FindSecret(string name) => secrets.GetValueOrDefault(name)?.Value;

    /// <summary>Returns null if the secret is not set.</summary>
    /// <exception cref="SecretUnavailableException">The secret cannot be decrypted.</exception>
    public string? GetSecret(string name) =>
        HasSecret(name)
            ? FindSecret(name)
                ?? throw new SecretUnavailableException($"Cannot decrypt the stored {name}. Enter it again.")
            : null;

    /// <summary>A key that cannot be decrypted gives a source that fails, so that no request is sent without it.</summary>
    public ApiKeySource GetApiKey(string name) =>
        new("", HasSecret(name) ? name : "", FindSecret, "the saved connection");

    public Connection<T> WithSettings(T changed) => new(changed, version, secrets);
}
