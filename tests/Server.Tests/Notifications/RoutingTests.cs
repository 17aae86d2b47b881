using System.Net;
using Jarvis.Server.Auth;
using Jarvis.Server.Events;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>Who is told, and when it is quiet.</summary>
public sealed class RoutingTests
{
    private static readonly DateTimeOffset Noon = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Notice Warning = new()
    {
        Thread = "t",
        Kind = NoticeKind.Problem,
        Severity = Severity.Warning,
        Title = "x",
        Cluster = "lab",
        Target = "guest/101",
        At = Noon,
    };

    [Theory]
    [InlineData("22:00", "07:00", "2026-06-01T19:59:59Z", null)]
    [InlineData("22:00", "07:00", "2026-06-01T20:00:00Z", "2026-06-02T05:00:00Z")]
    [InlineData("22:00", "07:00", "2026-06-02T04:59:59Z", "2026-06-02T05:00:00Z")]
    [InlineData("22:00", "07:00", "2026-06-02T05:00:00Z", null)]
    [InlineData("12:00", "14:00", "2026-06-01T10:30:00Z", "2026-06-01T12:00:00Z")]
    // In the night to 29 March clocks in Berlin jump from 2 to 3: the quiet is an hour shorter, or ends with the jump.
    [InlineData("22:00", "07:00", "2026-03-28T21:00:00Z", "2026-03-29T05:00:00Z")]
    [InlineData("22:00", "02:30", "2026-03-28T21:00:00Z", "2026-03-29T01:00:00Z")]
    // In the night to 25 October the hour from 2 to 3 comes twice, and is quiet both times.
    [InlineData("22:00", "07:00", "2026-10-24T20:00:00Z", "2026-10-25T06:00:00Z")]
    [InlineData("22:00", "02:30", "2026-10-24T20:00:00Z", "2026-10-25T01:30:00Z")]
    [InlineData("22:00", "02:30", "2026-10-25T00:45:00Z", "2026-10-25T01:30:00Z")]
    public void Quiet_hours_go_by_the_clock_on_the_wall(string from, string to, string now, string? end) =>
        Assert.Equal(
            end is null ? null : At(end),
            QuietHours.EndAt(
                TimeOnly.Parse(from, null),
                TimeOnly.Parse(to, null),
                TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin"),
                At(now)
            )
        );

    [Fact]
    public void Routes_go_by_severity_cluster_and_tag()
    {
        Assert.Equal(["1", "2"], Ways(Warning));
        Assert.Empty(Ways(Warning, new Route { Name = "r", AtLeast = Severity.Critical }));
        Assert.Empty(Ways(Warning, new Route { Name = "r", Clusters = ["other"] }));
        Assert.Empty(Ways(Warning, new Route { Name = "r", Tags = ["db"] }));
        Assert.Equal(
            ["2"],
            Ways(
                Warning,
                new Route
                {
                    Name = "r",
                    Tags = ["WEB"],
                    Clusters = ["lab"],
                    Channels = [2],
                }
            )
        );
        Assert.Empty(Ways(Warning with { Kind = NoticeKind.Approval }, new Route { Name = "r", Approvals = false }));
        Assert.Equal(["1", "2"], Ways(Warning with { Kind = NoticeKind.Visitor, Severity = Severity.Info }));
        Assert.Empty(Ways(Warning with { Kind = NoticeKind.Visitor }, new Route { Name = "r", Visitors = false }));
        Assert.Empty(Ways(Warning with { Kind = NoticeKind.Digest }, new Route { Name = "r", Digest = false }));
    }

    [Fact]
    public void A_channel_of_several_routes_is_told_once_with_whoever_stands_in_for_it()
    {
        Assert.Equal(
            ["1,2"],
            Ways(
                Warning,
                new Route { Name = "a", Channels = [1] },
                new Route
                {
                    Name = "b",
                    Channels = [1, 2, 99],
                    FirstOnly = true,
                }
            )
        );
        var settings = new NotificationSettings
        {
            TimeZone = "UTC",
            Routes =
            [
                new()
                {
                    Name = "quiet",
                    QuietFrom = new(11, 0),
                    QuietTo = new(13, 0),
                },
                new() { Name = "loud", Channels = [1] },
            ],
        };
        Assert.Equal(
            [null, Noon.AddHours(1)],
            Routing.Ways(settings, [1, 2], Warning, [], Noon).Select(w => w.QuietUntil)
        );
        Assert.Equal(
            [null, null],
            Routing
                .Ways(settings, [1, 2], Warning with { Kind = NoticeKind.Message }, [], Noon)
                .Select(w => w.QuietUntil)
        );
    }

    [Fact]
    public async Task Only_administrators_change_who_is_told_and_mistakes_say_what_is_legal()
    {
        await using var desk = await Desk.StartAsync();
        await desk.Server.AddAccountAsync("olga", Role.Operator, "a password for olga");
        var olga = (await desk.Server.SignInAsync("olga", "a password for olga")).Access;

        async Task<string> RefusedAsync(string kind, object values) => (
                await desk.AskAsync(
                    HttpMethod.Post,
                    "/channels",
                    new
                    {
                        kind,
                        name = "x",
                        values,
                    },
                    HttpStatusCode.BadRequest
                )
            ).GetProperty("detail").GetString()!;

        await desk.AskAsync(HttpMethod.Get, "/", bearer: olga);
        await desk.AskAsync(HttpMethod.Put, "/settings", new { groupSeconds = 1 }, HttpStatusCode.Forbidden, olga);
        await desk.AskAsync(HttpMethod.Post, "/channels/1/test", status: HttpStatusCode.Forbidden, bearer: olga);
        Assert.Equal(
            "The kind is one of discord, email, gotify, mqtt, slack, telegram, push, webhook, ntfy.",
            await RefusedAsync("pigeon", new { })
        );
        Assert.Contains(
            "From is missing; it looks like jarvis@example.com",
            await RefusedAsync("email", new { host = "mail", port = "25" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "one line",
            await RefusedAsync(
                "email",
                new
                {
                    host = "mail",
                    port = "25",
                    from = "a@b.c\r\nBcc: x@y.z",
                    to = "a@b.c",
                }
            ),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "https://",
            await RefusedAsync("gotify", new { url = "http://gotify.example.com", token = "t" }),
            StringComparison.Ordinal
        );
        Assert.Contains("no field smell", await RefusedAsync("webhook", new { smell = "x" }), StringComparison.Ordinal);
        Assert.Contains(
            "Europe/Berlin",
            (
                await desk.AskAsync(
                    HttpMethod.Put,
                    "/settings",
                    new { timeZone = "Mars/Base" },
                    HttpStatusCode.BadRequest
                )
            )
                .GetProperty("detail")
                .GetString(),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "channel 7",
            (
                await desk.AskAsync(
                    HttpMethod.Put,
                    "/settings",
                    new { routes = new[] { new { name = "r", channels = new[] { 7 } } } },
                    HttpStatusCode.BadRequest
                )
            )
                .GetProperty("detail")
                .GetString(),
            StringComparison.Ordinal
        );
    }

    private static DateTimeOffset At(string text) =>
        DateTimeOffset.Parse(text, System.Globalization.CultureInfo.InvariantCulture);

    private static IEnumerable<string> Ways(Notice notice, params Route[] routes) =>
        Routing
            .Ways(routes.Length == 0 ? new() : new() { Routes = routes }, [1, 2], notice, ["web"], Noon)
            .Select(w => w.Key);
}
