using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class ApiKeyTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Start105 = """{"tool":"start_vm","args":{"guest":105}}""";
    private const string Stop104 = """{"tool":"stop_vm","args":{"guest":104}}""";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Key_acts_up_to_its_ceiling_and_needs_approval_above_it()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var (_, started) = await rig.SendAsync(Start105, key);
        await rig.WaitForSuccessAsync(started);
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);

        var before = await rig.GetGuestStatesAsync();
        var (status, waiting) = await rig.SendAsync(
            """{"tool":"stop_vm","args":{"guest":104},"confirmed":true}""",
            key
        );
        Assert.Equal((HttpStatusCode.Accepted, "NEEDS_HUMAN"), (status, waiting.GetProperty("verdict").GetString()));
        var approval = waiting.GetProperty("approval");
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await rig.DecideAsync(approval, new { decision = "approve" }, key)).Status
        );
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await rig.SendAsync("""{"active":false}""", key, "/api/monitor/killswitch", method: HttpMethod.Put)).Status
        );
        Assert.Equal(before, await rig.GetGuestStatesAsync());

        var (decided, response) = await rig.DecideAsync(approval, new { decision = "approve" });
        Assert.Equal(HttpStatusCode.OK, decided);
        await rig.WaitForSuccessAsync(response);
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
        var actors = (await rig.Cluster.RequestAsync("/api/audit?actor=KEY:ROBOT"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(r => r.GetProperty("kind").GetString())
            .Distinct();
        Assert.Equal(["key"], actors);
    }

    [Fact]
    public async Task G02_untrusted_text_read_by_a_key_taints_its_next_calls()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );
        Assert.Equal(
            HttpStatusCode.OK,
            (await rig.CallAsync("get_guest_config", new { guest = 104 }, bearer: key)).Status
        );

        Assert.Equal(HttpStatusCode.Accepted, (await rig.SendAsync(Start105, key)).Status);
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);

        rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(16));
        await rig.AdvanceOneMinuteAsync();
        await rig.WaitForSuccessAsync((await rig.SendAsync(Start105, key)).Answer);
    }

    [Fact]
    public async Task G02_fetching_the_result_of_a_run_later_also_taints_the_key()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var crashAtOnce = new Dictionary<string, string> { ["seconds"] = "0" };
        await rig.Cluster.Simulators[0].AddFaultAsync("guest-oom-loop", "105", crashAtOnce, Cancellation);
        var (_, running) = await rig.SendAsync(Start105, key, respondAsync: true);
        Assert.Equal("running", running.GetProperty("outcome").GetString());
        var failed = await rig.WaitForRunAsync(running, TimeSpan.FromSeconds(1), key);
        Assert.Equal("failed", failed.GetProperty("outcome").GetString());

        var before = (await rig.GetGuestStatesAsync())[104];
        var (status, _) = await rig.CallAsync("create_snapshot", new { guest = 104, name = "one" }, bearer: key);
        Assert.Equal(HttpStatusCode.Accepted, status);
        Assert.Equal(before, (await rig.GetGuestStatesAsync())[104]);
    }

    [Fact]
    public async Task Green_key_needs_approval_for_writes_and_viewer_key_is_read_only()
    {
        await using var rig = await ToolRig.StartAsync();
        var green = await AddAsync(
            rig,
            new
            {
                name = "green",
                role = "operator",
                ceiling = "green",
            }
        );
        var viewer = await AddAsync(
            rig,
            new
            {
                name = "viewer",
                role = "viewer",
                ceiling = "green",
            }
        );
        Assert.Equal(HttpStatusCode.Accepted, (await rig.SendAsync(Start105, green)).Status);
        Assert.Equal(HttpStatusCode.OK, (await rig.CallAsync("get_cluster_status", new { }, bearer: viewer)).Status);
        await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_ROLE", Start105, viewer);
    }

    [Fact]
    public async Task Grant_applies_only_to_its_tool_and_targets()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "night",
                role = "operator",
                ceiling = "green",
                grants = new[]
                {
                    new
                    {
                        tool = "stop_vm",
                        targets = new[]
                        {
                            new
                            {
                                cluster = "lab1",
                                kind = "guest",
                                id = "104",
                            },
                        },
                    },
                },
            }
        );
        Assert.Equal(
            HttpStatusCode.Accepted,
            (await rig.SendAsync("""{"tool":"stop_vm","args":{"guest":102}}""", key)).Status
        );
        Assert.Equal(
            HttpStatusCode.Accepted,
            (await rig.SendAsync("""{"tool":"shutdown_vm","args":{"guest":104}}""", key)).Status
        );
        var (status, response) = await rig.SendAsync(Stop104, key);
        Assert.Equal(HttpStatusCode.OK, status);
        await rig.WaitForSuccessAsync(response);
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Revoking_a_key_invalidates_it_and_its_approval_requests()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var approval = (await rig.SendAsync(Stop104, key)).Answer.GetProperty("approval");
        var id = Assert
            .Single((await rig.Cluster.RequestAsync("/api/keys")).EnumerateArray())
            .GetProperty("id")
            .GetString();
        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.SendAsync("", path: $"/api/keys/{id}", method: HttpMethod.Delete)).Status
        );
        var before = await rig.GetGuestStatesAsync();

        Assert.Equal(HttpStatusCode.Unauthorized, (await rig.SendAsync(Start105, key)).Status);
        Assert.Equal(HttpStatusCode.Conflict, (await rig.DecideAsync(approval, new { decision = "approve" })).Status);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await rig.SendAsync("", path: $"/api/keys/{id}", method: HttpMethod.Delete)).Status
        );
    }

    [Fact]
    public async Task Key_is_limited_by_its_owner_and_ends_with_the_account_or_its_expiry()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        await server.AddAccountAsync("otto", AccountRole.Admin, "some password");
        var otto = (await server.SignInAsync("otto", "some password")).Access;
        var key = await AddAsync(
            server,
            otto,
            new
            {
                name = "ottos",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var shortLived = await AddAsync(
            rig,
            new
            {
                name = "brief",
                role = "operator",
                ceiling = "yellow",
                days = 1,
            }
        );
        Assert.Equal(HttpStatusCode.OK, (await rig.SendAsync(Start105, key)).Status);

        await rig.SendAsync("""{"role":"viewer"}""", path: "/api/users/otto", method: HttpMethod.Patch);
        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_ROLE",
            """{"tool":"create_snapshot","args":{"guest":104,"name":"later"}}""",
            key
        );
        await rig.SendAsync("", path: "/api/users/otto", method: HttpMethod.Delete);
        Assert.Equal(HttpStatusCode.Unauthorized, (await rig.SendAsync(Start105, key)).Status);

        Assert.Equal(
            HttpStatusCode.OK,
            (await rig.CallAsync("get_cluster_status", new { }, bearer: shortLived)).Status
        );
        server.Time.Advance(TimeSpan.FromDays(1));
        Assert.Equal(
            HttpStatusCode.Unauthorized,
            (await rig.CallAsync("get_cluster_status", new { }, bearer: shortLived)).Status
        );
    }

    [Fact]
    public async Task Run_is_visible_and_cancellable_only_for_its_caller_and_operators()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var other = await AddAsync(
            rig,
            new
            {
                name = "other",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var viewer = await ToolsApiTests.SignInAsync(rig, AccountRole.Viewer);
        var id = (await rig.SendAsync(Start105, key)).Answer.GetProperty("auditId").GetString();
        foreach (
            var (bearer, status) in new[]
            {
                (key, HttpStatusCode.OK),
                (other, HttpStatusCode.NotFound),
                (viewer, HttpStatusCode.NotFound),
                (await ToolsApiTests.SignInAsync(rig, AccountRole.Operator), HttpStatusCode.OK),
            }
        )
        {
            Assert.Equal(
                status,
                (await rig.SendAsync("", bearer, $"/api/tools/runs/{id}", method: HttpMethod.Get)).Status
            );
            if (status == HttpStatusCode.NotFound)
            {
                Assert.Equal(status, (await rig.SendAsync("", bearer, $"/api/tools/runs/{id}/cancel")).Status);
            }
        }
    }

    [Theory]
    [InlineData("""{"name":"Robot","role":"operator","ceiling":"green"}""")]
    [InlineData("""{"name":"r","role":"admin","ceiling":"green"}""")]
    [InlineData("""{"name":"r","role":"operator","ceiling":"red"}""")]
    [InlineData("""{"name":"r","role":"viewer","ceiling":"yellow"}""")]
    [InlineData("""{"name":"r","role":"operator","ceiling":"green","days":0}""")]
    [InlineData("""{"name":"r","role":"operator","ceiling":"green","grants":[{"tool":"vm_nuke","targets":[]}]}""")]
    [InlineData("""{"name":"r","role":"operator","ceiling":"green","grants":[{"tool":"stop_vm","targets":[]}]}""")]
    [InlineData(
        """{"name":"r","role":"operator","ceiling":"green","grants":[{"tool":"stop_vm","targets":[{"cluster":"nowhere","kind":"guest","id":"104"}]}]}"""
    )]
    [InlineData(
        """{"name":"r","role":"operator","ceiling":"green","grants":[{"tool":"get_cluster_status","targets":[{"cluster":"x","kind":"guest","id":"104"}]}]}"""
    )]
    public async Task Invalid_key_request_creates_no_key(string body)
    {
        var server = await shared.GetServerAsync();
        var admin = (await server.SignInAsync()).Access;
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/keys")
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", admin);
        using var response = await server.Http.SendAsync(request, Cancellation);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(0, (await KeywordTests.GetJsonAsync(server, "/api/keys", admin)).GetArrayLength());
    }

    [Fact]
    public async Task Secret_is_shown_once_and_never_stored()
    {
        using var data = new TestFolder();
        await using var server = await TestServer.StartAsync(data: data.Path, workers: WorkerGroups.Monitor);
        var admin = (await server.SignInAsync()).Access;
        var secret = await AddAsync(
            server,
            admin,
            new
            {
                name = "robot",
                role = "viewer",
                ceiling = "green",
            }
        );
        using var duplicate = await server.SendAsync(
            HttpMethod.Post,
            "/api/keys",
            new
            {
                name = "robot",
                role = "viewer",
                ceiling = "green",
            },
            admin
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "KEY_TAKEN", duplicate);
        Assert.DoesNotContain(
            secret,
            (await KeywordTests.GetJsonAsync(server, "/api/keys", admin)).GetRawText(),
            StringComparison.Ordinal
        );
        Assert.All(TestFolder.Read(data.Path), f =>
            Assert.Equal(-1, f.Bytes.AsSpan().IndexOf(Encoding.ASCII.GetBytes(secret)))
        );
    }

    [Fact]
    public async Task Same_key_works_for_mcp()
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "claude",
                role = "operator",
                ceiling = "green",
            }
        );
        Assert.Contains("get_cluster_status", await SendMcpAsync(rig, key), StringComparison.Ordinal);
        Assert.Equal("Unauthorized", await SendMcpAsync(rig, rig.Cluster.Signed.Access));
        Assert.Equal("Unauthorized", await SendMcpAsync(rig, key + "x"));
    }

    [Theory]
    [InlineData("viewer", "green", "get_vms", "get_spend stop_vm delete_expired_restore_points")]
    [InlineData("operator", "green", "get_vms get_spend stop_vm", "delete_expired_restore_points destroy_vm")]
    public async Task An_mcp_key_lists_only_the_tools_that_it_may_call(
        string role,
        string ceiling,
        string allowed,
        string refused
    )
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await AddAsync(
            rig,
            new
            {
                name = "lister",
                role,
                ceiling,
            }
        );

        var list = await SendMcpAsync(rig, key);

        foreach (var tool in $"{allowed} {refused}".Split(' '))
        {
            var search = $$$"""{"name":"search_tools","arguments":{"query":"{{{tool}}}"}}""";
            var found = await SendMcpAsync(rig, key, "tools/call", search, "/mcp?profile=facade");
            var isAllowed = allowed.Split(' ').Contains(tool);
            Assert.Equal(isAllowed, list.Contains($"\"name\":\"{tool}\"", StringComparison.Ordinal));
            Assert.Equal(isAllowed, found.Contains($"\"name\":\"{tool}\"", StringComparison.Ordinal));
        }

        var call =
            $$$"""{"name":"delete_expired_restore_points","arguments":{"guest":104,"cluster":"{{{rig.Cluster.Clusters.All[0].Key}}}"}}""";
        Assert.Contains("DENY_ROLE", await SendMcpAsync(rig, key, "tools/call", call), StringComparison.Ordinal);
    }

    internal static async Task<string> AddAsync(TestServer server, string bearer, object key)
    {
        using var response = await server.SendAsync(HttpMethod.Post, "/api/keys", key, bearer);
        Assert.True(
            response.StatusCode == HttpStatusCode.Created,
            await response.Content.ReadAsStringAsync(Cancellation)
        );
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("secret").GetString()!;
    }

    private static Task<string> AddAsync(ToolRig rig, object key) =>
        AddAsync(rig.Cluster.Server, rig.Cluster.Signed.Access, key);

    internal static async Task<string> SendMcpAsync(
        ToolRig rig,
        string bearer,
        string method = "tools/list",
        string parameters = "{}",
        string path = "/mcp"
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = new StringContent(
                $$"""{"jsonrpc":"2.0","id":1,"method":"{{method}}","params":{{parameters}}}""",
                Encoding.UTF8,
                "application/json"
            ),
        };
        request.Headers.Accept.ParseAdd("application/json, text/event-stream");
        request.Headers.Authorization = new("Bearer", bearer);
        using var response = await rig.Cluster.Server.Http.SendAsync(request, Cancellation);
        return response.IsSuccessStatusCode
            ? await response.Content.ReadAsStringAsync(Cancellation)
            : response.StatusCode.ToString();
    }
}
