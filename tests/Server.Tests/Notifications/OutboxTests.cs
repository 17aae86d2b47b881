using System.Net;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Tests.SmartHome;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>What is told, how often, and what becomes of it when something on the way breaks.</summary>
public sealed class OutboxTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_guest_that_crashed_and_was_restarted_is_one_mail()
    {
        await using var smtp = await Receiver.StartAsync("smtp");
        await using var desk = await Desk.StartAsync();
        await desk.MailAsync(smtp.Port);

        await desk.AlertAsync("raised", "a-i1", "web (101) crashed");
        foreach (var state in (string[])["Open", "Diagnosing", "Acting", "Verifying", "Resolved"])
        {
            await desk.IncidentAsync(state);
            await desk.PassAsync(TimeSpan.FromSeconds(5));
        }

        await desk.AlertAsync("cleared", "a-i1", "web (101) crashed");
        await desk.UntilAsync(() => smtp.Came.Count > 0);
        await desk.PassAsync(5 * Minute);
        var mail = Assert.Single(smtp.Came);
        Assert.Equal("[Jarvis] Over: web (101) crashed", mail.GetProperty("subject").GetString());
        Assert.Contains(
            "runs again, by restart-crashed-vm",
            mail.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(7, 2)]
    public async Task A_mail_waits_for_what_is_being_mended_but_not_for_ever(int minutes, int mails)
    {
        await using var smtp = await Receiver.StartAsync("smtp");
        await using var desk = await Desk.StartAsync();
        await desk.MailAsync(smtp.Port);

        foreach (var state in (string[])["Open", "Diagnosing", "Acting", "Verifying"])
        {
            await desk.IncidentAsync(state);
        }

        await desk.PassAsync(minutes * Minute);
        await desk.UntilAsync(() => smtp.Came.Count == mails - 1);
        await desk.IncidentAsync("Resolved");
        await desk.UntilAsync(() => smtp.Came.Count == mails);
        await desk.PassAsync(5 * Minute);

        Assert.Equal(mails, smtp.Came.Count);
        Assert.Equal("[Jarvis] Over: web (101) crashed", smtp.Came[^1].GetProperty("subject").GetString());
    }

    [Fact]
    public async Task What_lasts_is_told_reminded_of_and_told_to_be_over_in_one_conversation()
    {
        await using var smtp = await Receiver.StartAsync("smtp");
        await using var desk = await Desk.StartAsync();
        await desk.MailAsync(smtp.Port);

        await desk.IncidentAsync("Open");
        await desk.UntilAsync(() => smtp.Came.Count == 1);
        await desk.IncidentAsync("Acting");
        await desk.PassAsync(10 * Minute);
        Assert.Single(smtp.Came);
        desk.Server.Time.Advance(TimeSpan.FromHours(4));
        await desk.UntilAsync(() => smtp.Came.Count == 2);
        await desk.IncidentAsync("Escalated");
        await desk.UntilAsync(() => smtp.Came.Count == 3);
        await desk.IncidentAsync("Resolved");
        await desk.UntilAsync(() => smtp.Came.Count == 4);

        Assert.Equal(
            [
                "Warning: web (101) crashed",
                "Warning: still so: web (101) crashed",
                "Warning: web (101) crashed",
                "Over: web (101) crashed",
            ],
            smtp.Came.Select(c => c.GetProperty("subject").GetString()!["[Jarvis] ".Length..])
        );
        Assert.Equal(
            smtp.Came.Take(3).Select(c => c.GetProperty("messageId").GetString()),
            smtp.Came.Skip(1).Select(c => c.GetProperty("inReplyTo").GetString())
        );
    }

    [Fact]
    public async Task A_receiver_that_was_down_for_ten_minutes_gets_each_message_once()
    {
        var smtp = await Receiver.StartAsync("smtp");
        var port = smtp.Port;
        await smtp.DisposeAsync();
        await using var desk = await Desk.StartAsync();
        await desk.MailAsync(port);
        await TellWhileDownAsync(desk);

        await using var back = await Receiver.StartAsync("smtp", port);
        await desk.UntilAsync(() => back.Came.Count == 3, TimeSpan.FromSeconds(5));
        await desk.PassAsync(10 * Minute);

        Assert.Equal(
            ["guest 0 crashed", "guest 1 crashed", "guest 2 crashed"],
            back.Came.Select(c => c.GetProperty("subject").GetString()!["[Jarvis] Warning: ".Length..]).Order()
        );
        Assert.Equal(["sent", "sent", "sent"], await desk.StatesAsync());
    }

    [Fact]
    public async Task A_webhook_that_was_down_for_ten_minutes_gets_each_message_once()
    {
        var hook = await Ear.StartAsync();
        var address = hook.Address;
        await hook.DisposeAsync();
        await using var desk = await Desk.StartAsync();
        await desk.HookAsync(address);
        await TellWhileDownAsync(desk);

        await using var back = await Ear.StartAsync(address.Port);
        await desk.UntilAsync(() => back.All.Count == 3, TimeSpan.FromSeconds(5));
        await desk.PassAsync(10 * Minute);

        Assert.Equal(
            ["guest 0 crashed", "guest 1 crashed", "guest 2 crashed"],
            back.All.Select(h => $"{h.Body!["title"]}").Order()
        );
        Assert.Equal(["sent", "sent", "sent"], await desk.StatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_broker_that_was_down_for_ten_minutes_gets_each_message_once()
    {
        await using var broker = await Mosquitto.StartAsync(encrypted: false);
        await broker.KillAsync();
        await using var desk = await Desk.StartAsync();
        await desk.AddAsync(
            "mqtt",
            "Broker",
            new
            {
                url = $"mqtt://127.0.0.1:{broker.Port}",
                topic = "home/jarvis",
                user = "jarvis",
                password = Mosquitto.Password,
            }
        );
        await TellWhileDownAsync(desk);

        await broker.BeginAsync();
        await using var reader = await Receiver.SubscribeAsync(broker.Port, "home/#", "jarvis", Mosquitto.Password);
        IReadOnlyList<string> Titles() =>
            [
                .. reader
                    .Came.Where(c => c.ValueKind is JsonValueKind.Object)
                    .Select(c => c.GetProperty("title").GetString()!)
                    .Order(),
            ];
        await desk.UntilAsync(() => Titles().Count == 3, TimeSpan.FromSeconds(5));
        await desk.PassAsync(10 * Minute);

        Assert.Equal(["guest 0 crashed", "guest 1 crashed", "guest 2 crashed"], Titles());
        Assert.Equal(["sent", "sent", "sent"], await desk.StatesAsync());
    }

    private static async Task TellWhileDownAsync(Desk desk)
    {
        for (var i = 0; i < 3; i++)
        {
            await desk.IncidentAsync("Open", $"guest {i} crashed", $"i{i}");
        }

        await desk.PassAsync(10 * Minute);
        // The last try may still be under way; the clock stands, so no other follows.
        IReadOnlyList<string> states;
        while ((states = await desk.StatesAsync()).Contains("sending"))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, Stop);
        }

        Assert.Equal(["waiting", "waiting", "waiting"], states);
    }

    [Fact]
    public async Task A_restart_loses_nothing_and_sends_nothing_twice()
    {
        await using var hook = await Ear.StartAsync();
        using var data = new TestFolder();
        await using (var desk = await Desk.StartAsync(data.Path))
        {
            await desk.HookAsync(hook.Address);
            await desk.IncidentAsync("Open", id: "first");
            await desk.UntilAsync(() => hook.All.Count == 1);
            hook.Answer = _ => (503, "{}");
            await desk.IncidentAsync("Open", id: "second");
            await desk.UntilAsync(() => hook.All.Count == 2);
        }

        hook.Answer = _ => (200, "{}");
        await using var again = await Desk.StartAsync(data.Path);
        await again.UntilAsync(() => hook.All.Count == 3);
        await again.PassAsync(10 * Minute);

        Assert.Equal(["a-first", "a-second", "a-second"], hook.All.Select(h => $"{h.Body!["thread"]}"));
        Assert.Equal($"{hook.All[1].Headers["webhook-id"]}", $"{hook.All[2].Headers["webhook-id"]}");
    }

    [Fact]
    public async Task A_server_that_dies_between_sending_and_recording_sends_once_more_with_the_same_id_and_says_so()
    {
        await using var cloud = await Ear.StartAsync();
        using var data = new TestFolder();
        using var crashed = new TestFolder();
        cloud.Hold = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using (var desk = await Desk.StartAsync(data.Path))
        {
            await desk.HookAsync(new(cloud.Address, "/hook"));
            await desk.AddAsync("slack", "Slack", new { url = new Uri(cloud.Address, "/slack") });
            await desk.IncidentAsync("Escalated");
            await desk.UntilAsync(() => cloud.All.Count == 2);
            // What the disk holds at this moment is what a killed server leaves behind.
            TestFolder.Copy(data.Path, crashed.Path);
            cloud.Hold.SetResult();
            cloud.Hold = null;
        }

        await using var again = await Desk.StartAsync(crashed.Path);
        await again.UntilAsync(() => cloud.All.Count == 4);
        await again.PassAsync(10 * Minute);

        Assert.Equal(4, cloud.All.Count);
        Assert.Single(cloud.All.Where(h => h.Path == "/hook").Select(h => $"{h.Headers["webhook-id"]}").Distinct());
        Assert.Equal(
            [false, true],
            cloud
                .All.Where(h => h.Path == "/slack")
                .Select(h => $"{h.Body!["text"]}".Contains("you may have it twice", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task When_a_channel_fails_the_next_one_is_told_at_once()
    {
        await using var first = await Ear.StartAsync();
        await using var second = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync();
        first.Answer = _ => (500, "{}");
        var ids = new[]
        {
            await desk.HookAsync(first.Address, "Chat on the dead host"),
            await desk.HookAsync(second.Address, "Mail elsewhere"),
        };
        await desk.SetAsync(
            new
            {
                routes = new[]
                {
                    new
                    {
                        name = "All",
                        channels = ids,
                        firstOnly = true,
                    },
                },
            }
        );

        await desk.IncidentAsync("Open");
        await desk.UntilAsync(() => second.All.Count == 1, TimeSpan.FromMilliseconds(20));
        await desk.PassAsync(10 * Minute);

        Assert.Equal((1, 1), (first.All.Count, second.All.Count));
        var log = Assert.Single((await desk.AskAsync(HttpMethod.Get, "/deliveries")).EnumerateArray());
        Assert.Equal(
            ("sent", "Mail elsewhere", 2),
            (
                log.GetProperty("state").GetString(),
                log.GetProperty("channel").GetString(),
                log.GetProperty("attempts").GetInt32()
            )
        );
        Assert.Contains(
            "HTTP 500",
            (await desk.AskAsync(HttpMethod.Get, "/"))
                .GetProperty("channels")[0]
                .GetProperty("last")
                .GetProperty("said")
                .GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Quiet_hours_hold_warnings_until_the_morning_and_let_through_what_is_critical()
    {
        await using var hook = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync(now: new(2026, 6, 1, 21, 0, 0, TimeSpan.Zero));
        await desk.HookAsync(hook.Address);
        await desk.SetAsync(
            new
            {
                timeZone = "Europe/Berlin",
                reminderHours = 0,
                routes = new[]
                {
                    new
                    {
                        name = "Calm nights",
                        quietFrom = "22:00:00",
                        quietTo = "07:00:00",
                    },
                },
            }
        );

        await desk.IncidentAsync("Open", id: "warning");
        await desk.IncidentAsync("Open", id: "critical", severity: "Critical");
        await desk.UntilAsync(() => hook.All.Count == 1);
        await desk.PassAsync(new DateTimeOffset(2026, 6, 2, 4, 59, 30, TimeSpan.Zero) - desk.Server.Time.GetUtcNow());
        Assert.Equal("a-critical", $"{Assert.Single(hook.All).Body!["thread"]}");
        await desk.UntilAsync(() => hook.All.Count == 2);

        Assert.InRange(
            desk.Server.Time.GetUtcNow(),
            new(2026, 6, 2, 5, 0, 0, TimeSpan.Zero),
            new(2026, 6, 2, 5, 10, 0, TimeSpan.Zero)
        );
    }

    [Fact]
    public async Task A_storm_is_one_mail_and_what_follows_from_another_alert_is_none()
    {
        await using var smtp = await Receiver.StartAsync("smtp");
        await using var desk = await Desk.StartAsync();
        await desk.MailAsync(smtp.Port);

        for (var i = 0; i < 12; i++)
        {
            await desk.AlertAsync("raised", $"n{i}", $"node {i} is hot");
        }

        await desk.AlertAsync("raised", "g", "web crashed", cause: "n1");
        await desk.AlertAsync("raised", "s", "silenced", silencedUntil: desk.Server.Time.GetUtcNow().AddHours(1));
        await desk.PassAsync(2 * Minute);
        await desk.UntilAsync(() => smtp.Came.Count > 0);

        var text = string.Concat(smtp.Came.Select(c => $"{c.GetProperty("text").GetString()}"));
        Assert.InRange(smtp.Came.Count, 1, 3);
        Assert.All(Enumerable.Range(0, 12), i => Assert.Contains($"node {i} is hot", text, StringComparison.Ordinal));
        Assert.DoesNotContain("web crashed", text, StringComparison.Ordinal);
        Assert.DoesNotContain("silenced", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_outlasts_its_silence_is_told_then()
    {
        await using var hook = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync();
        await desk.HookAsync(hook.Address);
        var until = desk.Server.Time.GetUtcNow().AddMinutes(15);
        await desk.AlertAsync("raised", "short", "cured in time", silencedUntil: until);
        await desk.AlertAsync("raised", "long", "not cured", silencedUntil: until);
        await desk.PassAsync(5 * Minute);
        await desk.AlertAsync("cleared", "short", "cured in time", silencedUntil: until);
        await desk.PassAsync(5 * Minute);
        Assert.Empty(hook.All);

        await desk.UntilAsync(() => hook.All.Count > 0);

        Assert.Equal(
            "a long silence: still so: not cured",
            $"a {Assert.Single(hook.All).Body!["thread"]} silence: {hook.All[0].Body!["title"]}"
        );
        Assert.InRange(desk.Server.Time.GetUtcNow(), until, until.AddMinutes(5));
    }

    [Fact]
    public async Task An_approval_is_announced_with_its_link_unless_somebody_decides_at_once()
    {
        await using var hook = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync();
        await desk.HookAsync(hook.Address);

        await desk.HappenAsync(
            "approval.asked",
            severity: Severity.Info,
            summary: "stop_vm waits for a person.",
            correlation: "quick",
            cluster: null
        );
        await desk.PassAsync(TimeSpan.FromSeconds(20));
        await desk.HappenAsync(
            "approval.decided",
            severity: Severity.Info,
            summary: "admin approved it.",
            correlation: "quick",
            cluster: null
        );
        await desk.HappenAsync(
            "approval.asked",
            severity: Severity.Info,
            summary: "restart_node waits for a person.",
            correlation: "slow",
            cluster: null
        );
        await desk.UntilAsync(() => hook.All.Count > 0);
        await desk.PassAsync(5 * Minute);

        var told = Assert.Single(hook.All).Body!;
        Assert.Equal(("approval", $"{desk.Server.Address}approvals/slow"), ($"{told["kind"]}", $"{told["url"]}"));
    }

    [Fact]
    public async Task The_digest_comes_once_a_day_also_over_a_restart_and_signs_of_life_go_out()
    {
        await using var hook = await Ear.StartAsync();
        await using var watch = await Ear.StartAsync();
        using var data = new TestFolder();
        await using (var desk = await Desk.StartAsync(data.Path, new(2026, 6, 1, 7, 50, 0, TimeSpan.Zero)))
        {
            await desk.HookAsync(hook.Address);
            await desk.SetAsync(
                new
                {
                    timeZone = "UTC",
                    reminderHours = 0,
                    heartbeatMinutes = 5,
                }
            );
            await desk.AskAsync(
                HttpMethod.Put,
                "/heartbeat",
                new { address = new Uri(watch.Address, "/ping/secret-id") }
            );
            await desk.IncidentAsync("Open");
            await desk.IncidentAsync("Open", id: "i2");
            await desk.IncidentAsync("Resolved", id: "i2");
            await desk.UntilAsync(() => hook.All.Any(IsDigest), TimeSpan.FromSeconds(10));
            await desk.PassAsync(30 * Minute);
            Assert.InRange(watch.All.Count, 2, 9);
            Assert.DoesNotContain(
                "secret-id",
                $"{await desk.AskAsync(HttpMethod.Get, "/")}{string.Concat(desk.Server.Log.All)}",
                StringComparison.Ordinal
            );
        }

        await using var again = await Desk.StartAsync(data.Path, new(2026, 6, 1, 8, 45, 0, TimeSpan.Zero));
        await again.PassAsync(30 * Minute);
        var digest = Assert.Single(hook.All, IsDigest).Body!;
        Assert.Equal("Your lab today: 1 thing needs a look", $"{digest["title"]}");
        Assert.Contains("2 opened, 1 solved", $"{digest["text"]}", StringComparison.Ordinal);
        Assert.Contains(
            "- web (101): runs again, by restart-crashed-vm.",
            $"{digest["text"]}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Secrets_lie_in_files_for_the_owner_alone_and_do_not_follow_a_new_address()
    {
        await using var hook = await Ear.StartAsync();
        using var data = new TestFolder();
        await using var desk = await Desk.StartAsync(data.Path);
        var id = await desk.AddAsync("gotify", "Gotify", new { url = hook.Address, token = "app-secret-token" });

        Assert.DoesNotContain(
            "app-secret-token",
            $"{await desk.AskAsync(HttpMethod.Get, "/")}",
            StringComparison.Ordinal
        );
        var file = TestFolder.Read(data.Path).Single(f => f.Bytes.AsSpan().IndexOf("app-secret-token"u8) >= 0).File;
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        var moved = await desk.AskAsync(
            HttpMethod.Put,
            $"/channels/{id}",
            new
            {
                kind = "gotify",
                name = "Gotify",
                values = new { url = "http://192.168.1.66" },
            },
            HttpStatusCode.BadRequest
        );
        Assert.Contains("give them again", moved.GetProperty("detail").GetString(), StringComparison.Ordinal);
        await desk.AskAsync(
            HttpMethod.Put,
            $"/channels/{id}",
            new
            {
                kind = "gotify",
                name = "At home",
                values = new { url = hook.Address },
            }
        );
        await desk.AskAsync(HttpMethod.Post, $"/channels/{id}/test");
        Assert.Equal("app-secret-token", $"{hook.All[0].Headers["X-Gotify-Key"]}");
        await desk.AskAsync(HttpMethod.Delete, $"/channels/{id}");
        Assert.False(File.Exists(file));
    }

    private static bool IsDigest(Heard heard) => $"{heard.Body?["kind"]}" == "digest";
}
