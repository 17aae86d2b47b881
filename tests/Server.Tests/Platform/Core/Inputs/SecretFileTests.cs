using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SecretFileTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    public void Dispose()
    {
        _key.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void A_token_file_gives_the_same_token_however_it_was_saved()
    {
        const string token = "root@pam!jarvis=0a1b2c3d-1111-2222-3333-0123456789ab";

        Assert.All(SavedFiles.GetVariants(token), content =>
            Assert.Equal(token, ApiToken.ReadFile(_folder.Save("token", content)))
        );
    }

    [Theory]
    [InlineData("sk-abc_KEY==")]
    [InlineData("export OPENAI_API_KEY=\"sk-abc_KEY==\"")]
    [InlineData("Bearer sk-abc_KEY==")]
    public void An_API_key_file_gives_the_same_key_however_it_was_saved(string text) =>
        Assert.All(SavedFiles.GetVariants(text), content =>
        {
            var source = new ApiKeySource(_folder.Save("key", content), "", _ => null);
            Assert.Equal("sk-abc_KEY==", source.Read().Value);
        });

    [Theory]
    [InlineData("hunter2\nhunter3", "several lines")]
    [InlineData("hunter2 hunter3", "white space")]
    [InlineData("hunter2…", "not printable ASCII")]
    public void An_API_key_error_names_the_cause_without_the_key(string text, string cause)
    {
        var error = ApiKeySource.ValidateFile(_folder.Save("key", text));

        Assert.Contains(cause, error, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_reader_asks_for_UTF_8_instead_of_guessing_an_encoding() =>
        Assert.All(SavedFiles.GetUnreadableEncodings("“hunter2”"), content =>
        {
            var file = _folder.Save("secret", content);
            var key = SaveEncryptedKey("hunter2");
            string?[] errors =
            [
                ApiKeySource.ValidateFile(file),
                Assert.Throws<TextEncodingException>(() => ApiToken.ReadFile(file)).Message,
                Assert.Throws<CryptographicException>(() => PemFile.ReadCertificates(file)).Message,
                Assert.Throws<InvalidDataException>(() => SshKeyFile.LoadPrivateKey(key, file)).Message,
            ];

            Assert.All(errors, error => Assert.Contains("as UTF-8", error, StringComparison.Ordinal));
        });

    [Fact]
    public void A_key_file_can_be_binary_but_not_UTF_16_without_a_mark()
    {
        var binary = new ExternalKey(_folder.Save("binary", SHA256.HashData("key"u8)), "Secrets:KeyFile");
        var text = new ExternalKey(
            _folder.Save("text", Encoding.Unicode.GetBytes(new string('k', 44))),
            "Secrets:KeyFile"
        );

        Assert.NotNull(binary.Load(_folder.File("data")));
        var error = Assert.Throws<SecretUnavailableException>(() => text.Load(_folder.File("data")));
        Assert.Contains("Save the file as UTF-8", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_oversized_file_is_refused() =>
        Assert.Throws<IOException>(() => TextFile.Read(_folder.Save("large", new byte[TextFile.MaxBytes + 1])));

    [Fact]
    public void A_TLS_certificate_and_key_load_however_they_were_saved()
    {
        using var certificate = CreateCertificate();
        var certificates = SavedFiles.GetVariants(certificate.ExportCertificatePem());

        foreach (var (pem, key) in certificates.Zip(SavedFiles.GetVariants(_key.ExportPkcs8PrivateKeyPem())))
        {
            using var pair = CertificatePair.Read(_folder.Save("cert", pem), _folder.Save("key", key));
            Assert.Equal((certificate.Thumbprint, true), (pair.Leaf.Thumbprint, pair.Leaf.HasPrivateKey));
        }
    }

    [Fact]
    public void A_TLS_error_names_the_cause()
    {
        using var certificate = CreateCertificate();
        var pem = _folder.Save("cert", certificate.ExportCertificatePem());
        var key = _folder.Save("key", _key.ExportPkcs8PrivateKeyPem());

        AssertRefused(key, pem, "a private key but no certificate");
        AssertRefused(_folder.Save("der", certificate.RawData), key, "DER");
        AssertRefused(_folder.Save("cut", certificate.ExportCertificatePem()[..100]), key, "incomplete");
        AssertRefused(pem, SaveEncryptedKey("passphrase"), "is encrypted");

        static void AssertRefused(string certificateFile, string keyFile, string cause) =>
            Assert.Contains(
                cause,
                Assert.Throws<CryptographicException>(() => CertificatePair.Read(certificateFile, keyFile)).Message,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public void An_SSH_key_loads_however_it_was_saved()
    {
        var pem = _key.ExportECPrivateKeyPem();
        var expected = LoadSshPublicKey(_folder.Save("key", pem), "");

        Assert.All(SavedFiles.GetVariants(pem), content =>
            Assert.Equal(expected, LoadSshPublicKey(_folder.Save("key", content), ""))
        );
    }

    [Theory]
    [InlineData("open sesame", "open sesame \r\n")]
    [InlineData("open sesame", "  \"open sesame\"\n")]
    [InlineData(" open sesame ", " open sesame \n")]
    [InlineData("\"open sesame\"", "\"open sesame\"\n")]
    public void An_SSH_passphrase_is_tried_exactly_and_then_trimmed(string passphrase, string fileText) =>
        Assert.Equal(
            LoadSshPublicKey(_folder.Save("key", _key.ExportECPrivateKeyPem()), ""),
            LoadSshPublicKey(SaveEncryptedKey(passphrase), _folder.Save("passphrase", fileText))
        );

    [Fact]
    public void An_SSH_key_error_names_the_cause_without_the_passphrase()
    {
        var encrypted = SaveEncryptedKey("open sesame");

        AssertRefused(encrypted, _folder.Save("passphrase", "hunter2"), "is wrong");
        AssertRefused(encrypted, "", "Set PassphraseFile");
        AssertRefused(_folder.Save("public", "ssh-ed25519 AAAAC3Nz root@pve"), "", "contains a public key");
        AssertRefused(_folder.Save("cut", _key.ExportECPrivateKeyPem()[..100]), "", "incomplete");

        static void AssertRefused(string keyFile, string passphraseFile, string cause)
        {
            var error = Assert.Throws<InvalidDataException>(() => SshKeyFile.LoadPrivateKey(keyFile, passphraseFile));
            Assert.Contains(cause, error.Message, StringComparison.Ordinal);
            Assert.DoesNotContain("hunter2", error.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void An_SSH_public_key_loads_however_it_was_saved() =>
        Assert.All(SavedFiles.GetVariants("ssh-ed25519 AAAAC3Nz root@pve"), content =>
            Assert.Equal("AAAAC3Nz", Convert.ToBase64String(SshKeyFile.ReadPublicKey(_folder.Save("pub", content))))
        );

    private static string LoadSshPublicKey(string keyFile, string passphraseFile)
    {
        using var key = SshKeyFile.LoadPrivateKey(keyFile, passphraseFile);
        return Convert.ToBase64String(key.HostKeyAlgorithms.First().Data);
    }

    private string SaveEncryptedKey(string passphrase) =>
        _folder.Save(
            "encrypted",
            _key.ExportEncryptedPkcs8PrivateKeyPem(
                passphrase.AsSpan(),
                new PbeParameters(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, iterationCount: 1)
            )
        );

    private X509Certificate2 CreateCertificate() =>
        new CertificateRequest("CN=jarvis", _key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(100)
        );
}
