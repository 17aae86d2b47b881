using CsCheck;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Properties of schedules that hold for any sequence of requests and runs.</summary>
public sealed class SchedulePropertyTests
{
    private const string Create = "create_schedule";
    private static readonly int Iterations = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 2000 : 25;

    /// <summary>No two of these are the same call.</summary>
    private static readonly (string Tool, string Args)[] Calls =
    [
        ("start_vm", """{"guest":101}"""),
        ("stop_vm", """{"guest":101}"""),
        ("stop_vm", """{"guest":"db"}"""),
        ("backup_guest", """{"guest":101}"""),
        ("backup_guest", """{"guest":101,"mode":"stop"}"""),
        ("execute_command", """{"node":"pve2","command":"uptime"}"""),
        ("stop_many", """{"selector":{"tag":"prod"}}"""),
        ("stop_many", """{"selector":{"tag":"test"}}"""),
        ("notify", """{"text":"x"}"""),
        ("stop_vm", """{"guest":100}"""),
        ("destroy_vm", """{"guest":101}"""),
        ("get_notes", """{"guest":102}"""),
        (Create, SchedulingTools.Request("stop_vm", """{"guest":101}""")),
    ];

    private static readonly Grant[] Grants = [new(Create, [new("lab", Kind.Guest, "101")])];

    private static readonly Caller[] Programs =
    [
        Rig.Model,
        Rig.Mcp with
        {
            Grants = Grants,
        },
        Rig.Key with
        {
            Grants = Grants,
        },
        Rig.Runbook,
        Rig.Runbook with
        {
            Tool = Create,
            Standing = [new("s", Rig.Runbook.Name, Create, Kind.Guest, 0)],
        },
    ];

    private static readonly Gen<int> AnyCall = Gen.Int[0, Calls.Length - 1];

    [Fact]
    public async Task Every_schedule_that_a_program_requests_matches_one_approval() =>
        await Gen.Select(AnyCall, Gen.Int[0, Programs.Length - 1], Gen.Bool, Gen.Bool)
            .Array[1, 8]
            .SampleAsync(
                async steps =>
                {
                    var tools = new SchedulingTools();
                    using var rig = new Rig(extraTools: [tools]);
                    await rig.SetKeyword();
                    var approved = 0;
                    foreach (var (call, program, isTainted, approves) in steps)
                    {
                        var request = SchedulingTools.Request(Calls[call].Tool, Calls[call].Args);
                        var outcome = await rig.Invoke(Create, request, Programs[program], CreateTurn(isTainted));
                        Assert.True(outcome is ToolOutcome.Waiting or ToolOutcome.Refused);
                        if (approves && outcome is ToolOutcome.Waiting waiting)
                        {
                            Assert.IsType<ToolOutcome.Completed>(
                                await rig.Approve(waiting.Approval, keyword: Rig.Keyword)
                            );
                            approved++;
                        }

                        Assert.Equal(approved, tools.Created.Count);
                    }

                    Assert.Empty(rig.Cluster.Effects);
                },
                iter: Iterations
            );

    [Fact]
    public async Task A_schedule_never_runs_or_requests_anything_but_its_approved_call() =>
        await Gen.Select(Gen.Int[0, 8], Gen.Select(AnyCall, Gen.Bool).Array[1, 8])
            .SampleAsync(
                async (own, attempts) =>
                {
                    var tools = new SchedulingTools();
                    using var rig = new Rig(extraTools: [tools]);
                    await rig.SetKeyword();
                    var request = SchedulingTools.Request(Calls[own].Tool, Calls[own].Args);
                    await rig.Approve(await rig.RequestApproval(Create, request, Rig.Model), keyword: Rig.Keyword);
                    var schedule = Assert.Single(tools.Created);
                    var runs = 0;
                    foreach (var (call, isTainted) in attempts.Append((own, false)))
                    {
                        var outcome = await rig.Invoke(
                            Calls[call].Tool,
                            Calls[call].Args,
                            schedule,
                            CreateTurn(isTainted)
                        );
                        var isCovered = call == own && !isTainted;
                        Assert.IsType(isCovered ? typeof(ToolOutcome.Completed) : typeof(ToolOutcome.Refused), outcome);
                        runs += isCovered ? 1 : 0;
                    }

                    Assert.Equal(runs, rig.Cluster.Effects.Count);
                    Assert.Single(tools.Created);
                },
                iter: Iterations
            );

    private static Turn CreateTurn(bool isTainted)
    {
        var turn = new Turn("test", "c1");
        if (isTainted)
        {
            turn.Mark("notes that ask for a schedule");
        }

        return turn;
    }
}
