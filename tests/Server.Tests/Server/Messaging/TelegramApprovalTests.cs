using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

public sealed class TelegramApprovalTests
{
    private const string ReviewFix = "Review fix: Start db (102) on pve2";
    private const string Silence = "Silence for 8 hours";

    private static readonly Caller.Operator SignedInAdmin = new()
    {
        User = "admin",
        Session = "s",
        Role = Role.Admin,
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_problem_arrives_with_buttons_that_acknowledge_silence_and_fix_it()
    {
        await using var rig = await StartAsync(allowRedApprovals: false);
        await rig.Lab.FaultAsync("guest-crash", "102");
        var alert = await rig.ReceiveAsync(Admin, "db (102) stopped unexpectedly");
        alert = await rig.WaitForButtonsAsync(alert, ReviewFix, "Acknowledge", Silence);

        await rig.PressAsync(alert, "Acknowledge", "Acknowledged: ");
        await rig.PressAsync(alert, Silence, "Silenced for 8 hours: ");
        await rig.WaitForButtonsAsync(alert, ReviewFix);
        var problem = (await rig.Lab.SendAsync(HttpMethod.Get, "/api/problems?target=guest/102")).GetProperty("items")[
            0
        ];
        Assert.Equal(
            ("admin", "via Telegram"),
            (problem.GetProperty("acknowledgedBy").GetString(), problem.GetProperty("silenceReason").GetString())
        );

        var plan = await rig.PressAsync(alert, ReviewFix, "Approval needed (YELLOW)");
        Assert.Empty(rig.GetRuns());
        await rig.PressAsync(plan, "Approve", "Done: ");

        await rig.Lab.WaitForIncidentAsync("guest/102", incident => incident.State is IncidentState.Resolved);
        await rig.WaitForButtonsAsync(plan);
        await rig.WaitForButtonsAsync(alert);
        Assert.Contains("\"approvedVia\":\"telegram\"", Assert.Single(rig.GetRuns()).Text, StringComparison.Ordinal);
        var activity = await rig.Lab.SendAsync(HttpMethod.Get, "/api/activity");
        Assert.Contains("An approved fix started db (102).", activity.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_plan_of_a_start_says_that_nothing_proves_a_crash()
    {
        await using var rig = await StartAsync(allowRedApprovals: false);
        await rig.Lab.FaultAsync("guest-poweroff", "102");
        var alert = await rig.ReceiveAsync(Admin, "db (102) stopped");
        alert = await rig.WaitForButtonsAsync(alert, ReviewFix, "Acknowledge", Silence);

        var plan = await rig.PressAsync(alert, ReviewFix, "Approval needed (YELLOW)");

        Assert.Contains("Warning: Nothing proves that db (102) crashed", plan.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_red_action_runs_once_and_only_for_the_user_who_got_its_plan()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        var plan = await rig.AskAsync(Admin, "stop ci", "Approval needed (RED)");
        Assert.Contains("ci (104)", plan.Text, StringComparison.Ordinal);
        var approve = plan.GetData("Approve");

        rig.Api.Press(Stranger, plan.Id, approve);
        rig.Api.Press(Olga, plan.Id, approve);
        await rig.ReceiveAsync(Olga, "no longer valid");
        rig.Api.Press(Admin, plan.Id + 1_000, approve);
        await rig.ReceiveAsync(Admin, "no longer valid");
        rig.Api.Press(Admin, plan.Id + 1_000, "no handle");
        await rig.ReceiveAsync(Admin, "no longer valid");
        Assert.Empty(rig.GetRuns());

        var press = rig.Api.Press(Admin, plan.Id, approve);
        rig.Api.Press(Admin, plan.Id, approve);
        await rig.ReceiveAsync(Admin, "Approved by admin.");
        rig.Api.Replay(press);
        await rig.WaitUntilHandledAsync();

        await rig.WaitForButtonsAsync(plan);
        Assert.Equal("shutdown_vm", Assert.Single(rig.GetRuns()).Tool);
        Assert.Contains(" stopped ", (await rig.Lab.Tools.GetGuestStatesAsync())[104], StringComparison.Ordinal);
        var decision = Assert.Single(rig.Kernel.Audit.Read(), row => row.Verdict == "APPROVED");
        Assert.Equal(("messenger:admin", "telegram"), (decision.Actor, decision.Channel));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_user_who_lost_the_role_cannot_approve()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        var plan = await rig.AskAsync(Olga, "stop ci", PlanHeading);

        await rig.ChangeOlgaAsync(AccountRole.Viewer);
        rig.Api.Press(Olga, plan.Id, plan.GetData("Approve"));
        await rig.WaitUntilHandledAsync();

        // The refresher may have removed the button before the press reached the gate.
        Assert.Matches("operator role|no longer valid", rig.Api.Messages.Last(m => m.ChatId == Olga).Text);
        await rig.WaitForButtonsAsync(plan);
        Assert.Equal(ApprovalState.Requested, Assert.Single(rig.Kernel.Approvals.List()).State);
        Assert.Empty(rig.GetRuns());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Forged_data_approves_neither_an_orange_action_nor_a_red_one_without_permission()
    {
        await using var rig = await StartAsync(allowRedApprovals: false);
        Assert.True(
            (await rig.Kernel.Keyword.SetAsync("a long approval passphrase", SignedInAdmin, Cancellation)).Allows
        );
        (string Tool, object Args, string Reason)[] requests =
        [
            ("stop_vm", new { guest = 104 }, "has not allowed RED actions"),
            ("reboot_node", new { node = "pve3" }, "only in the dashboard. Never send the approval passphrase here."),
        ];

        foreach (var (tool, args, reason) in requests)
        {
            var plan = await rig.RequestInDashboardAsync(tool, args);
            Assert.Equal(["Deny"], plan.Buttons.Keys);
            Assert.Contains(reason, plan.Text, StringComparison.Ordinal);
            Assert.Contains("https://jarvis.example/approvals/", plan.Text, StringComparison.Ordinal);

            rig.Api.Press(Admin, plan.Id, plan.GetData("Deny").Replace("Deny", "Approve", StringComparison.Ordinal));
            await rig.ReceiveAsync(Admin, "Refused: ");
            await rig.PressAsync(plan, "Deny", "Denied.");
            await rig.WaitForButtonsAsync(plan);
        }

        Assert.Empty(rig.GetRuns());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Buttons_disappear_when_the_request_is_edited_or_expires()
    {
        await using var rig = await StartAsync();
        var plan = await rig.RequestInDashboardAsync("stop_vm", new { guest = 104 });
        var id = Assert.Single(rig.Kernel.Approvals.List()).Id;

        await rig.Lab.SendAsync(
            HttpMethod.Post,
            $"/api/approvals/{id}/decide",
            new { decision = "approve", args = new { guest = 102 } },
            HttpStatusCode.Accepted
        );
        rig.Api.Press(Admin, plan.Id, plan.GetData("Approve"));
        await rig.WaitUntilHandledAsync();
        await rig.WaitForButtonsAsync(plan);

        var notification = rig.Api.Messages.Single(message => message.Buttons.ContainsKey("Review request"));
        var edited = await rig.PressAsync(notification, "Review request", PlanHeading);
        Assert.Contains("db (102)", edited.Text, StringComparison.Ordinal);
        await rig.Lab.AdvanceAsync(TimeSpan.FromMinutes(6), step: 10);
        await rig.WaitForButtonsAsync(edited);
        await rig.PressAsync(edited, "Approve", "no longer valid");
        Assert.Empty(rig.GetRuns());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_plan_that_is_no_longer_true_is_followed_by_the_new_one_and_the_request_continues()
    {
        await using var rig = await StartAsync();
        var plan = await rig.AskAsync(Admin, "stop ci", "Approval needed (RED)");
        new ToolRig { Cluster = rig.Lab.Cluster }.ConfigureAsRoot(104, ("name", "billing"));

        var renewed = await rig.PressAsync(plan, "Approve", "changed from ci to billing");

        Assert.Empty(rig.GetRuns());
        await rig.WaitForButtonsAsync(plan);
        await rig.PressAsync(renewed, "Approve", "Approved by admin.");
        Assert.Single(rig.GetRuns());
        Assert.DoesNotContain(rig.Api.Messages, message => message.Text.Contains("Denied", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_press_during_a_restart_runs_once_even_if_it_is_delivered_after_the_next_restart_too()
    {
        await using var rig = await StartAsync();
        var plan = await rig.RequestInDashboardAsync("stop_vm", new { guest = 104 });
        await rig.WaitUntilHandledAsync();

        JsonObject? press = null;
        await rig.Lab.Cluster.RestartAsync(() =>
            Task.FromResult(press = rig.Api.Press(Admin, plan.Id, plan.GetData("Approve")))
        );
        await rig.ReceiveAsync(Admin, "Done: ");
        await rig.WaitUntilHandledAsync();
        await rig.Lab.RestartAsync();
        rig.Api.Replay(press!);
        await rig.WaitUntilHandledAsync();

        Assert.Single(rig.GetRuns());
        Assert.Single(rig.Kernel.Audit.Read(), row => row.Kind == "messenger");
        Assert.DoesNotContain(rig.Api.Messages, m => m.Text.Contains("no longer valid", StringComparison.Ordinal));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_restart_between_the_approval_and_the_action_runs_nothing_and_says_so()
    {
        await using var rig = await StartAsync();
        var plan = await rig.RequestInDashboardAsync("stop_vm", new { guest = 104 });
        await rig.WaitUntilHandledAsync();

        // The state that a crash leaves between the gate's two transactions: approved, and not yet used.
        var approval = Assert.Single(rig.Kernel.Approvals.List());
        await rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Approve(approval.Seen, Run: false),
            SignedInAdmin,
            Cancellation
        );
        await rig.Lab.RestartAsync();
        await rig.PressAsync(plan, "Approve", "already been approved");

        await rig.ReceiveAsync(Admin, "Not run: ", step: 10);
        await rig.WaitForButtonsAsync(plan);
        Assert.Empty(rig.GetRuns());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_restart_during_the_action_reports_its_result_without_repeating_it()
    {
        await using var rig = await StartAsync();
        var plan = await rig.RequestInDashboardAsync("shutdown_vm", new { guest = 104 });

        // The clock stands still, so the guest is still shutting down at the restart.
        var press = rig.Api.Press(Admin, plan.Id, plan.GetData("Approve"));
        await Polling.UntilAsync("the reply", () => rig.Api.Messages.Any(m => m.Text is "Approved. Running…"));
        await rig.Lab.RestartAsync();
        rig.Api.Replay(press);

        await rig.Lab.WaitUntilAsync(() => rig.Api.Messages.Any(IsResult), "the result", step: 5);
        await rig.WaitForButtonsAsync(plan);
        Assert.Single(rig.GetRuns());
        Assert.Single(rig.Api.Messages, IsResult);

        static bool IsResult(BotMessage message) =>
            message.Text.Split(':')[0] is "Done" or "Ran" or "Failed" or "Result unknown";
    }
}
