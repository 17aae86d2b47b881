using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>The rules of single sign-on that need neither a server nor a provider.</summary>
public sealed class OidcRulesTests
{
    private static readonly OidcSettings Valid = OidcRig.CreateSettings("https://auth.example.com/realms/lab");
    private readonly TestClock _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));

    [Theory]
    [InlineData("https://auth.example.com/application/o/jarvis/", true)]
    [InlineData("http://127.0.0.1:9000", true)]
    [InlineData("http://auth.lan", false)]
    [InlineData("https://user@auth.example.com", false)]
    [InlineData("https://auth.example.com?realm=lab", false)]
    [InlineData("https://auth.example.com/.well-known/openid-configuration", false)]
    [InlineData("javascript:alert(1)", false)]
    [InlineData("", false)]
    public void Issuer_must_be_a_plain_HTTPS_URL(string issuer, bool isValid) =>
        Assert.Equal(isValid, (Valid with { Issuer = issuer }).GetError() is null);

    [Fact]
    public void Invalid_settings_name_the_cause()
    {
        var admins = Valid.Mappings[0];
        (OidcSettings Settings, string Cause)[] cases =
        [
            (Valid with { Scopes = "profile" }, "openid"),
            (Valid with { SessionHours = 0 }, "session length"),
            (Valid with { Mappings = [] }, "at least one group"),
            (Valid with { Mappings = [admins, admins] }, "more than once"),
            (Valid with { Mappings = [admins with { Role = "device" }] }, "viewer, operator or admin"),
            (Valid with { Mappings = [admins with { Scope = Valid.Mappings[1].Scope }] }, "cannot have a scope"),
        ];
        Assert.All(cases, c => Assert.Contains(c.Cause, c.Settings.GetError(), StringComparison.Ordinal));
    }

    [Fact]
    public void Misspelled_scope_is_not_ignored() =>
        Assert.Throws<JsonException>(() =>
            JsonSerializer.Deserialize(
                """{"group":"media","role":"operator","scopes":{"pools":["media"]}}""",
                OidcJson.Default.OidcGroupMapping
            )
        );

    [Fact]
    public void First_matching_mapping_applies()
    {
        Assert.Equal("admin", Valid.FindMapping(["media", "admins"])?.Role);
        Assert.Null(Valid.FindMapping(["Admins", "admins2"]));
    }

    [Theory]
    [InlineData("Alice.Smith@example.com", "alice.smith")]
    [InlineData("wall:Kitchen", "wall-kitchen")]
    [InlineData("../x", "x")]
    [InlineData("李", "user")]
    [InlineData(null, "user")]
    public void Account_names_are_valid(string? preferredName, string expected) =>
        Assert.Equal([expected, expected + "-2"], OidcAccountNames.GetCandidates(preferredName).Take(2));

    [Fact]
    public void State_is_bound_single_use_and_expires()
    {
        using var folder = new TestFolder();
        var key = SigningKey.LoadOrCreate(folder.File("signing.key"), new SecretProtector(folder.Path));
        var states = new OidcStateService(key, _time);
        var flow = states.Create("browser");
        Assert.Equal(flow, states.Find(flow.State, "browser"));
        Assert.Null(states.Find(flow.State, "other browser"));
        Assert.Null(states.Find("99999999999999999.a.b", "browser"));
        Assert.True(states.TryConsume(flow));
        Assert.False(states.TryConsume(flow));
        Assert.Null(states.Find(flow.State, "browser"));

        var unused = states.Create("browser");
        _time.Advance(OidcStateService.Lifetime + TimeSpan.FromSeconds(1));
        Assert.Null(states.Find(unused.State, "browser"));
    }

    [Fact]
    public void Proof_is_bound_single_use_and_expires()
    {
        var proofs = new ReauthenticationProofs(_time);
        var session = Guid.NewGuid();
        var proof = proofs.Create(session);
        Assert.False(proofs.TryConsume(session, "wrong"));
        Assert.False(proofs.TryConsume(Guid.NewGuid(), proof));
        Assert.True(proofs.TryConsume(session, proof));
        Assert.False(proofs.TryConsume(session, proof));

        var unused = proofs.Create(session);
        _time.Advance(ReauthenticationProofs.Lifetime);
        Assert.False(proofs.TryConsume(session, unused));
    }
}
