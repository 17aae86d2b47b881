using CsCheck;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>What a chat service can cause, whatever it sends.</summary>
public sealed class MessengerPropertyTests
{
    private static readonly bool Long = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1";

    private static readonly (string Tool, string Json, Caller Caller)[] Requests =
    [
        ("start_vm", """{"guest":101}""", Rig.Runbook with { Autonomy = 2 }),
        ("stop_vm", """{"guest":101}""", Rig.Anna),
        ("stop_vm", """{"guest":102}""", Rig.Model with { User = "anna" }),
        ("backup_guest", """{"guest":101,"mode":"stop"}""", Rig.Anna),
        ("execute_command", """{"node":"pve2","command":"uptime"}""", Rig.Anna),
        ("restart_service", """{"node":"pve2","service":"corosync"}""", Rig.Anna),
        ("delete_guest", """{"guest":103}""", Rig.Anna),
    ];

    private enum Form
    {
        Plain,
        WithoutPlan,
        OtherPlan,
        WithKeyword,
        WithPasskey,
    }

    [Fact]
    public async Task C29_C30_a_press_runs_a_call_exactly_when_every_condition_holds_and_only_once() =>
        await Gen.Select(Gen.Int[0, Requests.Length - 1], Gen.Int[0, 9], Gen.Bool, Gen.Int[0, 3], Gen.Int[0, 5])
            .Array[1, 15]
            .SampleAsync(
                async steps =>
                {
                    using var rig = new Rig();
                    await rig.SetKeyword();
                    List<Approval> approvals = [];
                    foreach (var (tool, json, caller) in Requests)
                    {
                        approvals.Add(await rig.RequestApproval(tool, json, caller, new Turn(Turn.RestChannel, "s1")));
                    }

                    HashSet<string> used = [];
                    foreach (var (index, formPick, mayApproveRed, rolePick, restartPick) in steps)
                    {
                        if (restartPick == 0)
                        {
                            rig.Reopen();
                        }

                        var approval = approvals[index];
                        var form = Enum.IsDefined((Form)formPick) ? (Form)formPick : Form.Plain;
                        var hasRole = rolePick > 0;
                        rig.Cluster.Roles["otto"] = hasRole ? Role.Operator : Role.Viewer;
                        var isTierAllowed =
                            approval.Tier is Tier.Yellow || (approval.Tier is Tier.Red && mayApproveRed);
                        var shouldRun = hasRole && isTierAllowed && form is Form.Plain && used.Add(approval.Id);

                        var outcome = await rig.Kernel.Approvals.DecideAsync(
                            approval.Id,
                            CreateDecision(approval, form),
                            Rig.Phone with
                            {
                                MayApproveRed = mayApproveRed,
                            },
                            Rig.Cancellation
                        );

                        Assert.Equal(shouldRun, outcome is ToolOutcome.Completed);
                        Assert.Equal(used.Count, rig.Cluster.Effects.Count);
                    }

                    var decisions = rig.Kernel.Audit.Read(limit: 500).Where(row => row.Kind == "messenger").ToList();
                    Assert.Equal(used.Count, decisions.Count(row => row.Verdict == "APPROVED"));
                    Assert.All(decisions, row => Assert.Equal("telegram", row.Channel));
                    Assert.True(rig.Kernel.Audit.Verify(Rig.Cancellation).Whole);
                },
                iter: Long ? 10_000 : 40
            );

    private static Decision.Approve CreateDecision(Approval approval, Form form) =>
        form switch
        {
            Form.WithoutPlan => new(),
            Form.OtherPlan => new("another plan"),
            Form.WithKeyword => new(approval.Seen, Rig.Keyword),
            Form.WithPasskey => new(approval.Seen) { Passkey = new("otto", approval.Id, approval.Seen) },
            _ => new(approval.Seen),
        };
}
