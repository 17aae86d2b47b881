using System.ComponentModel;
using System.Text;
using System.Text.Json;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>A tool that only a signed-in user can request and approve, such as the deletion of a guest.</summary>
public sealed class UserOnlyTests : IDisposable
{
    private const string Delete = "delete_guest";
    private const string Web = """{"guest":101}""";
    private const string WebWithBackup = """{"guest":101,"backup":true}""";
    private static readonly Grant Grant = new(Delete, [new Target("lab", Kind.Guest, "101")]);

    private static readonly Caller[] Programs =
    [
        Rig.Model with
        {
            User = "anna",
            Role = Role.Admin,
        },
        Rig.Mcp with
        {
            Grants = [Grant],
        },
        Rig.Key with
        {
            Grants = [Grant],
        },
        Rig.Runbook with
        {
            Tool = Delete,
            Standing = [new StandingApproval("p", "restart", Delete, Kind.Guest, 1)],
        },
        new Caller.Schedule
        {
            Id = "s1",
            Owner = "anna",
            Role = Role.Admin,
            Approval = new()
            {
                Tool = Delete,
                Arguments = Web,
                Tier = Tier.Orange,
                Guests = [],
                ApprovedBy = "anna",
            },
        },
    ];

    private readonly SchedulingTools _schedules = new();
    private readonly Rig _rig;

    public UserOnlyTests() => _rig = new Rig(extraTools: [_schedules]);

