namespace Jarvis.Server.Tests.Assistant.Chat;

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

        Assert.Collection(
            text.Split('\n').Where(line => line.Contains("(10", StringComparison.Ordinal)),
            line => Assert.Contains("admin rebooted cache (103)", line, StringComparison.Ordinal),
            line => Assert.Contains("admin started spare (105)", line, StringComparison.Ordinal)
        );
        Assert.DoesNotContain("@", text, StringComparison.Ordinal);
    }
}
