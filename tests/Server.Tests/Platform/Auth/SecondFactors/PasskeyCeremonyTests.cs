using Jarvis.Platform.Auth;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class PasskeyCeremonyTests : IDisposable
{
    private static readonly RelyingParty Party = new("jarvis.example", "https://jarvis.example");
    private static readonly SecondFactorRow Row = new() { UserName = "ada", UserHandle = "handle" };
    private readonly SoftwareAuthenticator _authenticator = new(Party.Origin);

    public void Dispose() => _authenticator.Dispose();

    [Fact]
    public async Task Signature_is_valid_only_for_its_own_challenge_and_a_registered_passkey()
    {
        using var ceremony = await RegisterAsync();
        using var stranger = new SoftwareAuthenticator(Party.Origin);
        var (options, state) = await ceremony.BeginAssertionAsync();
        var (_, otherState) = await ceremony.BeginAssertionAsync();

        Assert.Null((await ceremony.VerifyAssertionAsync(otherState, _authenticator.Sign(options))).Value);
        Assert.Null((await ceremony.VerifyAssertionAsync(state, stranger.Sign(options))).Value);
        Assert.Null((await ceremony.VerifyAssertionAsync(state, "not JSON")).Value);
        Assert.Equal("Laptop", (await ceremony.VerifyAssertionAsync(state, _authenticator.Sign(options))).Value?.Name);
    }

    [Theory]
    [InlineData("https://jarvis.example", true, true)]
    [InlineData("https://jarvis.example", false, false)]
    [InlineData("https://jarvis.example:8006", true, false)]
    [InlineData("https://other.jarvis.example", true, false)]
    public async Task Requires_the_same_origin_and_user_verification(string origin, bool verifiesUser, bool accepted)
    {
        using var ceremony = await RegisterAsync();
        _authenticator.Origin = origin;
        _authenticator.VerifiesUser = verifiesUser;
        Assert.Equal(accepted, await SignAsync(ceremony));
    }

    [Fact]
    public async Task Signature_counter_must_increase_once_it_is_used()
    {
        using var ceremony = await RegisterAsync();
        _authenticator.SignCount = 5;
        Assert.True(await SignAsync(ceremony));
        Assert.False(await SignAsync(ceremony));
    }

    [Fact]
    public void Challenge_is_returned_once_for_its_own_binding_until_it_expires()
    {
        var time = new FakeTimeProvider();
        var cache = new ChallengeCache(time);
        var user = new CurrentUser("ada", AccountRole.Admin, Guid.NewGuid(), Wall: false);
        var binding = ChallengeBinding.ForApproval(user, "one", "plan");
        ChallengeBinding[] others =
        [
            ChallengeBinding.ForApproval(user, "two", "plan"),
            ChallengeBinding.ForApproval(user, "one", "edited plan"),
            ChallengeBinding.ForApproval(user with { Session = Guid.NewGuid() }, "one", "plan"),
            ChallengeBinding.ForSignIn("ada"),
        ];
        Assert.All(others, other => Assert.Null(cache.Take(cache.Add(binding, "state"), other)));

        var id = cache.Add(binding, "state");
        Assert.Equal("state", cache.Take(id, binding));
        Assert.Null(cache.Take(id, binding));

        var ids = Enumerable.Range(0, ChallengeCache.MaxPerSession + 1).Select(_ => cache.Add(binding, "x")).ToList();
        Assert.Null(cache.Peek(ids[0], binding));
        Assert.NotNull(cache.Peek(ids[1], binding));
        time.Advance(ChallengeCache.Lifetime);
        Assert.Null(cache.Take(ids[1], binding));
    }

    private async Task<bool> SignAsync(PasskeyCeremony ceremony)
    {
        var (options, state) = await ceremony.BeginAssertionAsync();
        return (await ceremony.VerifyAssertionAsync(state, _authenticator.Sign(options))).Value is not null;
    }

    private async Task<PasskeyCeremony> RegisterAsync()
    {
        using var registration = new PasskeyCeremony(new(Row, []), Party);
        var (options, state) = await registration.BeginRegistrationAsync();
        var (passkey, error) = await registration.VerifyRegistrationAsync(
            state,
            _authenticator.Create(options),
            "Laptop",
            DateTimeOffset.UnixEpoch
        );
        Assert.True(passkey is not null, error);
        return new(new(Row, [passkey]), Party);
    }
}
