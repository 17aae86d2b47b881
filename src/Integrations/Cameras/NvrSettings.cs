using Jarvis.Platform.Connections;

namespace Jarvis.Integrations.Cameras;

/// <summary>The stored Frigate connection settings.</summary>
/// <param name="Address">
/// For example, <c>http://frigate.lan:5000</c>, or <c>https://frigate.lan:8971</c> with an account.
/// </param>
/// <param name="User">Null if no authentication is used.</param>
/// <param name="Fingerprint">SHA-256 fingerprint of a certificate that no trusted CA has signed.</param>
/// <param name="Broker">The MQTT broker for Frigate's events; if null, Frigate is polled every few seconds.</param>
internal sealed record NvrSettings(Uri Address, string? User, string? Fingerprint, BrokerSettings? Broker)
{
    public const string PasswordName = "password";
    public const string BrokerPasswordName = "broker-password";

    public static readonly ConnectionKind<NvrSettings> Kind = new(
        new("frigate", CamerasJson.Default.NvrSettings),
        "Settings → Cameras"
    )
    {
        Secrets = settings => [.. ListSecrets(settings)],
    };

    private static IEnumerable<SecretField> ListSecrets(NvrSettings settings)
    {
        yield return SecretField.ForOrigin(PasswordName, "the Frigate password", settings.Address);
        if (settings.Broker is { } broker)
        {
            yield return SecretField.ForOrigin(
                BrokerPasswordName,
                "the password of Frigate's MQTT broker",
                broker.Address
            );
        }
    }
}

/// <param name="Address">For example, <c>mqtts://broker.lan:8883</c>.</param>
/// <param name="User">Null if no authentication is used.</param>
/// <param name="Fingerprint">SHA-256 fingerprint of a certificate that no trusted CA has signed.</param>
/// <param name="Topic">Frigate's <c>mqtt.topic_prefix</c>.</param>
internal sealed record BrokerSettings(Uri Address, string? User, string? Fingerprint, string Topic);
