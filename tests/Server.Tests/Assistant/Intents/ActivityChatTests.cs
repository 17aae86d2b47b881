using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class ActivityChatTests
{
    [Fact]
    public async Task What_happened_has_one_line_for_each_action_with_its_user()
    {
        await using var rig = await LlmRig.StartAsync();
        await rig.Tools.RunAsync("start_vm", new { guest = 105 }, confirmed: true);
        await rig.Tools.AdvanceOneMinuteAsync();
        await rig.Tools.RunAsync("restart_container", new { guest = 103 }, confirmed: true);
        await rig.Tools.AdvanceOneMinuteAsync();

        var text = (await rig.AskAsync("what happened in the last hour?")).GetProperty("text").GetString()!;

        var lines = text.Split('\n');
        Assert.Equal("Events in that period, newest first:", lines[0]);
        Assert.Equal(
            ["admin rebooted cache (103).", "admin started spare (105)."],
            lines.Where(line => line.Contains("(10", StringComparison.Ordinal)).Select(line => line.Split(" ago: ")[1])
        );
        Assert.DoesNotContain("@", text, StringComparison.Ordinal);
    }
}
