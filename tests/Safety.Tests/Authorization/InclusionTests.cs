namespace Jarvis.Safety.Tests.Authorization;

/// <summary>Protected targets that an administrator includes in a shutdown.</summary>
public sealed class InclusionTests : IDisposable
{
    private const string Shutdown = "shutdown_cluster";
    private readonly PowerPlanTools _tools = new();
    private readonly Rig _rig;

    public InclusionTests() => _rig = new(extraTools: [_tools, new SchedulingTools()]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task H04_an_administrator_includes_a_protected_guest_for_the_whole_run()
    {
        var approval = await RequestAsync();

        var outcome = await _rig.Approve(approval, Rig.Anna, Rig.Keyword);

        Assert.Equal("not refused", Assert.IsType<ToolOutcome.Completed>(outcome).Output.Text);
        Assert.Equal(["shutdown with 1"], _tools.Runs);
    }

    [Theory]
    [InlineData(Shutdown, "{}")]
    [InlineData(Shutdown, """{"include_protected":["guest/101","100","*","guest/100/"]}""")]
    [InlineData(Shutdown, """{"include_protected":["node/pve1"]}""")]
    [InlineData("reboot_cluster", PowerPlanTools.Included)]
    [InlineData("purge_guest", """{"guest":100,"include_protected":["guest/100"]}""")]
    public async Task H04_nothing_else_lifts_the_protection(string tool, string arguments)
    {
        await _rig.SetKeyword();

        await _rig.AssertRefused("DENY_PROTECTED", tool, arguments, Rig.Anna, PowerPlanTools.CreateRestTurn());
    }

    [Fact]
    public async Task H04_a_schedule_cannot_include_a_protected_target()
    {
        const string Arguments = """{"tool":"shutdown_cluster","args":{"include_protected":["guest/100"]}}""";
        await _rig.SetKeyword();

        var outcome = await _rig.Invoke("create_schedule", Arguments, Rig.Anna, PowerPlanTools.CreateRestTurn());

        Assert.Equal("DENY_PROTECTED", Rig.Code(Assert.IsType<ToolOutcome.Refused>(outcome)));
        Assert.Equal(Tier.Orange, Assert.Single(_rig.Kernel.Audit.Of(outcome.AuditId)).Tier);
        Assert.Empty(_tools.Runs);
    }

    [Fact]
    public async Task H04_a_protected_node_and_its_protected_guest_are_included_separately()
    {
        await _rig.SetKeyword();
        _rig.Kernel.Own = [new() { Kind = Kind.Node, Id = "pve1" }];
        var turn = PowerPlanTools.CreateRestTurn();

        await _rig.AssertRefused("DENY_PROTECTED", Shutdown, PowerPlanTools.Included, Rig.Anna, turn);
        await _rig.RequestApproval(Shutdown, """{"include_protected":["guest/100","node/pve1"]}""", Rig.Anna, turn);
    }

    [Fact]
    public async Task H04_only_a_signed_in_administrator_can_include_a_target()
    {
        await _rig.SetKeyword();
        Caller[] others =
        [
            Rig.Otto,
            Rig.Model with
            {
                User = "anna",
                Role = Role.Admin,
            },
            Rig.Key with
            {
                Owner = "anna",
                Role = Role.Admin,
            },
            Rig.Mcp with
            {
                Owner = "anna",
                Role = Role.Admin,
            },
        ];

        foreach (var caller in others)
        {
            await _rig.AssertRefused(
                "DENY_ROLE",
                Shutdown,
                PowerPlanTools.Included,
                caller,
                PowerPlanTools.CreateRestTurn()
            );
        }

        await _rig.AssertRefused("DENY_ROLE", Shutdown, PowerPlanTools.Included, Rig.Anna, new("runbook", "r1"));
    }

    [Fact]
    public async Task H04_an_operator_cannot_approve_an_inclusion()
    {
        var approval = await RequestAsync();

        var outcome = await _rig.Approve(approval, Rig.Otto, Rig.Keyword);

        Assert.Equal("DENY_ROLE", Rig.Code(outcome));
        Assert.Empty(_tools.Runs);
    }

    [Fact]
    public async Task H04_an_inclusion_ends_with_the_role_of_its_requester()
    {
        var approval = await RequestAsync();
        _rig.Cluster.Roles["anna"] = Role.Operator;
        _rig.Cluster.Roles["otto"] = Role.Admin;

        var outcome = await _rig.Approve(approval, Rig.Otto with { Role = Role.Admin }, Rig.Keyword);

        Assert.Equal("DENY_ROLE", Rig.Code(outcome));
        Assert.Empty(_tools.Runs);
    }

    private async Task<Approval> RequestAsync()
    {
        await _rig.SetKeyword();
        return await _rig.RequestApproval(Shutdown, PowerPlanTools.Included, Rig.Anna, PowerPlanTools.CreateRestTurn());
    }
}
