using Jarvis.Platform.Core;

namespace Jarvis.Platform.Connections;

/// <summary>Declares a kind of connection to an external service. Register it with <c>AddConnections</c>.</summary>
/// <param name="Document">How the settings are stored. They must not contain a secret.</param>
/// <param name="Page">Where an administrator edits the connection, such as "Settings → Cameras".</param>
internal sealed record ConnectionKind<T>(DocumentKind<T> Document, string Page)
    where T : class
{
    /// <summary>Returns the secrets that a connection with these settings can have. A save deletes all others.</summary>
    public Func<T, IReadOnlyList<SecretField>> Secrets { get; init; } = _ => [];

    public SecretField? FindField(T settings, string name) =>
        Secrets(settings).FirstOrDefault(field => field.Name == name);
}

/// <summary>A secret of a connection, and where it is sent.</summary>
/// <param name="Name">The stored name, such as <c>token</c>. Only a migration can change it.</param>
/// <param name="Label">The name in messages, such as "the Frigate password". Every signed-in user can read it.</param>
/// <param name="Destination">Everything that decides who receives the secret. If it changes, the secret must be entered again.</param>
internal sealed record SecretField(string Name, string Label, string Destination)
{
    /// <summary>A secret that can stay while the scheme, host and port do.</summary>
    public static SecretField ForOrigin(string name, string label, Uri address) =>
        new(name, label, ExternalAddress.GetOrigin(address));
}
