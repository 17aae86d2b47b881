using System.Net;
using Jarvis.Assistant.Chat;
using Jarvis.Assistant.Investigation;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>What the model of an investigation can read, and who can read what it wrote.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class InvestigationAccessTests
{
    private const string Cause = "The zebra setting is wrong.";
    private const string GuestFile = """{"guest":100,"path":"/etc/nginx/conf.d/shop.conf"}""";
    private const string Memory = "The NAS reboots every Sunday";
    private const string Recall = """{"query":"everything"}""";

    [Fact]
    public async Task A_requested_investigation_finds_the_reads_of_its_user_and_sends_nothing_out()
    {
        await using var rig = await LlmRig.StartAsync(
            ("Investigation:Provider", "Claude"),
            ("Investigation:MaxSeconds", "240")
        );
        await rig.AllowFilesAsync();
        await rig.Tools.CallAsync("remember", new { text = Memory });
        Script(
            rig.Llm,
            ("find_tools", """{"query":"get_lab_record start_vm"}"""),
            ("call_tool", """{"tool":"get_lab_record","arguments":{}}"""),
            ("recall", Recall),
            ("read_file", GuestFile),
            ("look_up_name", """{"guest":100,"name":"zebra.example.com"}"""),
            ("fetch_webpage", """{"url":"https://zebra.invalid/"}""")
        );

        var (_, started) = await rig.Tools.CallAsync("investigate", new { guest = 100 }, respondAsync: true);
        var result = (await rig.Tools.WaitForRunAsync(started, TimeSpan.FromMilliseconds(50))).GetProperty("result");

        var read = rig.Llm.Requests.Last().NewMessages;
        Assert.Contains("get_lab_record [GREEN]", read, StringComparison.Ordinal);
        Assert.DoesNotContain("start_vm", read, StringComparison.Ordinal);
        Assert.Contains(Memory, read, StringComparison.Ordinal);
        Assert.Contains("client_max_body_size", read, StringComparison.Ordinal);
        Assert.Contains("Data cannot be sent out", read, StringComparison.Ordinal);
        Assert.Contains("is blocked: untrusted text was read", read, StringComparison.Ordinal);
        Assert.Equal(
            ["completed", "completed", "completed", "refused", "failed"],
            result.GetProperty("steps").EnumerateArray().TakeLast(5).Select(step => $"{step.GetProperty("state")}")
        );
        Assert.Empty((await rig.Tools.Cluster.RequestAsync("/api/approvals")).EnumerateArray());

        var services = rig.Tools.Cluster.Server.Services;
        var declared = rig.Llm.Requests.First().Body["tools"]!.ToJsonString();
        var chat = ToolDeclarations.Create(
            services.GetRequiredService<ToolCatalogue>(),
            MissingIntegrations.Read(services.GetRequiredService<CapabilityFilter>())
        );
        var chatText = string.Join(' ', chat.Select(tool => $"{tool.Name} {tool.Description}"));
        Assert.All(
            services
                .GetRequiredService<ToolCatalogue>()
                .Tools.Where(tool => tool is { OnlyReads: true, Waits: WaitKind.None, Name: not "investigate" })
                .Where(tool => chatText.Contains(tool.Name, StringComparison.Ordinal)),
            tool => Assert.Contains(tool.Name, declared, StringComparison.Ordinal)
        );
        Assert.DoesNotContain("stop_vm", declared, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_report_of_a_problem_reaches_only_the_users_who_could_have_read_its_sources()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await RemediationRig.StartAsync(
            level: 1,
            settings:
            [
                .. (await LlmRig.CreateSettingsAsync(llm)).Where(setting =>
                    setting.Key is not "Monitoring:GuessByModel"
                ),
                ("Investigation:Provider", "Claude"),
                ("Investigation:MaxSeconds", "240"),
            ]
        );
        var server = rig.Cluster.Server;
        foreach (var role in (string[])["viewer", "operator"])
        {
            var user = new
            {
                name = role,
                role,
                password = TestServer.Password,
            };
            await rig.SendAsync(HttpMethod.Post, "/api/users", user, HttpStatusCode.Created);
        }

        await rig.Tools.CallAsync("remember", new { text = Memory });
        await rig.SendAsync(
            HttpMethod.Put,
            "/api/models/Claude/file-consent",
            new { always = true },
            HttpStatusCode.OK
        );
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Blocked is not null);
        var path = $"/api/incidents/{incident.Id}/investigation";

        // The public report comes last, because its event stays in the log.
        await InvestigateAsync(automatic: true, ("read_file", GuestFile), ("zebra", "{}"));
        Assert.Contains("client_max_body_size", llm.Requests.Last().NewMessages, StringComparison.Ordinal);
        Assert.Equal(["operator", "admin"], await ListReadersAsync());
        Assert.Contains("needs the operator role", await GetAsync("viewer", path), StringComparison.Ordinal);

        await InvestigateAsync(automatic: true, ("inspect_guest", """{"guest":104,"command":"uptime"}"""));
        Assert.Equal(["operator", "admin"], await ListReadersAsync());

        await InvestigateAsync(automatic: false, ("recall", Recall));
        Assert.Contains(Memory, llm.Requests.Last().NewMessages, StringComparison.Ordinal);
        Assert.Equal(["admin"], await ListReadersAsync());
        foreach (var other in (string[])["/api/events?limit=200", "/api/problems", $"/api/incidents/{incident.Id}"])
        {
            Assert.DoesNotContain("zebra", await GetAsync("viewer", other), StringComparison.Ordinal);
        }

        await InvestigateAsync(automatic: true, ("recall", Recall), ("get_events", "{}"), ("get_lab_record", "{}"));
        Assert.DoesNotContain(Memory, llm.Requests.Last().PromptText, StringComparison.Ordinal);
        Assert.Equal(["viewer", "operator", "admin"], await ListReadersAsync());
        Assert.Contains(Cause, await GetAsync("viewer", "/api/problems"), StringComparison.Ordinal);

        async Task InvestigateAsync(bool automatic, params (string Tool, string Arguments)[] calls)
        {
            Script(llm, calls);
            var worker = server.Services.GetRequiredService<InvestigationWorker>();
            if (automatic)
            {
                worker.Start(incident, null);
            }
            else
            {
                await rig.SendAsync(HttpMethod.Post, path, expected: HttpStatusCode.Accepted);
            }

            using var timeout = new CancellationTokenSource(TestTimeout.Hang);
            while (await worker.FindAsync(incident.Id, timeout.Token) is { State: InvestigationState.Running })
            {
                timeout.Token.ThrowIfCancellationRequested();
                server.Time.Advance(TimeSpan.FromMilliseconds(20));
                await rig.Tools.TickAsync();
            }
        }

        async Task<List<string>> ListReadersAsync()
        {
            List<string> readers = [];
            foreach (var user in (string[])["viewer", "operator", "admin"])
            {
                if ((await GetAsync(user, path)).Contains("zebra", StringComparison.Ordinal))
                {
                    readers.Add(user);
                }
            }

            return readers;
        }

        async Task<string> GetAsync(string user, string address)
        {
            using var response = await server.SendAsync(
                HttpMethod.Get,
                address,
                (await server.SignInAsync(user)).Access
            );
            return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(ToolRig.Cancellation);
        }
    }

    private static void Script(FakeLlm llm, params (string Tool, string Arguments)[] calls) =>
        llm.Add(
            new LlmReply([.. calls.Select((call, i) => new LlmBlock.ToolCall($"c{i}", call.Tool, call.Arguments))]),
            new LlmReply(new LlmBlock.Output($$"""{"cause": "{{Cause}}"}"""))
        );
}
