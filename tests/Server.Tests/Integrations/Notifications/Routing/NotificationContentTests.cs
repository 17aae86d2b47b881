using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>What a message says about real requests and outages, as a webhook receives it.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Backups)]
public sealed class NotificationContentTests
{
    private static readonly Caller.McpClient Client = new()
    {
        Key = "laptop",
        Owner = "admin",
        Role = Role.Admin,
        Limit = Tier.Yellow,
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_approval_request_names_the_action_guest_cluster_requester_and_expiry()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        await AddWebhookAsync(rig.Cluster, hook);

        var approval = await RequestAsync(rig, "stop_vm", """{"guest":102}""");
        var message = await ReceiveAsync(rig.Cluster, hook, "Force stop");

        var expiry = approval.ExpiresAt.AddHours(2);
        Assert.Equal("Force stop db (102) on pve2.", $"{message["title"]}");
        Assert.Equal(
            $"Requested by the MCP client “laptop” of admin.\nExpires at {expiry:yyyy-MM-dd HH:mm} (Europe/Berlin).\nCluster: {rig.Cluster.Clusters.Only!.Entry.Name}",
            $"{message["text"]}"
        );
        Assert.Equal(
            ("lab1", "guest/102", "false"),
            ($"{message["cluster"]}", $"{message["target"]}", $"{message["simulated"]}")
        );
    }

    [Fact]
    public async Task Free_text_in_the_arguments_reaches_no_message_and_viewers_see_no_requester()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        await AddWebhookAsync(rig.Cluster, hook);

        await RequestAsync(rig, "update_guest", """{"guest":102,"description":"the PIN is hunter2"}""");
        var message = await ReceiveAsync(rig.Cluster, hook, "Change");

        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();
        var asked = Assert.Single((await events.ReadAsync(new() { Type = "approval.asked" }, Cancellation)).Items);
        Assert.Equal("Change guest settings: db (102).", $"{message["title"]}");
        Assert.DoesNotContain("hunter2", $"{message} {asked.Event}", StringComparison.Ordinal);
        Assert.DoesNotContain("laptop", $"{EventAudience.Everyone.Filter(asked)!.Event}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_outage_names_the_guests_that_were_running()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await ToolRig.StartAsync(WorkerGroups.Monitoring);
        await AddWebhookAsync(rig.Cluster, hook);
        await rig.TickAsync();

        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve2", new Dictionary<string, string>(), Cancellation);
        var message = await ReceiveAsync(rig.Cluster, hook, "pve2 went offline");

        Assert.Contains("affected guests: db (102), cache (103)\n", $"{message["text"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_messages_about_the_demo_are_marked_as_simulated()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await ClusterRig.StartAsync([1, 2], [("Clusters:1:Simulated", "true")]);
        await AddWebhookAsync(rig, hook);
        object[] routes = [new { name = "Everything" }, new { name = "Demo", clusters = (string[])["demo"] }];
        using var saved = await rig.RequestAsync(
            HttpMethod.Put,
            "/api/notifications/settings",
            new { groupSeconds = 0, routes }
        );
        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
        (string Cluster, string Target, bool Simulated)[] origins =
        [
            ("lab1", "guest/100", false),
            ("lab2", "guest/100", true),
            ("_pbs", "pbs/offsite/datastore/a", false),
            ("_pbs", "pbs/demo/datastore/a", true),
        ];

        foreach (var (cluster, target, simulated) in origins)
        {
            var summary = $"Problem of {cluster} {target}";
            var problem = new NewEvent
            {
                Type = "drill.inconclusive",
                Severity = Severity.Error,
                Source = Source.System,
                Summary = summary,
                Cluster = cluster,
                Target = target,
            };
            await rig.Server.Services.GetRequiredService<EventLog>().AppendAsync(problem, Cancellation);
            var message = await ReceiveAsync(rig, hook, summary);

            Assert.Equal(
                (simulated ? $"[Simulated] {summary}" : summary, simulated),
                ($"{message["title"]}", (bool)message["simulated"]!)
            );
        }
    }

    [Fact]
    public void The_headline_that_other_channels_send_has_the_mark()
    {
        var notification = new Notification
        {
            Thread = "t",
            Kind = NotificationKind.Problem,
            Severity = Severity.Warning,
            Title = "web (101) stopped.",
            ClusterName = "Lab",
            Simulated = true,
            At = DateTimeOffset.UnixEpoch,
        };

        Assert.Equal("[Simulated] Warning: web (101) stopped.", notification.Headline);
        Assert.Equal("Cluster: Lab", new OutboundMessage("1", notification).Body);
        Assert.Equal("- Lab: [Simulated] Warning: web (101) stopped.", notification.ListItem);
    }

    [Fact]
    public async Task A_heartbeat_is_sent_on_its_tick_even_if_the_timer_is_early()
    {
        await using var service = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        var services = rig.Server.Services;
        var clock = new Microsoft.Extensions.Time.Testing.FakeTimeProvider();
        var heartbeat = new Heartbeat(
            services.GetRequiredService<ChannelHttpClient>(),
            services.GetRequiredService<ChannelSecrets>(),
            services.GetRequiredService<DeliveryHealth>(),
            clock
        );
        heartbeat.Set(service.Address.AbsoluteUri);
        List<int> sent = [];

        for (var tick = 0; tick < 5; tick++)
        {
            await heartbeat.SendIfDueAsync(TimeSpan.FromMinutes(2), Cancellation);
            sent.Add(service.Requests.Count);
            clock.Advance(NotificationScheduler.TickInterval - TimeSpan.FromMilliseconds(3));
        }

        Assert.Equal([1, 1, 2, 2, 3], sent);
    }

    private static async Task AddWebhookAsync(ClusterRig rig, FakeWebhookServer hook)
    {
        var channel = new
        {
            kind = "webhook",
            name = "Hook",
            values = new { url = hook.Address },
        };
        using var added = await rig.RequestAsync(HttpMethod.Post, "/api/notifications/channels", channel);
        var settings = new { timeZone = "Europe/Berlin", groupSeconds = 0 };
        using var saved = await rig.RequestAsync(HttpMethod.Put, "/api/notifications/settings", settings);
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (added.StatusCode, saved.StatusCode));
    }

    private static async Task<Approval> RequestAsync(ToolRig rig, string tool, string arguments)
    {
        var invoker = rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Invoker;
        var json = System.Text.Encoding.UTF8.GetBytes(arguments);
        var outcome = await invoker.InvokeAsync(tool, json, Client, new("mcp", Client.Key), Cancellation);
        return Assert.IsType<ToolOutcome.Waiting>(outcome).Approval;
    }

    private static async Task<JsonNode> ReceiveAsync(ClusterRig rig, FakeWebhookServer hook, string title)
    {
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (true)
        {
            var bodies = hook.Requests.Select(request => request.Body!).ToList();
            if (bodies.Find(body => $"{body["title"]}".Contains(title, StringComparison.Ordinal)) is { } message)
            {
                return message;
            }

            Assert.False(timeout.IsCancellationRequested, $"No message about {title}: {string.Join('\n', bodies)}");
            await rig.Server.Time.StepAsync(TimeSpan.FromSeconds(2));
        }
    }
}
