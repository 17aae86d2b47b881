using System.Text.Json;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class AlertFactsTests
{
    private static readonly DateTimeOffset At = new(2026, 6, 1, 2, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Facts_keep_their_stored_names()
    {
        var stored = JsonElement.Parse(
            """{"startedAt":"2026-06-01T02:00:00+00:00","upid":"UPID:1","error":"no space","storage":"nas"}"""
        );

        Assert.Equal(new(At, "UPID:1", "no space", "nas"), AlertFacts.Read<FailedBackupFacts>(stored));
        Assert.Equal(
            stored.GetRawText(),
            AlertFacts.Write(new FailedBackupFacts(At, "UPID:1", "no space", "nas")).GetRawText()
        );
    }
}
