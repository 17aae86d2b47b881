namespace Jarvis.Safety.Tests.Policies;

/// <summary>A guest, node or storage can have a name that looks like the name of a secret.</summary>
public sealed class NamedSubjectRedactionTests
{
    [Theory]
    [InlineData("Cannot reboot vault-token: it is not online.")]
    [InlineData("topsecret: The node has no updates.")]
    [InlineData("Cannot read lab.Secret: permission denied")]
    [InlineData("Cannot start vault-token (101): hook script failed.")]
    public void The_reason_after_a_name_stays(string text)
    {
        Assert.Equal(text, SecretRedactor.Default.Redact(text));
        Assert.Equal(text, SecretRedactor.Default.RedactWords(text));
    }

    [Theory]
    [InlineData("vault-token: hunter2 is not online", "vault-token: [redacted] is not online")]
    [InlineData("vault-token: swordfish is the one", "vault-token: [redacted] is the one")]
    [InlineData("vault-token: the-end of it", "vault-token: [redacted] of it")]
    [InlineData("vault-token: nothing", "vault-token: [redacted]")]
    [InlineData("vault-token: nothing\nuser: bob", "vault-token: [redacted]\nuser: bob")]
    [InlineData("vault-token: nothing # old", "vault-token: [redacted] # old")]
    [InlineData("vault-token: \"the eagle\"", "vault-token: \"[redacted]\"")]
    [InlineData("vault-token=nothing run", "vault-token=[redacted] run")]
    [InlineData("CLIENT_SECRET: the eagle", "CLIENT_SECRET: [redacted] eagle")]
    [InlineData("db-password: the eagle", "db-password: [redacted] eagle")]
    [InlineData("vault-token: the password: hunter2", "vault-token: the password: [redacted]")]
    public void Any_other_value_after_such_a_name_is_redacted(string text, string shown) =>
        Assert.Equal(shown, SecretRedactor.Default.Redact(text));

    [Fact]
    public void Notes_and_known_secrets_have_no_exemption()
    {
        Assert.Equal(
            "wifi-secret: [redacted]",
            SecretRedactor.Default.RedactNotes("wifi-secret: the eagle has landed")
        );
        Assert.Equal("my-token: [redacted]", new SecretRedactor(["the eagle"]).Redact("my-token: the eagle"));
    }
}
