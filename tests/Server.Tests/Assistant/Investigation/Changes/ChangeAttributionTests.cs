using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class ChangeAttributionTests
{
    private static readonly DateTimeOffset LastSeen = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Changed = LastSeen.AddMinutes(3);
    private static readonly DateTimeOffset Detected = LastSeen.AddMinutes(15);

    [Theory]
    [InlineData("update VM 100: -cores 4 -sockets 1", "cores")]
    [InlineData("update VM 100: -delete net1,net2", "net2")]
    [InlineData("update CT 100: resize --disk rootfs --size +2G", "rootfs")]
    [InlineData("move disk VM 100: move --disk scsi0 --storage nfs", "scsi0")]
    public void The_cluster_log_gives_the_time_and_the_user(string message, string key) =>
        Assert.Equal(new ChangeAttribution(Changed, null, "ana@pve"), Attribute(key, [Row(message, Changed)], []));

    [Theory]
    [InlineData("update VM 1000: -cores 4", 3)]
    [InlineData("update VM 100: -memory 4096", 3)]
    [InlineData("update VM 100: -cores 4", -3)]
    public void Rows_about_another_guest_setting_or_time_are_ignored(string message, int minutes) =>
        Assert.Equal(
            new ChangeAttribution(Detected, LastSeen, null),
            Attribute("cores", [Row(message, LastSeen.AddMinutes(minutes))], [])
        );

    [Theory]
    [InlineData("vzrollback", "ben@pve")]
    [InlineData("vzstart", null)]
    [InlineData("resize", null)]
    public void Only_a_task_that_can_change_the_setting_gives_the_user(string type, string? user) =>
        Assert.Equal(user, Attribute("cores", [], [CreateTask(type)]).User);

    [Fact]
    public void A_migration_is_listed_once_with_its_user_and_target_node()
    {
        var moved = new NewEvent
        {
            Type = TaskEntries.MigratedEvent,
            Severity = Severity.Info,
            Source = Source.Monitor,
            Summary = "web moved from pve1 to pve2.",
            Target = "guest/100",
        };

        var entries = TaskEntries.Create(
            [CreateTask("qmigrate"), CreateTask("qmigrate")],
            [new(1, Changed.AddSeconds(20), moved)]
        );

        var entry = Assert.Single(entries);
        Assert.Equal(ChangeEntryKind.Migration, entry.Kind);
        Assert.Equal("web moved from pve1 to pve2", entry.Summary);
        Assert.Equal("ben@pve", entry.User);
    }

    private static ChangeAttribution Attribute(string key, ClusterLogRow[] log, TaskView[] tasks) =>
        ChangeAttribution.Create(ConfigSubject.ForGuest(100), [key], LastSeen, Detected, log, tasks);

    private static ClusterLogRow Row(string message, DateTimeOffset at) =>
        new()
        {
            Msg = message,
            Time = at.ToUnixTimeSeconds(),
            User = "ana@pve",
        };

    private static TaskView CreateTask(string type) =>
        new("UPID:1", "pve1", type, "100", "ben@pve", Changed, Changed.AddSeconds(10), TaskState.Ok, "OK");
}
