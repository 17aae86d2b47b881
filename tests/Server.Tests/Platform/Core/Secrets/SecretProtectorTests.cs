using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SecretProtectorTests : IDisposable
{
    private const string Key = "0123456789abcdefghijklmnopqrstuv";
    private readonly TestFolder _folder = new();

    private string Data => _folder.File("data");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("pässword 🔑\n")]
    public void A_value_survives_a_restart_and_is_never_encrypted_the_same_way_twice(string secret)
    {
        var protector = new SecretProtector(Data);
        var value = protector.Protect("totp/1", secret);

        Assert.NotEqual(value, protector.Protect("totp/1", secret));
        Assert.Equal(secret, new SecretProtector(Data).Unprotect("totp/1", value));
    }

    [Fact]
    public void Plain_text_a_modified_value_and_another_purpose_are_refused()
    {
        var protector = new SecretProtector(Data);
        var value = protector.Protect("totp/1", "secret");

        Assert.Throws<SecretUnavailableException>(() => protector.Unprotect("totp/1", "secret"));
        Assert.Throws<SecretUnavailableException>(() => protector.Unprotect("totp/2", value));
        for (var i = 0; i < value.Length; i++)
        {
            var modified = value.Remove(i, 1).Insert(i, value[i] == 'A' ? "w" : "A");
            Assert.Throws<SecretUnavailableException>(() => protector.Unprotect("totp/1", modified));
            Assert.Throws<SecretUnavailableException>(() => protector.Unprotect("totp/1", value[..i]));
        }
    }

    [Fact]
    public void A_systemd_credential_and_a_key_file_in_any_encoding_are_the_same_key()
    {
        Directory.CreateDirectory(_folder.File("credentials"));
        File.WriteAllText(_folder.File("credentials/jarvis-secrets-key"), Key);
        File.WriteAllText(_folder.File("copy"), $" {Key}\r\n", Encoding.Unicode);
        var value = new SecretProtector(Data, null, _folder.File("credentials")).Protect("test", "secret");

        var withCopy = new SecretProtector(Data, new() { KeyFile = _folder.File("copy") });

        Assert.Equal("secret", withCopy.Unprotect("test", value));
        Assert.Contains("no such key", new SecretProtector(Data).FindKeyProblem(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("short", "has 5 bytes")]
    [InlineData("absent", "does not exist")]
    [InlineData("data/inside", "inside the data folder")]
    public void An_unusable_key_file_never_falls_back_to_a_key_in_the_data_folder(string name, string expected)
    {
        Directory.CreateDirectory(Data);
        File.WriteAllText(_folder.File("short"), "short");
        File.WriteAllText(_folder.File("data/inside"), Key);
        var protector = new SecretProtector(Data, new() { KeyFile = _folder.File(name) });

        Assert.Contains(expected, protector.FindKeyProblem(), StringComparison.Ordinal);
        Assert.Throws<SecretUnavailableException>(() => protector.Protect("test", "secret"));
        Assert.False(File.Exists(Path.Combine(Data, "secrets.key")));
    }
}
