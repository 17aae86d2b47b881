using System.ComponentModel;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>The check that a long run repeats before it changes each of its targets.</summary>
public sealed class RunRecheckTests : IDisposable
{
    private const string Allowed = "allowed";
    private const string LostAccess = "otto, who requested the action, may no longer make this change.";
    private static readonly Target Db = new("lab", Kind.Guest, "102");
    private static readonly Target Router = new("lab", Kind.Guest, "103");
    private static readonly Target Node = new("lab", Kind.Node, "pve2");

    private readonly UpdateTools _tools = new();
    private readonly Rig _rig;

    public RunRecheckTests() => _rig = new(extraTools: [_tools]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task H04_a_guest_that_becomes_protected_is_refused_and_the_others_are_not()
    {
        var run = await StartAsync();
        Assert.Equal(Allowed, await RecheckAsync(run, Router, Db));

        Protect(102);

        Assert.Equal("db (102) is protected: it has the tag jarvis-protected.", await RecheckAsync(run, Router, Db));
        Assert.Equal(Allowed, await RecheckAsync(run, Router));
    }

    [Fact]
    public async Task H04_a_node_is_refused_for_a_guest_that_becomes_protected()
    {
        var run = await StartAsync();
        Assert.Equal(Allowed, await RecheckAsync(run, Node));

        Protect(102);

        Assert.StartsWith("db (102) is protected", await RecheckAsync(run, Node), StringComparison.Ordinal);
    }

    [Fact]
    public async Task H04_a_new_rule_applies_to_a_guest_that_the_host_no_longer_lists()
    {
        var run = await StartAsync();

        _rig.Cluster.Guests.TryRemove(103, out _);
        _rig.Kernel.Own =
        [
            new()
            {
                Kind = Kind.Guest,
                Pool = "core",
                Why = "it runs Jarvis",
            },
        ];

        Assert.Equal("router (103) is protected: it runs Jarvis.", await RecheckAsync(run, Router));
    }

    [Fact]
    public void A_plan_can_ask_why_a_target_is_protected()
    {
        _rig.Kernel.Own =
        [
            new()
            {
                Kind = Kind.Guest,
                Id = "101",
                Why = "it runs Jarvis",
            },
        ];

        Assert.Equal("it has the tag jarvis-protected", _rig.Kernel.FindProtection(_rig.Cluster.Guests[100]));
        Assert.Equal("it runs Jarvis", _rig.Kernel.FindProtection(_rig.Cluster.Guests[101]));
        Assert.Null(_rig.Kernel.FindProtection(_rig.Cluster.Guests[102]));
    }

    [Fact]
    public async Task H08_the_kill_switch_refuses_every_target()
    {
        var run = await StartAsync();
        Assert.False(run.IsKillSwitchOn);

        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Anna, Rig.Cancellation);

        Assert.True(run.IsKillSwitchOn);
        Assert.Equal("The kill switch is on.", await RecheckAsync(run, Db));
    }

    [Fact]
    public async Task C16_a_requester_who_loses_the_role_is_refused()
    {
        var run = await StartAsync();

        _rig.Cluster.Roles["otto"] = Role.Viewer;

        Assert.Equal(LostAccess, await RecheckAsync(run, Db));
    }

    [Fact]
    public async Task C16_a_requester_whose_scope_narrows_is_refused()
    {
        var run = await StartAsync();

        _rig.Cluster.Scopes["otto"] = new() { Pools = ["core"] };

        Assert.Equal(LostAccess, await RecheckAsync(run, Db));
    }

    [Fact]
    public async Task C16_a_later_account_with_the_name_of_the_requester_is_refused()
    {
        var accountId = _rig.Cluster.AccountIds["otto"] = Guid.NewGuid();
        var run = await StartAsync(Rig.Otto with { AccountId = accountId });
        Assert.Equal(Allowed, await RecheckAsync(run, Db));

        _rig.Cluster.AccountIds["otto"] = Guid.NewGuid();

        Assert.Equal(LostAccess, await RecheckAsync(run, Db));
    }

    [Fact]
    public async Task A_run_can_redact_the_text_that_it_stores() =>
        Assert.DoesNotContain(
            "hunter2",
            (await StartAsync()).Redact("password=hunter2hunter2"),
            StringComparison.Ordinal
        );

    private static async Task<string> RecheckAsync(ToolRun run, params Target[] targets)
    {
        try
        {
            await run.RequireAllowedAsync(targets, Rig.Cancellation);
            return Allowed;
        }
        catch (WrongStateException e)
        {
            return e.Message;
        }
    }

    private void Protect(int vmid) =>
        _rig.Cluster.Guests[vmid] = _rig.Cluster.Guests[vmid] with { Tags = [TargetRule.ProtectedTag] };

    private async Task<ToolRun> StartAsync(Caller? caller = null)
    {
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("update_node", """{"node":"pve2"}""", caller ?? Rig.Otto)
        );
        return _tools.Run!;
    }

    private sealed class UpdateTools
    {
        public ToolRun? Run { get; private set; }

        [Tool(Tier.Yellow, Outside = false), Description("Updates a node and its guests.")]
        public string UpdateNode([Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node, ToolRun run)
        {
            Run = run;
            return $"updating {node}";
        }
    }
}
