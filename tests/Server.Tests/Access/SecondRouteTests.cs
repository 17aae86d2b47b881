using System.Net;
using System.Text.Json;
using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Messaging;
using Microsoft.Extensions.DependencyInjection;
using Caller = Jarvis.Safety.Caller;
using Tier = Jarvis.Safety.Tier;

namespace Jarvis.Server.Tests.Access;

/// <summary>What one route hides from a user, no other route gives them.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class SecondRouteTests
{
    private const string Text = "Call the doctor";

    [Fact]
    public async Task Only_its_owner_and_administrators_see_a_reminder_on_any_route()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        await rig.SendAsync(
            $$$"""{"kind":"webhook","name":"Phone","values":{"url":"{{{phone.Address}}}"}}""",
            path: "/api/notifications/channels"
        );
        var (olga, otto) = (await AddOperatorAsync(server, "olga"), await AddOperatorAsync(server, "otto"));
        var at = $"{server.Time.GetUtcNow().AddMinutes(2):yyyy-MM-ddTHH:mm:ssZ}";
        var run = await rig.RunAsync("set_reminder", new { text = Text, at }, bearer: olga);

        await AssertPrivateAsync(bearer => rig.CallAsync("list_reminders", new { }, bearer: bearer));
        await AssertPrivateAsync(bearer => GetAsync($"/api/tools/runs/{run.GetProperty("auditId")}", bearer));
        var (_, plan) = await rig.CallAsync("cancel_reminder", new { id = 1 }, bearer: otto, dryRun: true);
        Assert.DoesNotContain(Text, plan.ToString(), StringComparison.Ordinal);
        var (_, refusal) = await rig.CallAsync("cancel_reminder", new { id = 1 }, bearer: otto);
        Assert.Contains("You have no reminder 1", refusal.ToString(), StringComparison.Ordinal);

        await server.Time.RunForAsync(TimeSpan.FromMinutes(4), TimeSpan.FromSeconds(10));
        foreach (var path in (string[])["/api/events", "/api/activity", "/api/notifications/deliveries"])
        {
            await AssertPrivateAsync(bearer => GetAsync(path, bearer));
        }

        await AssertPrivateAsync(bearer => rig.CallAsync("get_events", new { type = "reminder" }, bearer: bearer));

        Task<(HttpStatusCode, JsonElement)> GetAsync(string path, string? bearer) =>
            rig.SendAsync("", bearer, path, method: HttpMethod.Get);

        async Task AssertPrivateAsync(Func<string?, Task<(HttpStatusCode, JsonElement)>> read)
        {
            Assert.Contains(Text, (await read(olga)).Item2.ToString(), StringComparison.Ordinal);
            Assert.Contains(Text, (await read(null)).Item2.ToString(), StringComparison.Ordinal);
            Assert.DoesNotContain(Text, (await read(otto)).Item2.ToString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_reminder_goes_only_to_the_chat_of_its_owner()
    {
        await using var rig = await TelegramRig.StartAsync();
        await rig.AddOlgaAsync();
        var channel = TelegramRig.CreateChannel(rig.Api.Address, chat: TelegramRig.Olga);
        await rig.Lab.SendAsync(HttpMethod.Post, "/api/notifications/channels", channel);

        var at = $"{rig.Server.Time.GetUtcNow().AddMinutes(1):yyyy-MM-ddTHH:mm:ssZ}";
        await rig.Lab.Tools.RunAsync("set_reminder", new { text = Text, at });
        await rig.ReceiveAsync(TelegramRig.Admin, Text);
        await rig.Lab.AdvanceAsync(TimeSpan.FromMinutes(1));

        var message = Assert.Single(rig.Api.Messages, sent => sent.Text.Contains(Text, StringComparison.Ordinal));
        Assert.Equal(TelegramRig.Admin, message.ChatId);
    }

    [Theory]
    [InlineData("safety.request-limit", "The API key ci exceeded its limit", Role.Operator)]
    [InlineData("safety.kill-switch", null, Role.Viewer)]
    [InlineData("sso.sign-in-due", null, Role.Admin)]
    public void A_notification_needs_the_role_that_its_event_needs(string type, string? fullSummary, Role lowest)
    {
        var source = new NewEvent
        {
            Type = type,
            Severity = Severity.Warning,
            Source = Source.System,
            Summary = "A limit was reached",
            Data = fullSummary is null ? null : new NoticeEventData(fullSummary).ToData(),
        };

        var notification = NotificationFactory.FromEvent(new(1, DateTimeOffset.UnixEpoch, source))!;

        Assert.Equal(lowest, Enum.GetValues<Role>().Where(role => notification.IsVisibleTo("vera", role)).Min());
    }

    [Theory]
    [InlineData("create_snapshot", Role.Viewer, false)]
    [InlineData("create_snapshot", Role.Operator, true)]
    [InlineData("set_reminder", Role.Operator, false)]
    public void A_schedule_shows_only_the_arguments_that_its_reader_may_see(string tool, Role role, bool isShown)
    {
        const string arguments = """{"description":"The root password is hunter2"}""";
        var reader = new Caller.Model { User = "vera", Role = role };

        var shown = ScheduleArguments.Show(tool, Tier.Yellow, arguments, "olga", reader);

        Assert.Equal(isShown, shown.GetRawText().Contains("hunter2", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_viewer_does_not_get_the_command_of_a_custom_runbook_from_its_incident()
    {
        const string command = "app-ctl unlock zebra";
        const string yaml =
            "name: unlock\ntrigger: {alert: guest-crashed}\nsteps:\n  - {tool: start_vm, args: {guest: '${guest}'}}\n"
            + "  - {tool: execute_in_guest, args: {guest: '${guest}', command: '"
            + command
            + "'}}\n";
        await using var rig = await RemediationRig.StartAsync(level: 4);
        var server = rig.Cluster.Server;
        await rig.Tools.SetKeywordAsync();
        await rig.SendAsync(HttpMethod.Post, "/api/custom-runbooks", new { yaml }, HttpStatusCode.Created);
        await server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = (await server.SignInAsync("vera")).Access;

        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Proposal?.Tool is "execute_in_guest");

        Assert.Contains(command, incident.Proposal!.Arguments, StringComparison.Ordinal);
        foreach (
            var path in (string[])["/api/events", "/api/activity", "/api/problems", $"/api/incidents/{incident.Id}"]
        )
        {
            var (_, answer) = await rig.Tools.SendAsync("", viewer, path, method: HttpMethod.Get);
            Assert.Contains("102", answer.ToString(), StringComparison.Ordinal);
            Assert.DoesNotContain(command, answer.ToString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_new_account_does_not_get_the_sign_ins_of_its_namesake_from_the_tool()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        server
            .Services.GetRequiredService<EventLog>()
            .PostUserEvent("session.started", Severity.Info, "olga", "from the old address");
        await server.Time.StepAsync(TimeSpan.FromSeconds(1));

        var events = await rig.ReadAsync(
            "get_events",
            new { type = "session" },
            await AddOperatorAsync(server, "olga")
        );

        Assert.DoesNotContain("from the old address", events.ToString(), StringComparison.Ordinal);
    }

    private static async Task<string> AddOperatorAsync(TestServer server, string name)
    {
        await server.AddAccountAsync(name, AccountRole.Operator, TestServer.Password);
        return (await server.SignInAsync(name)).Access;
    }
}
