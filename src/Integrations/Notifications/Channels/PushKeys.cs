using System.Buffers.Text;
using System.Security.Cryptography;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// The VAPID key pair that identifies this server to push services. It is generated on first use. Losing it invalidates
/// all subscriptions.
/// </summary>
internal sealed class PushKeys(ChannelSecrets secrets)
{
    private const string Name = "push";
    private readonly Lock _lock = new();

    /// <summary>Stores a watcher's copy of the keys, to which the browsers' subscriptions are bound.</summary>
    public void Replace(string publicKey, string privateKey) => secrets.Write(Name, $"{publicKey}.{privateKey}");

    public void Delete() => secrets.Remove(Name);

    /// <summary>Returns the public and the private key, in base64url.</summary>
    /// <exception cref="IOException">The keys cannot be read or created.</exception>
    /// <exception cref="UnauthorizedAccessException">The keys cannot be read or created.</exception>
    public (string PublicKey, string PrivateKey) Read()
    {
        lock (_lock)
        {
            if (secrets.Exists(Name) && secrets.Read(Name).Split('.') is [var publicKey, var privateKey])
            {
                return (publicKey, privateKey);
            }

            using var pair = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var parameters = pair.ExportParameters(includePrivateParameters: true);
            (publicKey, privateKey) = (
                Base64Url.EncodeToString([4, .. parameters.Q.X!, .. parameters.Q.Y!]),
                Base64Url.EncodeToString(parameters.D!)
            );
            secrets.Write(Name, $"{publicKey}.{privateKey}");
            return (publicKey, privateKey);
        }
    }
}
