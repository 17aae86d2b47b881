using System.Net;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.Auth;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>A viewer sees no other user's sign-ins, no key names, no spending and no passwords in notes.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class ViewerPrivacyTests
{
    private const string Password = "some password";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Viewer_sees_no_sign_ins_key_names_or_spending_over_rest_tools_or_mcp()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var viewer = (await SignInViewerAsync(server)).Access;
        var request = new
        {
            name = "robot",
            role = "viewer",
            ceiling = "green",
        };
        var key = await ApiKeyTests.AddAsync(server, rig.Cluster.Signed.Access, request);
        await AppendAsync(server, "guest.stopped", "a public event");

        var asAdmin = await GetAsync(rig, "/api/events?limit=1000", null);
        Assert.Contains("admin signed in", asAdmin, StringComparison.Ordinal);
        Assert.Contains("robot", asAdmin, StringComparison.Ordinal);
        string[] responses =
        [
            await GetAsync(rig, "/api/events?limit=1000", viewer),
            (await rig.ReadAsync("get_events", bearer: viewer)).ToString(),
            (await rig.ReadAsync("get_events", bearer: key)).ToString(),
            await ApiKeyTests.SendMcpAsync(rig, key, "resources/read", """{"uri":"jarvis://events"}"""),
        ];
        Assert.All(responses, response =>
        {
            Assert.Contains("a public event", response, StringComparison.Ordinal);
            Assert.DoesNotContain("admin signed in", response, StringComparison.Ordinal);
            Assert.DoesNotContain("robot", response, StringComparison.Ordinal);
        });
        Assert.Contains("vera signed in", responses[0], StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await rig.CallAsync("get_spend", new { }, bearer: viewer)).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await rig.CallAsync("get_spend", new { }, bearer: key)).Status);
    }

    [Fact]
    public async Task Events_hub_neither_pushes_nor_replays_hidden_events()
    {
        await using var server = await TestServer.StartAsync(workers: WorkerGroups.Monitor);
        var viewer = await SignInViewerAsync(server);
        await using var hub = await HubSocket.OpenAsync(server, viewer.HubCookie);
        await AppendAsync(server, "session.refused", "a private event");
        await AppendAsync(server, "guest.stopped", "first public event");

        // The response also proves that the connection is registered for the events that follow.
        await hub.SendAsync("""{"type":1,"invocationId":"1","target":"Since","arguments":[0]}""");
        var replayed = await hub.ReceiveUntilAsync("\"more\"");
        await AppendAsync(server, "session.refused", "a private event");
        await AppendAsync(server, "guest.stopped", "second public event");
        var pushed = await hub.ReceiveUntilAsync("second public event");

        Assert.Contains("first public event", replayed, StringComparison.Ordinal);
        Assert.DoesNotContain("a private event", replayed + pushed, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Passwords_in_notes_are_redacted_for_viewers_even_from_the_cache()
    {
        await using var rig = await ToolRig.StartAsync();
        var viewer = (await SignInViewerAsync(rig.Cluster.Server)).Access;
        const string Notes = "Database. **Password:** hunter2hunter2";
        await rig.RunAsync(
            "create_snapshot",
            new
            {
                guest = 103,
                name = "one",
                description = Notes,
            }
        );
        await rig.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("description", Notes));
        var cluster = rig.Cluster.Clusters.All[0].Key;

        foreach (var page in (string[])["config", "pending", "snapshots"])
        {
            var path = $"/api/clusters/{cluster}/guests/103/{page}";
            Assert.Contains("hunter2hunter2", await GetAsync(rig, path, null), StringComparison.Ordinal);
            var asViewer = await GetAsync(rig, path, viewer);
            Assert.Contains("Database. **Password:** [redacted]", asViewer, StringComparison.Ordinal);
            Assert.DoesNotContain("hunter2", asViewer, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("env", "TZ=UTC\0APP_LICENCE=hunter2", "APP_LICENCE=")]
    [InlineData("entrypoint", "/entry.sh --login hunter2", "/entry.sh --login")]
    public async Task Secrets_in_settings_reach_neither_viewers_nor_tools(string key, string value, string kept)
    {
        await using var rig = await ToolRig.StartAsync();
        var viewer = (await SignInViewerAsync(rig.Cluster.Server)).Access;
        await rig.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", (key, value));
        var guest = $"/api/clusters/{rig.Cluster.Clusters.All[0].Key}/guests/103";

        Assert.Contains("hunter2", await GetAsync(rig, $"{guest}/pending", null), StringComparison.Ordinal);
        string[] responses =
        [
            await GetAsync(rig, $"{guest}/config", viewer),
            await GetAsync(rig, $"{guest}/pending", viewer),
            (await rig.ReadAsync("get_guest_config", new { guest = 103 })).ToString(),
        ];
        Assert.All(responses, response =>
        {
            Assert.Contains(kept, response, StringComparison.Ordinal);
            Assert.DoesNotContain("hunter2", response, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Chat_shows_the_amounts_of_a_spending_cap_only_to_operators()
    {
        var error = new ProviderException("Claude", ProviderErrorKind.Budget, "1.99 USD of 2.00 USD is spent.");

        Assert.Equal(error.Message, ModelSelector.DescribeError(error, Role.Operator));
        Assert.Equal("Claude is currently unavailable.", ModelSelector.DescribeError(error, Role.Viewer));
    }

    private static async Task<SignedInUser> SignInViewerAsync(TestServer server)
    {
        await server.AddAccountAsync("vera", AccountRole.Viewer, Password);
        return await server.SignInAsync("vera", Password);
    }

    private static async Task AppendAsync(TestServer server, string type, string summary) =>
        await server
            .Services.GetRequiredService<EventLog>()
            .AppendAsync(EventLogFixture.CreateEvent(summary, type), Cancellation);

    private static async Task<string> GetAsync(ToolRig rig, string path, string? bearer)
    {
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, path, bearer: bearer);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadAsStringAsync(Cancellation);
    }
}
