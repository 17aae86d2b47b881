using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>A WebAuthn authenticator with one ES256 credential.</summary>
internal sealed class SoftwareAuthenticator(string origin) : IDisposable
{
    private const byte UserPresent = 0x01;
    private const byte UserVerified = 0x04;
    private const byte HasCredentialData = 0x40;
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private byte[] _id = RandomNumberGenerator.GetBytes(16);

    public string Origin { get; set; } = origin;
    public bool VerifiesUser { get; set; } = true;

    /// <summary>Zero, as with synced passkeys, so that the counter does not hide a replayed challenge.</summary>
    public byte SignCount { get; set; }

    /// <summary>Replaces the credential with one that was created elsewhere.</summary>
    public void Import(byte[] id, byte[] pkcs8PrivateKey)
    {
        _id = id;
        _key.ImportPkcs8PrivateKey(pkcs8PrivateKey, out _);
    }

    public string Create(string optionsJson)
    {
        var options = JsonSerializer.Deserialize<JsonElement>(optionsJson);
        var point = _key.ExportParameters(includePrivateParameters: false).Q;
        // COSE key: { kty: EC2, alg: ES256, crv: P-256, x, y }
        byte[] publicKey = [0xA5, 1, 2, 3, 0x26, 0x20, 1, 0x21, 0x58, 32, .. point.X!, 0x22, 0x58, 32, .. point.Y!];
        byte[] data =
        [
            .. CreateHeader(options.GetProperty("rp").GetProperty("id").GetString()!, HasCredentialData),
            .. new byte[16],
            0,
            (byte)_id.Length,
            .. _id,
            .. publicKey,
        ];
        // CBOR: { fmt: "none", attStmt: {}, authData }
        byte[] attestation =
        [
            0xA3,
            .. CborText("fmt"),
            .. CborText("none"),
            .. CborText("attStmt"),
            0xA0,
            .. CborText("authData"),
            0x58,
            (byte)data.Length,
            .. data,
        ];
        return Serialize(
            new
            {
                clientDataJSON = Base64Url.EncodeToString(CreateClientData("webauthn.create", options)),
                attestationObject = Base64Url.EncodeToString(attestation),
            }
        );
    }

    public string Sign(string optionsJson)
    {
        var options = JsonSerializer.Deserialize<JsonElement>(optionsJson);
        var clientData = CreateClientData("webauthn.get", options);
        var data = CreateHeader(options.GetProperty("rpId").GetString()!, 0);
        byte[] message = [.. data, .. SHA256.HashData(clientData)];
        var signature = _key.SignData(message, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return Serialize(
            new
            {
                clientDataJSON = Base64Url.EncodeToString(clientData),
                authenticatorData = Base64Url.EncodeToString(data),
                signature = Base64Url.EncodeToString(signature),
            }
        );
    }

    public void Dispose() => _key.Dispose();

    private static byte[] CborText(string text) => [(byte)(0x60 + text.Length), .. Encoding.ASCII.GetBytes(text)];

    private byte[] CreateHeader(string host, byte flags) =>
        [
            .. SHA256.HashData(Encoding.ASCII.GetBytes(host)),
            (byte)(flags | UserPresent | (VerifiesUser ? UserVerified : 0)),
            0,
            0,
            0,
            SignCount,
        ];

    private byte[] CreateClientData(string type, JsonElement options) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                type,
                challenge = options.GetProperty("challenge").GetString(),
                origin = Origin,
            }
        );

    private string Serialize(object response) =>
        JsonSerializer.Serialize(
            new
            {
                id = Base64Url.EncodeToString(_id),
                type = "public-key",
                clientExtensionResults = new { },
                response,
            }
        );
}
