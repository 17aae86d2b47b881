using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class TerminalRecordingCleanupTests
{
    [Fact]
    public void A_recording_over_the_total_limit_is_deleted_only_after_its_terminal_closes()
    {
        using var folder = new TestFolder();
        var options = new TerminalOptions { RecordingsMegabytes = 1 };
        var time = new FakeTimeProvider();
        using var large = Start("aaaaaaaa");
        var file = Path.Combine(folder.Path, "terminals", large.Name);
        large.WriteOutput(Enumerable.Repeat((byte)'x', 2 << 20).ToArray());

        Start("bbbbbbbb").Dispose();
        Assert.True(File.Exists(file));

        large.Dispose();
        Start("cccccccc").Dispose();
        Assert.False(File.Exists(file));

        TerminalRecording Start(string id) =>
            TerminalRecording.Start(new DataFolder(folder.Path), options, time, id, "pve1", 80, 24);
    }
}
