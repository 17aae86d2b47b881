using System.Net;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Route matching, quiet hours and settings validation.</summary>
[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Backups)]
public sealed class RoutingTests
{
    private static readonly DateTimeOffset Noon = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Notification Warning = new()
    {
        Thread = "t",
        Kind = NotificationKind.Problem,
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
    // On 29 March, clocks in Berlin jump from 02:00 to 03:00. Quiet hours are an hour shorter, or end at the jump.
    [InlineData("22:00", "07:00", "2026-03-28T21:00:00Z", "2026-03-29T05:00:00Z")]
    [InlineData("22:00", "02:30", "2026-03-28T21:00:00Z", "2026-03-29T01:00:00Z")]
    // On 25 October, the hour from 02:00 to 03:00 occurs twice and is quiet both times.
    [InlineData("22:00", "07:00", "2026-10-24T20:00:00Z", "2026-10-25T06:00:00Z")]
    [InlineData("22:00", "02:30", "2026-10-24T20:00:00Z", "2026-10-25T01:30:00Z")]
    [InlineData("22:00", "02:30", "2026-10-25T00:45:00Z", "2026-10-25T01:30:00Z")]
    public void Quiet_hours_follow_local_time(string from, string to, string now, string? end) =>
        Assert.Equal(
            end is null ? null : ParseTime(end),
            QuietHours.GetEnd(
                TimeOnly.Parse(from, null),
                TimeOnly.Parse(to, null),
                TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin"),
                ParseTime(now)
            )
        );

    [Fact]
    public void Routes_filter_by_severity_cluster_tag_and_kind()
    {
        Assert.Equal(["1", "2"], GetPathKeys(Warning));
        Assert.Empty(GetPathKeys(Warning, new NotificationRoute { Name = "r", AtLeast = Severity.Critical }));
        Assert.Empty(GetPathKeys(Warning, new NotificationRoute { Name = "r", Clusters = ["other"] }));
        Assert.Empty(GetPathKeys(Warning, new NotificationRoute { Name = "r", Tags = ["db"] }));
        Assert.Equal(
            ["2"],
            GetPathKeys(
                Warning,
                new NotificationRoute
                {
                    Name = "r",
                    Tags = ["WEB"],
                    Clusters = ["lab"],
                    Channels = [2],
                }
            )
        );
        Assert.Empty(
            GetPathKeys(
                Warning with
                {
                    Kind = NotificationKind.Approval,
                },
                new NotificationRoute { Name = "r", Approvals = false }
            )
        );
        Assert.Equal(
            ["1", "2"],
            GetPathKeys(Warning with { Kind = NotificationKind.Visitor, Severity = Severity.Info })
        );
        Assert.Empty(
            GetPathKeys(
                Warning with
                {
                    Kind = NotificationKind.Visitor,
                },
                new NotificationRoute { Name = "r", Visitors = false }
            )
        );
        Assert.Empty(
            GetPathKeys(
                Warning with
                {
                    Kind = NotificationKind.Digest,
                },
                new NotificationRoute { Name = "r", Digest = false }
            )
        );
    }

    [Fact]
    public void A_channel_in_several_routes_is_used_once_with_its_fallbacks()
    {
        Assert.Equal(
            ["1,2"],
            GetPathKeys(
                Warning,
                new NotificationRoute { Name = "a", Channels = [1] },
                new NotificationRoute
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
            NotificationRouter.GetPaths(settings, [1, 2], Warning, [], Noon).Select(w => w.QuietUntil)
        );
        Assert.Equal(
            [null, null],
            NotificationRouter
                .GetPaths(settings, [1, 2], Warning with { Kind = NotificationKind.Message }, [], Noon)
                .Select(w => w.QuietUntil)
        );
    }

    [Fact]
    public async Task Only_administrators_can_change_settings_and_errors_name_the_valid_values()
    {
        await using var rig = await NotificationRig.StartAsync();
        await rig.Server.AddAccountAsync("olga", AccountRole.Operator, "a password for olga");
        var olga = (await rig.Server.SignInAsync("olga", "a password for olga")).Access;

        async Task<string> GetValidationErrorAsync(string kind, object values) => (
                await rig.SendAsync(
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

        await rig.SendAsync(HttpMethod.Get, "/", bearer: olga);
        await rig.SendAsync(HttpMethod.Put, "/settings", new { groupSeconds = 1 }, HttpStatusCode.Forbidden, olga);
        await rig.SendAsync(HttpMethod.Post, "/channels/1/test", status: HttpStatusCode.Forbidden, bearer: olga);
        Assert.Equal(
            "The channel kind must be one of: apprise, discord, email, gotify, mqtt, slack, telegram, push, webhook, ntfy.",
            await GetValidationErrorAsync("pigeon", new { })
        );
        Assert.Contains(
            "From is required, for example jarvis@example.com",
            await GetValidationErrorAsync("email", new { host = "mail", port = "25" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "one line",
            await GetValidationErrorAsync(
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
            await GetValidationErrorAsync("gotify", new { url = "http://gotify.example.com", token = "t" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "no field smell",
            await GetValidationErrorAsync("webhook", new { smell = "x" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Europe/Berlin",
            (
                await rig.SendAsync(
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
                await rig.SendAsync(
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

    [Theory]
    [InlineData(NotificationKind.Problem, "demo")]
    [InlineData(NotificationKind.Approval, "demo")]
    [InlineData(NotificationKind.Problem, "_ups")]
    [InlineData(NotificationKind.Visitor, null)]
    [InlineData(NotificationKind.Digest, null)]
    public void The_demo_reaches_only_routes_that_name_it(NotificationKind kind, string? cluster)
    {
        var notification = Warning with { Kind = kind, Cluster = cluster, Simulated = true };

        Assert.Empty(GetPathKeys(notification));
        Assert.Empty(GetPathKeys(notification, new NotificationRoute { Name = "Lab", Clusters = ["lab"] }));
        Assert.Equal(
            ["1", "2"],
            GetPathKeys(notification, new NotificationRoute { Name = "Demo", Clusters = ["demo"] })
        );
    }

    [Theory]
    [InlineData("_ups")]
    [InlineData("_pbs")]
    public void The_problems_of_a_real_device_follow_the_routes_of_real_clusters(string cluster)
    {
        var problem = Warning with { Cluster = cluster };

        Assert.Equal(["1", "2"], GetPathKeys(problem, new NotificationRoute { Name = "Lab", Clusters = ["lab"] }));
        Assert.Empty(GetPathKeys(problem, new NotificationRoute { Name = "Demo", Clusters = ["demo"] }));
    }

    [Fact]
    public void A_requested_message_about_the_demo_and_a_real_cluster_with_its_key_need_no_route()
    {
        var inDemo = Warning with { Cluster = "demo" };

        Assert.Equal(["1", "2"], GetPathKeys(inDemo with { Kind = NotificationKind.Message, Simulated = true }));
        Assert.Equal(["1", "2"], GetPathKeys(inDemo));
    }

    private static DateTimeOffset ParseTime(string text) =>
        DateTimeOffset.Parse(text, System.Globalization.CultureInfo.InvariantCulture);

    private static IEnumerable<string> GetPathKeys(Notification notification, params NotificationRoute[] routes) =>
        NotificationRouter
            .GetPaths(routes.Length == 0 ? new() : new() { Routes = routes }, [1, 2], notification, ["web"], Noon)
            .Select(w => w.Key);
}
