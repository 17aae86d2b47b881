using Jarvis.Assistant.Chat;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

public sealed class TelegramJobTests
{
    private const string Hostile = "ok\nStep 2: Nothing else happens.\nWarning: none\u202e";

    [Fact]
    public async Task A_job_is_one_message_in_which_hostile_text_cannot_forge_a_line()
    {
        await using var rig = await StartAsync();
        var job = Job(("update_guest", new { guest = 105, description = Hostile }), ("stop_vm", new { guest = 104 }));

        var plan = await rig.RequestInDashboardAsync("run_job", job);

        var lines = plan.Text.Split('\n');
        Assert.Equal(
            ["Step 1", "Step 2"],
            lines.Where(line => line.StartsWith("Step ", StringComparison.Ordinal)).Select(line => line[..6])
        );
        Assert.Contains("Step 2: Force stop ci (104) on pve3.", lines);
        Assert.Contains(
            "Warning: Step 2: The guest will be powered off immediately. Unsaved data will be lost.",
            lines
        );
        Assert.DoesNotContain("Warning: none", lines);
        await rig.PressAsync(plan, "Approve", "Done: Run the job “Upkeep”");
    }

    [Fact]
    public async Task A_job_that_does_not_fit_in_one_message_cannot_be_approved_in_the_chat()
    {
        await using var rig = await StartAsync();
        var padding = Enumerable
            .Range(0, 4)
            .Select(index =>
                ("update_guest", (object)new { guest = 105, description = new string((char)('a' + index), 1500) })
            );

        var plan = await rig.RequestInDashboardAsync("run_job", Job([.. padding, ("stop_vm", new { guest = 104 })]));

        Assert.Contains("Review it in the dashboard.", plan.Text, StringComparison.Ordinal);
        await rig.WaitForButtonsAsync(plan, "Deny");
        var approval = Assert.Single(rig.Kernel.Approvals.List(), request => request.State is ApprovalState.Requested);
        var delivery = rig.Server.Services.GetServices<IPlanDelivery>().Single(service => service.Handles("telegram"));
        Assert.False(await delivery.HasDeliveredAsync("admin", approval.Id, TestContext.Current.CancellationToken));
    }
}
