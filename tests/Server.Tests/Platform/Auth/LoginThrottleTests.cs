using System.Globalization;
using System.Net;
using Jarvis.Platform.Auth;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class LoginThrottleTests
{
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly LoginThrottle _throttle;

    public LoginThrottleTests() => _throttle = new(Options.Create(new AuthOptions()), _time);

    [Fact]
    public void Delay_starts_after_five_failures_and_then_doubles()
    {
        for (var i = 0; i < 5; i++)
        {
            Assert.Null(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
        }

        foreach (var wait in (int[])[1, 2, 4, 8])
        {
            Assert.Equal(TimeSpan.FromSeconds(wait), _throttle.Attempt("eve", ClientAt("10.0.0.1")));
            _time.Advance(TimeSpan.FromSeconds(wait));
            Assert.Null(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
        }
    }

    [Fact]
    public void Lockout_never_exceeds_the_maximum_delay()
    {
        for (var i = 0; i < 40; i++)
        {
            _throttle.Attempt("eve", ClientAt("10.0.0.1"));
            _time.Advance(TimeSpan.FromMinutes(15));
        }

        _throttle.Attempt("eve", ClientAt("10.0.0.1"));
        Assert.Equal(TimeSpan.FromMinutes(15), _throttle.Attempt("eve", ClientAt("10.0.0.1")));
    }

    [Fact]
    public void Distributed_guessing_delays_the_owner_by_at_most_30_seconds()
    {
        for (var i = 0; i < 5_000; i++)
        {
            if (_throttle.Attempt("admin", ClientAt($"10.0.{i / 250}.{i % 250}")) is { } wait)
            {
                _time.Advance(wait);
            }
        }

        var owner = _throttle.Attempt("admin", ClientAt("192.168.1.9"));
        Assert.InRange(owner!.Value, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(30));
        _time.Advance(owner.Value);
        Assert.Null(_throttle.Attempt("admin", ClientAt("192.168.1.9")));
    }

    [Fact]
    public void Known_browser_is_counted_separately()
    {
        for (var i = 0; i < 60; i++)
        {
            _throttle.Attempt("admin", ClientAt("127.0.0.1"));
        }

        Assert.NotNull(_throttle.Attempt("admin", ClientAt("127.0.0.1")));
        var known = new SignInClient("127.0.0.1", "browser", DeviceId: "A1");
        for (var i = 0; i < 5; i++)
        {
            Assert.Null(_throttle.Attempt("admin", known));
        }

        Assert.NotNull(_throttle.Attempt("admin", known));
        Assert.Null(_throttle.Attempt("admin", known with { DeviceId = "B2" }));
    }

    [Fact]
    public void Success_clears_the_account_but_not_the_address()
    {
        for (var i = 0; i < 19; i++)
        {
            Assert.Null(_throttle.Attempt($"user{i}", ClientAt("10.0.0.1")));
        }

        Assert.Null(_throttle.Attempt("mallory", ClientAt("10.0.0.1")));
        _throttle.Succeeded("mallory", ClientAt("10.0.0.1"));
        Assert.Null(_throttle.Attempt("victim", ClientAt("10.0.0.1")));
        Assert.NotNull(_throttle.Attempt("another", ClientAt("10.0.0.1")));
        Assert.Null(_throttle.Attempt("another", ClientAt("10.0.0.2")));
    }

    [Fact]
    public void Cancelled_attempt_does_not_clear_earlier_failures()
    {
        for (var i = 0; i < 4; i++)
        {
            Assert.Null(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
        }

        Assert.Null(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
        _throttle.CancelAttempt("eve", ClientAt("10.0.0.1"));
        Assert.Null(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
        Assert.NotNull(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
    }

    [Fact]
    public void Late_success_does_not_clear_the_delay_of_a_concurrent_failure()
    {
        for (var i = 0; i < 19; i++)
        {
            Assert.Null(_throttle.Attempt($"user{i}", ClientAt("10.0.0.1")));
        }

        Assert.Null(_throttle.Attempt("slow", ClientAt("10.0.0.1")));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(_throttle.Attempt("victim", ClientAt("10.0.0.1")));
        _throttle.Succeeded("slow", ClientAt("10.0.0.1"));
        Assert.NotNull(_throttle.Attempt("another", ClientAt("10.0.0.1")));
    }

    [Fact]
    public void Old_failures_expire()
    {
        for (var i = 0; i < 5; i++)
        {
            _throttle.Attempt("eve", ClientAt("10.0.0.1"));
        }

        _time.Advance(TimeSpan.FromMinutes(31));
        for (var i = 0; i < 5; i++)
        {
            Assert.Null(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
        }

        Assert.NotNull(_throttle.Attempt("eve", ClientAt("10.0.0.1")));
    }

    [Fact]
    public void Flood_of_usernames_does_not_unblock_the_address()
    {
        for (var i = 0; i < LoginThrottle.MaxKeys * 2; i++)
        {
            _throttle.Attempt($"name{i}", ClientAt("10.0.0.1"));
        }

        Assert.NotNull(_throttle.Attempt("one more", ClientAt("10.0.0.1")));
    }

    [Fact]
    public async Task Known_browser_can_sign_in_while_its_address_is_locked_out()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        var device = Assert.Single(session.SetCookies, c => c.StartsWith("jarvis_device_", StringComparison.Ordinal));
        Assert.EndsWith("; path=/api/auth; samesite=strict; httponly", device, StringComparison.Ordinal);
        for (var i = 0; i < 22; i++)
        {
            (await server.LoginAsync(i % 5 == 0 ? "admin" : $"user{i}", "wrong")).Dispose();
        }

        using var stranger = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", stranger);
        await server.AddAccountAsync("other", AccountRole.Viewer, "some password");
        using var asOther = await LoginAsync(server, "other", "some password", device.Split(';')[0]);
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", asOther);
        using var known = await LoginAsync(server, "admin", TestServer.Password, device.Split(';')[0]);
        Assert.Equal(HttpStatusCode.OK, known.StatusCode);
    }

    [Fact]
    public async Task Throttled_sign_in_returns_429_with_retry_after()
    {
        await using var server = await TestServer.StartAsync([("Auth:FailuresPerAccount", "2")]);
        for (var i = 0; i < 2; i++)
        {
            using var wrong = await server.LoginAsync(password: "wrong");
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", wrong);
        }

        using var correct = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", correct);
        Assert.Equal("1", correct.Headers.GetValues("Retry-After").Single());
        server.Time.Advance(
            TimeSpan.FromSeconds(
                int.Parse(correct.Headers.GetValues("Retry-After").Single(), CultureInfo.InvariantCulture)
            )
        );
        await server.SignInAsync();
    }

    [Fact]
    public async Task Repeated_guessing_causes_a_lockout_that_also_blocks_the_correct_password()
    {
        await using var server = await TestServer.StartAsync([("Auth:LongestWaitSeconds", "60")]);
        for (var guesses = 0; guesses < 12; guesses++)
        {
            using var wrong = await server.LoginAsync(password: "wrong");
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", wrong);
            using var next = await server.LoginAsync(password: "wrong");
            if (next.StatusCode == HttpStatusCode.TooManyRequests)
            {
                server.Time.Advance(next.Headers.RetryAfter!.Delta!.Value);
            }
        }

        (await server.LoginAsync(password: "wrong")).Dispose();
        using var locked = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", locked);
        Assert.Equal(TimeSpan.FromSeconds(60), locked.Headers.RetryAfter!.Delta);
        server.Time.Advance(TimeSpan.FromSeconds(59));
        using var stillLocked = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", stillLocked);
        server.Time.Advance(TimeSpan.FromSeconds(1));
        await server.SignInAsync();
    }

    [Fact]
    public async Task An_unknown_account_is_throttled_like_a_known_one()
    {
        await using var server = await TestServer.StartAsync([("Auth:FailuresPerAccount", "1")]);
        foreach (var user in (string[])["admin", "nobody"])
        {
            using var wrong = await server.LoginAsync(user, "wrong");
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "LOGIN_REFUSED", wrong);
            using var again = await server.LoginAsync(user, "wrong");
            await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", again);
        }
    }

    [Fact]
    public async Task Concurrent_guesses_are_all_counted()
    {
        await using var server = await TestServer.StartAsync([("Auth:FailuresPerAccount", "3")]);
        var responses = await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => server.LoginAsync(password: "wrong")));
        Assert.Equal(3, responses.Count(a => a.StatusCode == HttpStatusCode.Unauthorized));
        Assert.Equal(9, responses.Count(a => a.StatusCode == HttpStatusCode.TooManyRequests));
        foreach (var response in responses)
        {
            response.Dispose();
        }
    }

    private static SignInClient ClientAt(string address) => new(address, "");

    private static Task<HttpResponseMessage> LoginAsync(TestServer server, string user, string password, string cookie)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, "/api/auth/login")
        {
            Content = System.Net.Http.Json.JsonContent.Create(new { user, password }),
        };
        request.Headers.Add("Cookie", cookie);
        return server.Http.SendAsync(request, TestContext.Current.CancellationToken);
    }
}
