using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class EventDataUpgradeTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Snapshot of dns (101) finished on pve1.", "Snapshot of dns (101)", "dns (101)")]
    [InlineData("Start of db (VM 102) started on pve2 by root@pam!a.", "Start of db (VM 102)", "db (102)")]
    [InlineData("Backup of dns (container 101) failed on pve1: error", "Backup of dns (container 101)", "dns (101)")]
    [InlineData("Backup failed on pve2: Backup of db (102) failed on nas", "Backup", null)]
    [InlineData("Start of 103 finished on pve2.", "Start of 103", null)]
    public async Task A_task_event_without_data_gets_its_names_from_its_summary_and_stays_as_stored(
        string summary,
        string taskName,
        string? guestName
    )
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.Log.AppendAsync(
            EventLogFixture.CreateEvent(summary) with
            {
                Type = "task.finished",
            },
            Cancellation
        );

        var row = Assert.Single(await fixture.Log.ReadAfterAsync(0, "task", 10, Cancellation));

        Assert.Equal(new(taskName, guestName, WasAlreadyRunning: false), TaskEventData.Read(row.Event));
        Assert.Equal(summary, row.Event.Summary);
    }
}
