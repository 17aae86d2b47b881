using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>The settings of a channel, without its secrets.</summary>
/// <param name="Id">The ID, which is never reused.</param>
/// <param name="Kind">Selects the class that sends the messages.</param>
/// <param name="Name">The unique display name.</param>
/// <param name="Values">The values of the non-secret fields.</param>
internal sealed record ChannelSettings(long Id, string Kind, string Name, IReadOnlyDictionary<string, string> Values);

/// <summary>Whether a channel accepted its last message, and its response.</summary>
public sealed record LastDeliveryAttempt(DateTimeOffset At, bool Accepted, string Response);

/// <summary>It is stored apart from the settings, so that a delivery does not change their version.</summary>
internal sealed record ChannelStatus(long Id, LastDeliveryAttempt LastAttempt);

/// <summary>A configured channel with its secrets, and the result of its last delivery, which is null before the first.</summary>
internal sealed record StoredChannel(Connection<ChannelSettings> Connection, LastDeliveryAttempt? LastAttempt)
{
    public long Id => Connection.Settings.Id;

    public string Kind => Connection.Settings.Kind;

    public string Name => Connection.Settings.Name;

    /// <summary>The values of the non-secret fields.</summary>
    public IReadOnlyDictionary<string, string> Values => Connection.Settings.Values;

    /// <summary>Returns the values of the secret fields that are set.</summary>
    /// <exception cref="SecretUnavailableException">A secret cannot be decrypted.</exception>
    public Dictionary<string, string> GetSecrets() =>
        Connection.Secrets.Keys.ToDictionary(id => id, id => Connection.GetSecret(id)!);

    /// <summary>Returns the values of all fields, including secrets.</summary>
    /// <exception cref="SecretUnavailableException">A secret cannot be decrypted.</exception>
    public ChannelValues GetValues() => new(GetSecrets().UnionBy(Values, field => field.Key).ToDictionary());
}
