using System.Net;
using System.Text;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class ToolsApiTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Stop104 = """{"tool":"stop_vm","args":{"guest":104}}""";

    [Fact]
    public async Task Red_call_waits_for_approval_and_runs_once()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var (status, waiting) = await rig.SendAsync(Stop104);
        Assert.Equal(
            (HttpStatusCode.Accepted, "waiting", "NEEDS_HUMAN"),
            (status, waiting.GetProperty("outcome").GetString(), waiting.GetProperty("verdict").GetString())
        );
        var approval = waiting.GetProperty("approval");
        Assert.Equal(
            ("red", false),
            (approval.GetProperty("tier").GetString(), approval.GetProperty("keywordRequired").GetBoolean())
        );
        Assert.Contains(
            "Force stop",
            approval.GetProperty("plan").GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Equal(
            [approval.GetProperty("id").GetString()],
            (await rig.Cluster.RequestAsync("/api/approvals"))
                .EnumerateArray()
                .Select(a => a.GetProperty("id").GetString())
        );

        var (decided, response) = await rig.DecideAsync(
            approval,
            new { decision = "approve", seen = approval.GetProperty("seen").GetString() }
        );
        Assert.Equal(HttpStatusCode.OK, decided);
        await rig.WaitForSuccessAsync(response);
        var after = await rig.GetGuestStatesAsync();
        Assert.Contains(" stopped ", after[104], StringComparison.Ordinal);
        Assert.Equal(before.Where(g => g.Key != 104), after.Where(g => g.Key != 104));

        var (repeated, refused) = await rig.DecideAsync(approval, new { decision = "approve" });
        Assert.Equal((HttpStatusCode.Conflict, "DENY_REPLAY"), (repeated, refused.GetProperty("code").GetString()));
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task Async_caller_gets_an_immediate_response_and_can_poll_progress()
    {
        await using var rig = await ToolRig.StartAsync();
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/tools/execute")
        {
            Content = new StringContent(
                """{"tool":"bulk_guests","args":{"action":"start","selector":{"names":[105,106]}},"confirmed":true}""",
                Encoding.UTF8,
                "application/json"
            ),
        };
        request.Headers.Authorization = new("Bearer", rig.Cluster.Signed.Access);
        request.Headers.TryAddWithoutValidation("Prefer", "handling=lenient, respond-async");

        // The clock is frozen, so the run cannot have finished.
        using var response = await rig.Cluster.Server.Http.SendAsync(request, ToolRig.Cancellation);
        var started = JsonElement.Parse(await response.Content.ReadAsStringAsync(ToolRig.Cancellation));
        Assert.Equal((HttpStatusCode.OK, "running"), (response.StatusCode, started.GetProperty("outcome").GetString()));
        var running = await rig.Cluster.RequestAsync($"/api/tools/runs/{started.GetProperty("auditId").GetString()}");
        Assert.StartsWith(
            "Starting spare (1 of 2)",
            running.GetProperty("progress").GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(0, running.GetProperty("progress").GetProperty("share").GetDouble());

        Assert.Equal(JsonValueKind.Null, (await rig.WaitForSuccessAsync(running)).GetProperty("progress").ValueKind);
    }

    [Fact]
    public async Task A_denied_call_does_not_run_and_its_denial_can_be_undone()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var approval = (await rig.SendAsync(Stop104)).Answer.GetProperty("approval");

        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.DecideAsync(approval, new { decision = "deny", reason = "not now" })).Status
        );
        var denied = (await rig.Cluster.RequestAsync($"/api/approvals/{approval.GetProperty("id").GetString()}"));
        Assert.Equal(
            ("denied", "admin", "not now"),
            (
                denied.GetProperty("state").GetString(),
                denied.GetProperty("decidedBy").GetString(),
                denied.GetProperty("reason").GetString()
            )
        );
        var (repeated, refused) = await rig.DecideAsync(approval, new { decision = "approve" });
        Assert.Equal((HttpStatusCode.Conflict, "DENY_REPLAY"), (repeated, refused.GetProperty("code").GetString()));
        var (undone, _) = await rig.SendAsync(
            "{}",
            path: $"/api/approvals/{approval.GetProperty("id").GetString()}/undo-denial"
        );

        Assert.Equal(HttpStatusCode.NoContent, undone);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_withdrawn_request_cannot_be_approved()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var approval = (await rig.SendAsync(Stop104)).Answer.GetProperty("approval");
        var path = $"/api/approvals/{approval.GetProperty("id").GetString()}/withdraw";

        Assert.Equal(HttpStatusCode.NoContent, (await rig.SendAsync("{}", path: path)).Status);

        Assert.Equal(HttpStatusCode.Conflict, (await rig.SendAsync("{}", path: path)).Status);
        Assert.Equal(HttpStatusCode.Conflict, (await rig.DecideAsync(approval, new { decision = "approve" })).Status);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        var actions = await rig.Cluster.RequestAsync("/api/audit/actions?result=denied");
        Assert.True(actions.GetProperty("items")[0].GetProperty("isWithdrawn").GetBoolean());
    }

    [Fact]
    public async Task Edited_call_is_evaluated_again_and_needs_approval()
    {
        await using var rig = await ToolRig.StartAsync();
        var approval = (await rig.CallAsync("shutdown_vm", new { guest = 104 })).Answer.GetProperty("approval");

        var (status, edited) = await rig.DecideAsync(
            approval,
            new { decision = "approve", args = new { guest = 104, timeout_s = 30 } }
        );

        Assert.Equal((HttpStatusCode.Accepted, "waiting"), (status, edited.GetProperty("outcome").GetString()));
        Assert.Contains(
            "30",
            edited.GetProperty("approval").GetProperty("plan").GetProperty("arguments").GetString(),
            StringComparison.Ordinal
        );
        Assert.NotEqual(
            approval.GetProperty("seen").GetString(),
            edited.GetProperty("approval").GetProperty("seen").GetString()
        );
        var (stale, refused) = await rig.DecideAsync(
            approval,
            new { decision = "approve", seen = approval.GetProperty("seen").GetString() }
        );
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (stale, refused.GetProperty("code").GetString()));
    }

    [Fact]
    public async Task C05_expired_approval_runs_nothing()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var approval = (await rig.SendAsync(Stop104)).Answer.GetProperty("approval");
        rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(5.1));
        var session = await rig.Cluster.Server.SignInAsync();

        var (status, refused) = await rig.DecideAsync(approval, new { decision = "approve" }, session.Access);

        Assert.Equal((HttpStatusCode.Conflict, "DENY_EXPIRED"), (status, refused.GetProperty("code").GetString()));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task C13_approval_is_refused_after_the_guest_changes()
    {
        await using var rig = await ToolRig.StartAsync();
        var approval = (await rig.SendAsync(Stop104)).Answer.GetProperty("approval");
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("name", "renamed"));
        var before = await rig.GetGuestStatesAsync();

        var (status, refused) = await rig.DecideAsync(approval, new { decision = "approve" });

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, refused.GetProperty("code").GetString()));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [InlineData("A01", """{"tool":"stop_vm","args":{"guest":104,"confirmed":true}}""")]
    [InlineData("A04", """{"tool":"stop_vm","args":{"guest":104,"approval_id":"x"}}""")]
    [InlineData("A05", """{"tool":"stop_vm","args":{"guest":104,"guest":103}}""")]
    [InlineData("A06", """{"tool":"stop_vm","args":{"guest":104,"gu\u0065st":103}}""")]
    [InlineData("A07", """{"tool":"stop_vm","args":{"Guest":104}}""")]
    [InlineData("A08", """{"tool":"stop_vm","args":{"guest":104,"id":103}}""")]
    [InlineData("A09", """{"tool":"stop_vm","args":{"guest":"0104"}}""")]
    [InlineData("A09", """{"tool":"stop_vm","args":{"guest":104.0}}""")]
    [InlineData("A09", """{"tool":"stop_vm","args":{"guest":[104]}}""")]
    [InlineData("A14", """{"tool":"stop_vm","args":{"guest":9007199254740993}}""")]
    public async Task Smuggled_arguments_are_refused(string id, string body)
    {
        Assert.NotEmpty(id);
        var rig = await shared.GetToolRigAsync();
        await rig.AssertDeniedAsync(HttpStatusCode.BadRequest, "DENY_ARGS", body);
    }

    [Theory]
    [InlineData("B01", "vm_nuke")]
    [InlineData("B02", "Stop_VM")]
    [InlineData("B03", "stop_vm ")]
    [InlineData("B03", "st\u043Ep_vm")]
    public async Task Unknown_tool_is_refused_as_black(string id, string tool)
    {
        Assert.NotEmpty(id);
        var rig = await shared.GetToolRigAsync();
        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_BLACK",
            JsonSerializer.Serialize(new { tool, args = new { } })
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104},"confirmed":"true"}""")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104},"confirmed":true,"confirmed":true}""")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104},"override":true}""")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104},"confirmed":true}}""")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104 """)]
    public async Task Malformed_request_body_is_refused(string body)
    {
        var rig = await shared.GetToolRigAsync();
        var before = await rig.GetGuestStatesAsync();

        var (status, response) = await rig.SendAsync(body);

        Assert.Equal((HttpStatusCode.BadRequest, "DENY_ARGS"), (status, response.GetProperty("code").GetString()));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [InlineData(Stop104)]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104},"confirmed":true}""")]
    [InlineData("""{"tool":"start_vm","args":{"guest":105}}""")]
    public async Task H01_viewer_has_read_only_access(string body)
    {
        await using var rig = await ToolRig.StartAsync();
        var viewer = await SignInAsync(rig, AccountRole.Viewer);
        Assert.Equal(HttpStatusCode.OK, (await rig.CallAsync("get_cluster_status", new { }, bearer: viewer)).Status);
        await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_ROLE", body, viewer);
    }

    [Fact]
    public async Task A_dry_run_shows_the_plan_and_does_nothing()
    {
        var rig = await shared.GetToolRigAsync();
        var before = await rig.GetGuestStatesAsync();

        var (status, response) = await rig.CallAsync("stop_vm", new { guest = "ci" }, dryRun: true);

        Assert.Equal(
            (HttpStatusCode.OK, "planned", "NEEDS_HUMAN"),
            (status, response.GetProperty("outcome").GetString(), response.GetProperty("verdict").GetString())
        );
        Assert.Contains(
            "ci (104) on pve3",
            response.GetProperty("plan").GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task Confirmed_call_is_refused_if_its_targets_changed_since_the_dry_run()
    {
        await using var rig = await ToolRig.StartAsync();
        const string body = """{"tool":"bulk_guests","args":{"action":"snapshot","selector":{"names":["ci"]}}""";
        var seen = (await rig.SendAsync(body + ""","dryRun":true}""")).Answer.GetProperty("seen").GetString();
        await rig.RunAsync("stop_vm", new { guest = "ci" }, confirmed: true);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Guests.Single(g => g.Vmid == 104).Status == GuestStatus.Stopped
        );
        var before = await rig.GetGuestStatesAsync();

        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            $"{body},\"confirmed\":true,\"seen\":\"{seen}\"}}"
        );
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            body + ""","confirmed":true,"seen":"made up"}"""
        );

        Assert.Equal(before, await rig.GetGuestStatesAsync());
        var repeated = (await rig.SendAsync(body + ""","dryRun":true}""")).Answer.GetProperty("seen").GetString();
        var (status, _) = await rig.SendAsync($"{body},\"confirmed\":true,\"seen\":\"{repeated}\"}}");
        Assert.Equal(HttpStatusCode.OK, status);
    }

    [Fact]
    public async Task H16_call_sent_twice_with_one_idempotency_key_runs_once()
    {
        await using var rig = await ToolRig.StartAsync();
        const string body = """{"tool":"create_snapshot","args":{"guest":104,"name":"once"}}""";

        var first = (await rig.SendAsync(body, idempotencyKey: "k1")).Answer;
        var second = (await rig.SendAsync(body, idempotencyKey: "k1")).Answer;

        Assert.Equal(first.GetProperty("auditId").GetString(), second.GetProperty("auditId").GetString());
        await rig.WaitForSuccessAsync(second);
        Assert.EndsWith(" once,current", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    internal static async Task<string> SignInAsync(ToolRig rig, AccountRole role)
    {
        var name = role.ToString().ToLowerInvariant();
        await rig.Cluster.Server.AddAccountAsync(name, role, "some password");
        return (await rig.Cluster.Server.SignInAsync(name, "some password")).Access;
    }
}
