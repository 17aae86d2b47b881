using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>The system clock jumps, as after a correction by NTP, while no time passes.</summary>
public sealed class ClockJumpSignInTests
{
    private readonly TestClock _elapsed = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly OffsetTimeProvider _clock = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Setting_the_clock_back_does_not_delay_a_sign_in()
    {
        await using var server = await StartAsync();
        await server.SignInAsync();

        _clock.Offset = TimeSpan.FromHours(-2);

        using var response = await server.LoginAsync();
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData(-365)]
    [InlineData(365)]
    public async Task A_jump_ends_no_session_of_a_user_or_a_wall_display_and_extends_none(int days)
    {
        await using var server = await StartAsync();
        var admin = await server.SignInAsync();
        var (_, token) = await WallTokenTests.AddAsync(server, admin, new { name = "Kitchen" });
        var wall = await WallTokenTests.SignInAsync(server, token);
        var sessions = server.Services.GetRequiredService<SessionService>();

        _clock.Offset = TimeSpan.FromDays(days);
        await sessions.EndExpiredAsync(Cancellation);

        using var refreshed = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: wall.RefreshCookie);
        Assert.Equal(HttpStatusCode.OK, refreshed.StatusCode);
        Assert.Equal(2, (await sessions.ListAsync(Cancellation)).Count);
        _elapsed.Advance(sessions.SessionLifetime);
        Assert.Empty(await sessions.ListAsync(Cancellation));
    }

    [Fact]
    public void An_expired_emergency_code_is_replaced_after_the_clock_was_set_back()
    {
        var elapsed = new FakeTimeProvider();
        var clock = new OffsetTimeProvider { Inner = elapsed };
        using var output = new StringWriter();
        var code = new EmergencyCode(new OperatorConsole(output), new(null, "admin"), clock);
        code.PrintIfNeeded();
        var firstLength = output.ToString().Length;

        clock.Offset = TimeSpan.FromHours(-2);
        elapsed.Advance(EmergencyCode.Lifetime);
        code.PrintIfNeeded();

        Assert.Equal(2 * firstLength, output.ToString().Length);
    }

    private Task<TestServer> StartAsync()
    {
        _clock.Inner = _elapsed;
        return TestServer.StartAsync(time: _elapsed, configure: builder =>
            builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(_clock))
        );
    }
}
