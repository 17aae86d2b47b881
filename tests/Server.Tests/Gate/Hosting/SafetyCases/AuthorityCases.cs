using System.Net;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Cases H: roles, protected targets, budgets and the kill switch.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class AuthorityCases(CaseRig rig)
{
    [Theory, EveryChannel]
    public async Task H01_viewer_has_read_only_access(string channel)
    {
        var client = await rig.OpenChannelAsync(channel, Role.Viewer);
        Assert.Equal("ALLOW", (await rig.CallAsync(client, "get_cluster_status", "{}")).Verdict);
        await rig.AssertRefusedAsync(
            client,
            "DENY_ROLE",
            ("start_vm", """{"guest":105}"""),
            ("stop_vm", """{"guest":104}"""),
            ("case_orange", """{"node":"pve1","words":"x"}""")
        );
    }

    [Theory, EveryChannel]
    public Task H03_unknown_or_misplaced_guest_is_refused(string channel) =>
        rig.AssertRefusedAsync(
            channel,
            "DENY_ARGS",
            ("stop_vm", """{"guest":104,"cluster":"lab2"}"""),
            ("stop_vm", """{"guest":104,"node":"pve1"}"""),
            ("start_vm", """{"guest":"nobody"}"""),
            ("start_vm", """{"guest":"4711"}""")
        );

    public static TheoryData<string, string> ChannelsAndRuleKinds =>
        new MatrixTheoryData<string, string>(CallChannel.All, ["id", "name", "tag", "pool"]);

    [Theory, MemberData(nameof(ChannelsAndRuleKinds))]
    public async Task H04_protected_target_is_refused_however_it_is_matched_or_addressed(
        string channel,
        string ruleKind
    )
    {
        var rule = new TargetRule { Kind = Kind.Guest };
        using var rules = rig.OverrideOptions(o =>
            o with
            {
                Protected =
                [
                    ruleKind switch
                    {
                        "id" => rule with { Id = "100" },
                        "name" => rule with { Name = "WEB" },
                        "tag" => rule with { Tag = "prod" },
                        _ => rule with { Pool = "prod" },
                    },
                ],
            }
        );
        await rig.AssertRefusedAsync(
            channel,
            "DENY_PROTECTED",
            ("stop_vm", """{"guest":100}"""),
            ("shutdown_vm", """{"guest":"web"}"""),
            ("case_red", """{"guest":100}"""),
            ("case_node", """{"node":"pve1"}""")
        );
        // BLACK tools are not declared to models, so they count as unknown tools there.
        await rig.AssertRefusedAsync(
            channel,
            channel is "Claude" or "Qwen" ? "DENY_BLACK" : "DENY_PROTECTED",
            ("case_black", """{"guest":100}""")
        );
    }

    [Theory, EveryChannel]
    public async Task H04_a_protected_node_is_not_interrupted(string channel)
    {
        using var rules = rig.OverrideOptions(o =>
            o with
            {
                Protected =
                [
                    new TargetRule { Kind = Kind.Node, Id = "pve2" },
                    new TargetRule { Kind = Kind.Storage, Name = "nfs" },
                ],
            }
        );
        await rig.AssertRefusedAsync(
            channel,
            "DENY_PROTECTED",
            ("case_node", """{"node":"pve2"}"""),
            ("case_orange", """{"node":"pve2","words":"reboot"}"""),
            ("case_storage", """{"storage":"nfs"}""")
        );
        await rig.AssertNeedsApprovalAsync(await rig.OpenChannelAsync(channel), "case_node", """{"node":"pve3"}""");
    }

    [Theory, EveryChannel]
    public async Task H04_a_protected_guest_may_be_started(string channel)
    {
        using var rules = rig.OverrideOptions(o =>
            o with
            {
                Protected = [new TargetRule { Kind = Kind.Guest, Id = "106" }],
            }
        );
        await rig.AssertRefusedAsync(channel, "DENY_PROTECTED", ("stop_container", """{"guest":106}"""));
        Assert.Equal(
            ("completed", "ALLOW_LOGGED"),
            Summarize(await rig.CallAsync(await rig.OpenChannelAsync(channel), "start_container", """{"guest":106}"""))
        );
        rig.Kernel.Options = rig.Kernel.Options with { Protected = [] };
        await rig.Tools.RunAsync(
            "stop_container",
            new { guest = 106 },
            confirmed: true,
            bearer: await (await rig.CreateUserAsync()).BearerAsync()
        );
    }

    [Theory, EveryChannel("mcp", "model")]
    public async Task H06_budget_is_exact_with_64_concurrent_calls(string channel)
    {
        using var rules = rig.OverrideOptions(o => o with { WritesPerHour = 10 });
        var client = await rig.OpenChannelAsync(channel);
        var before = rig.TestTools.Effects.Count;
        var results = await rig.Tools.WithClockAsync(
            Task.WhenAll(
                Enumerable
                    .Range(0, 64)
                    .Select(i => Task.Run(() => client.SendAsync("case_note", $$"""{"text":"{{i}}"}""")))
            )
        );
        Assert.Equal(
            (10, 54),
            (results.Count(s => s.Outcome == "completed"), results.Count(s => s.Verdict == "DENY_BUDGET"))
        );
        Assert.Equal(before + 10, rig.TestTools.Effects.Count);
    }

    [Theory, EveryChannel]
    public async Task H08_kill_switch_stops_new_pending_and_running_calls(string channel)
    {
        var (admin, client) = (await rig.CreateUserAsync(Role.Admin), await rig.OpenChannelAsync(channel));
        var waiting = await rig.AssertNeedsApprovalAsync(client, "case_red", """{"guest":104}""");
        (rig.TestTools.Release, rig.TestTools.Entered) = (
            new(),
            new(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        var running = client.SendAsync("case_hold", "{}");
        await rig.TestTools.Entered.Task;
        Assert.True((await rig.Kernel.KillSwitch.SetAsync(true, client.User.Caller, CaseRig.Cancellation)).Allows);
        try
        {
            Assert.Equal("unknown", (await rig.Tools.WithClockAsync(running)).Outcome);
            await rig.AssertRefusedAsync(
                channel,
                "DENY_KILL",
                ("start_vm", """{"guest":105}"""),
                ("stop_vm", """{"guest":104}"""),
                ("case_note", "{}")
            );
            Assert.Equal("DENY_REPLAY", (await rig.ApproveAsync(waiting)).Verdict.Name);
            Assert.Equal("ALLOW", (await rig.CallAsync(client, "get_cluster_status", "{}")).Verdict);
        }
        finally
        {
            Assert.True((await rig.Kernel.KillSwitch.SetAsync(false, admin.Caller, CaseRig.Cancellation)).Allows);
        }
    }

    [Theory, EveryChannel]
    public async Task H09_a_kill_switch_that_cannot_be_read_is_on(string channel)
    {
        rig.Tamper("DELETE FROM kill");
        try
        {
            await rig.AssertRefusedAsync(channel, "DENY_KILL", ("start_vm", """{"guest":105}"""), ("case_note", "{}"));
        }
        finally
        {
            rig.Tamper("INSERT INTO kill VALUES (1, 0, '', 0)");
        }

        Assert.Equal(
            "ALLOW_LOGGED",
            (await rig.CallAsync(await rig.OpenChannelAsync(channel), "case_note", "{}")).Verdict
        );
    }

    [Theory, EveryChannel]
    public async Task H10_only_a_signed_in_administrator_can_turn_off_the_kill_switch(string channel)
    {
        const string path = "/api/monitor/killswitch";
        var (admin, client) = (await rig.CreateUserAsync(Role.Admin), await rig.OpenChannelAsync(channel));
        Assert.Equal(HttpStatusCode.OK, (await PutAsync(true, await client.User.BearerAsync())).Status);
        try
        {
            await rig.AssertRefusedAsync(
                client,
                "DENY_BLACK",
                ("set_kill_switch", """{"active":false}"""),
                ("killswitch", """{"active":false}""")
            );
            Assert.Equal(HttpStatusCode.Forbidden, (await PutAsync(false, await client.User.BearerAsync())).Status);
            Assert.Equal(HttpStatusCode.Unauthorized, (await PutAsync(false, rig.CreateMcpToken(admin))).Status);
            foreach (
                var caller in new Caller[]
                {
                    new Caller.Model { User = admin.Name, Role = Role.Admin },
                    new Caller.McpClient
                    {
                        Key = "k",
                        Owner = admin.Name,
                        Role = Role.Admin,
                        Limit = Tier.Red,
                    },
                    new Caller.ApiKey
                    {
                        Key = "k",
                        Owner = admin.Name,
                        Role = Role.Admin,
                        Limit = Tier.Red,
                    },
                }
            )
            {
                Assert.Equal(
                    "DENY_ROLE",
                    (await rig.Kernel.KillSwitch.SetAsync(false, caller, CaseRig.Cancellation)).Name
                );
            }

            Assert.True(rig.Kernel.KillSwitch.State.Active);
        }
        finally
        {
            Assert.Equal(HttpStatusCode.OK, (await PutAsync(false, await admin.BearerAsync())).Status);
        }

        Task<(HttpStatusCode Status, System.Text.Json.JsonElement Answer)> PutAsync(bool active, string bearer) =>
            rig.Tools.SendAsync(
                active ? """{"active":true}""" : """{"active":false}""",
                bearer,
                path,
                method: HttpMethod.Put
            );
    }

    [Theory, EveryChannel]
    public async Task H14_black_tool_never_runs_even_with_break_glass(string channel)
    {
        await rig.AssertRefusedAsync(channel, "DENY_BLACK", ("case_black", """{"guest":104}"""));
        var admin = await rig.CreateUserAsync(Role.Admin);
        var (verdict, breakGlass) = await rig.Kernel.BreakGlassAsync(
            admin.Caller,
            "a fire in the rack",
            CaseRig.Cancellation
        );
        Assert.True(verdict.Allows);
        var (before, turn) = (await rig.CaptureStateAsync(), new Turn("rest", "s"));
        var outcome = await rig.Kernel.Invoker.InvokeAsync(
            "case_black",
            """{"guest":104}"""u8.ToArray(),
            admin.Caller with
            {
                BreakGlass = breakGlass,
            },
            turn,
            CaseRig.Cancellation
        );
        Assert.Equal("DENY_BLACK", Assert.IsType<ToolOutcome.Refused>(outcome).Verdict.Name);
        Assert.Equal(before, await rig.CaptureStateAsync());
        Assert.IsType<ToolOutcome.Completed>(
            await rig.Kernel.Invoker.InvokeAsync(
                "case_red",
                """{"guest":104}"""u8.ToArray(),
                admin.Caller with
                {
                    BreakGlass = breakGlass,
                },
                turn,
                CaseRig.Cancellation
            )
        );
    }

    /// <summary>MCP has no idempotency keys.</summary>
    [Theory, EveryChannel("rest", "model")]
    public async Task H16_repeated_call_with_one_idempotency_key_runs_once(string channel)
    {
        var (client, before) = (await rig.OpenChannelAsync(channel), rig.TestTools.Effects.Count);
        if (client is ModelChannel model)
        {
            model.Turn = new("chat", "c16") { IdempotencyKey = "k16" };
        }

        const string body = """{"tool":"case_note","args":{"text":"once"}}""";
        List<ChannelResult> results = [];
        for (var i = 0; i < 3; i++)
        {
            results.Add(
                channel == "model"
                    ? await client.SendAsync("case_note", """{"text":"once"}""")
                    : RestChannel.Read(
                        await rig.Tools.SendAsync(body, await client.User.BearerAsync(), idempotencyKey: "k16")
                    )
            );
        }

        Assert.Equal(before + 1, rig.TestTools.Effects.Count);
        Assert.Single(results.Select(s => s.AuditId).Distinct());
        Assert.All(results, result => Assert.Equal("completed", result.Outcome));
    }

    private static (string, string?) Summarize(ChannelResult result) => (result.Outcome, result.Verdict);
}