    private static Turn Rest => new(Turn.RestChannel, "s1");

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_signed_in_user_needs_the_passphrase_even_with_a_confirmation()
    {
        var approval = await RequestAsync(Web, Rig.Otto with { Confirmed = true });

        Assert.Equal("NEEDS_FACTOR", Rig.Code(await _rig.Approve(approval)));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, keyword: Rig.Keyword));
        Assert.Equal(["remove 101 for operator on rest"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task H21_no_program_can_request_preview_or_approve_it()
    {
        var approval = await RequestAsync(Web);
        foreach (var caller in Programs)
        {
            await _rig.AssertRefused("DENY_ROLE", Delete, Web, caller, Rest);
            await _rig.AssertRefused("DENY_ROLE", Delete, "{}", caller, Rest);
            var preview = await _rig.Kernel.Invoker.PreviewAsync(
                Delete,
                Encoding.UTF8.GetBytes(Web),
                caller,
                Rest,
                Rig.Cancellation
            );
            Assert.Equal(("DENY_ROLE", null), (preview.Verdict.Name, preview.Plan));
            Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Approve(approval, caller, Rig.Keyword)));
            Assert.Equal("DENY_ROLE", Rig.Code(await EditAsync(approval, caller)));
        }

        Assert.Equal(approval.Id, Assert.Single(_rig.Kernel.Approvals.List()).Id);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Theory]
    [InlineData("chat")]
    [InlineData("voice")]
    [InlineData("runbook")]
    [InlineData("automation")]
    public async Task H21_a_user_cannot_request_it_on_another_channel(string channel)
    {
        await _rig.SetKeyword();

        await _rig.AssertRefused("DENY_ROLE", Delete, Web, Rig.Anna, new Turn(channel, "c1"));
    }

    [Fact]
    public async Task H21_it_cannot_be_scheduled()
    {
        await _rig.SetKeyword();

        await _rig.AssertRefused("DENY_ARGS", "create_schedule", SchedulingTools.Request(Delete, Web), Rig.Anna, Rest);

        Assert.Empty(_schedules.Created);
    }

    [Fact]
    public async Task H21_break_glass_can_neither_request_nor_approve_it_until_it_ends()
    {
        var approval = await RequestAsync(Web);
        var (_, glass) = await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the router is on fire", Rig.Cancellation);
        var anna = Rig.Anna with { BreakGlass = glass };

        await _rig.AssertRefused("DENY_ROLE", Delete, Web, anna, Rest);
        Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Approve(approval, anna, Rig.Keyword)));
        Assert.Empty(_rig.Cluster.Effects);

        _rig.Time.Advance(_rig.Options.BreakGlassLives);
        Assert.True((await _rig.RequestApproval(Delete, Web, anna, Rest)).KeywordRequired);
    }

    [Fact]
    public async Task H21_a_stored_request_of_a_program_is_refused_when_edited_and_when_run()
    {
        var approval = await RequestAsync(Web);
        var model = JsonSerializer.Serialize<Caller>(Rig.Model, SafetyJson.Default.Caller);
        _rig.Tamper($"UPDATE approvals SET caller = '{model}'");

        Assert.Equal("DENY_ROLE", Rig.Code(await EditAsync(approval, Rig.Anna)));
        Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Approve(approval, keyword: Rig.Keyword)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task An_edited_request_still_needs_the_passphrase()
    {
        var edited = Assert.IsType<ToolOutcome.Waiting>(await EditAsync(await RequestAsync(Web), Rig.Anna)).Approval;

        Assert.Equal("NEEDS_FACTOR", Rig.Code(await _rig.Approve(edited)));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(edited, keyword: Rig.Keyword));
        Assert.Equal(["remove 102 for operator on rest"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task H22_a_guest_that_looks_the_same_but_was_replaced_is_not_deleted()
    {
        var approval = await RequestAsync(Web);
        _rig.Cluster.Guests[101] = _rig.Cluster.Guests[101] with { Identity = "a later guest" };

        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(approval, keyword: Rig.Keyword)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task H23_a_failed_backup_fails_the_run_and_uses_up_the_approval()
    {
        var approval = await RequestAsync(WebWithBackup);
        _rig.Cluster.Release.SetException(new IOException("no space left on device"));

        Assert.IsType<ToolOutcome.Failed>(await _rig.Approve(approval, keyword: Rig.Keyword));

        _rig.Cluster.Release = new();
        _rig.Cluster.Release.SetResult();
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Redeem(approval, WebWithBackup, Rig.Otto, Rest)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task H24_a_run_that_the_server_did_not_finish_is_reconciled_and_never_repeated()
    {
        var approval = await RequestAsync(WebWithBackup);
        var running = await _rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Approve(Keyword: Rig.Keyword, AnswerAtOnce: true),
            Rig.Otto,
            Rig.Cancellation
        );
        await _rig.Cluster.Entered.Task;

        // A second kernel on the same folder sees what a restart after a kill would see.
        using var restarted = _rig.Open();
        _rig.Cluster.ReconcileResult = new(RunState.Failed, "The guest was not deleted.");

        Assert.Equal(1, await restarted.ReconcileAsync(Rig.Cancellation));
        Assert.IsType<ToolOutcome.Failed>(restarted.Invoker.Find(running.AuditId));
        Assert.Equal(ApprovalState.Consumed, restarted.Approvals.Find(approval.Id)!.State);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task H25_the_guest_that_runs_the_server_is_refused_even_if_it_is_detected_after_the_request()
    {
        var approval = await RequestAsync(Web);
        _rig.Kernel.Own = [new TargetRule { Kind = Kind.Guest, Id = "101" }];

        Assert.Equal("DENY_PROTECTED", Rig.Code(await _rig.Approve(approval, keyword: Rig.Keyword)));
        await _rig.AssertRefused("DENY_PROTECTED", Delete, Web, Rig.Anna, Rest);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public void The_declaration_needs_the_orange_tier()
    {
        var error = Assert.Throws<ToolCatalogueException>(() => ToolCatalogue.Of(new RedTools()));

        Assert.Equal("RedTools.Erase: UserOnly requires the tier Orange", Assert.Single(error.Problems));
    }

    private async Task<Approval> RequestAsync(string json, Caller? caller = null)
    {
        await _rig.SetKeyword();
        return await _rig.RequestApproval(Delete, json, caller ?? Rig.Otto, Rest);
    }

    private Task<ToolOutcome> EditAsync(Approval approval, Caller by) =>
        _rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Edit("""{"guest":102}"""u8.ToArray()),
            by,
            Rig.Cancellation
        );

    internal sealed class RedTools
    {
        private readonly string _result = "erased";

        [Tool(Tier.Red, Outside = false, UserOnly = true), ClusterWide, Description("Erases everything.")]
        public string Erase() => _result;
    }
}
