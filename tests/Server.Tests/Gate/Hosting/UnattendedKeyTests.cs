using System.Net;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>A script with a YELLOW key runs without approvals until it reads untrusted text.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class UnattendedKeyTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Script_acts_and_checks_status_until_it_reads_a_task_log()
    {
        await using var rig = await ToolRig.StartAsync();
        var request = new
        {
            name = "robot",
            role = "operator",
            ceiling = "yellow",
        };
        var key = await ApiKeyTests.AddAsync(rig.Cluster.Server, rig.Cluster.Signed.Access, request);

        var snapshot = await rig.ReadAsync("create_snapshot", new { guest = 104, name = "one" }, key);
        Assert.Empty(snapshot.GetProperty("lastLogLines").EnumerateArray());
        var status = await rig.ReadAsync("get_guest_status", new { guest = 104 }, key);
        Assert.Equal("running", status.GetProperty("status").GetString());
        var brief = await rig.ReadAsync("get_guest_status", new { guest = 103, status_only = true }, key);
        Assert.Empty(brief.GetProperty("addresses").EnumerateArray());
        await rig.RunAsync("start_vm", new { guest = 105 }, bearer: key);
        await rig.RunAsync("create_snapshot", new { guest = 104, name = "two" }, bearer: key);

        await rig.ReadAsync("get_task_log", new { upid = snapshot.GetProperty("upid").GetString() }, key);
        var (code, waiting) = await rig.CallAsync("create_snapshot", new { guest = 104, name = "three" }, bearer: key);
        Assert.Equal((HttpStatusCode.Accepted, "NEEDS_HUMAN"), (code, waiting.GetProperty("verdict").GetString()));
    }

    [Theory]
    [InlineData("OK", true)]
    [InlineData("WARNINGS: 2", true)]
    [InlineData("WARNINGS: stop guest 100", false)]
    [InlineData("OK\n", false)]
    public void Task_report_is_trusted_only_with_a_standard_exit_status(string exitStatus, bool expected) =>
        Assert.Equal(expected, new TaskReport(null, "ok", exitStatus, 1, ["text"]).WithoutUntrustedText() is not null);

    [Theory]
    [InlineData("eth0", "/", "ext4", true)]
    [InlineData("Ethernet 2", "C:\\", "NTFS", true)]
    [InlineData("stop-vm-100", "/", "ext4", false)]
    [InlineData("eth0\n", "/", "ext4", false)]
    [InlineData("eth0", "/mnt/stop-vm-100", "ext4", false)]
    [InlineData("eth0", "/", "fuse.stop-vm-100", false)]
    public void Only_standard_names_from_a_guest_are_trusted(
        string nic,
        string mountPoint,
        string type,
        bool expected
    ) =>
        Assert.Equal(
            expected,
            StandardGuestNames.IsInterface(nic) && StandardGuestNames.IsFileSystem(mountPoint, type)
        );

    [Fact]
    public async Task Exceeding_the_request_limit_sends_a_notification()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await using var services = new ServiceCollection().BuildServiceProvider();
        var publisher = new SafetyEventPublisher(
            fixture.Log,
            new(services, new()),
            new(),
            NullLogger<SafetyEventPublisher>.Instance
        );
        publisher.Publish(new Notice(NoticeKind.RequestLimitReached, null, "Too many requests."));
        await fixture.AppendAsync(1);

        var row = Assert.Single((await fixture.Log.ReadAsync(new() { Type = "safety" }, Cancellation)).Items);
        Assert.Equal(("safety.request-limit", Severity.Warning), (row.Event.Type, row.Event.Severity));
        Assert.Equal("Too many requests.", NotificationFactory.FromEvent(row)?.Title);
    }
}
