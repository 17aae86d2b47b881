using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Jarvis.Server.Tests.Gate.Hosting;

namespace Jarvis.Server.Tests.Operations.ProxmoxSettings;

public sealed class SettingWriterTests
{
    private const string Job = "backup-3f6c1a70-41d2";

    [Fact]
    public async Task An_operator_changes_and_undoes_without_a_family_and_the_timeline_has_the_values()
    {
        await using var rig = await ToolRig.StartAsync();
        var token = await ToolsApiTests.SignInAsync(rig, AccountRole.Operator);

        await RunAndUndoAsync("add_to_ha", new { guest = 106 });
        await RunAndUndoAsync("update_backup_job", new { job = Job, mode = "stop" });

        var timeline = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes");
        var rows =
            from entry in timeline.GetProperty("entries").EnumerateArray()
            where entry.GetProperty("kind").GetString() is "setting"
            from setting in entry.GetProperty("settings").EnumerateArray()
            where setting.GetProperty("key").GetString() is "HA state" or "Mode"
            select $"{entry.GetProperty("summary")}: {setting.GetProperty("before")} > {setting.GetProperty("after")}";
        Assert.Equal(
            [
                "Added files (106) to HA:  > stopped",
                $"Changed the backup job {Job}: snapshot > stop",
                $"Changed the backup job {Job}: stop > snapshot",
                "Removed the HA resource of files (106): stopped > ",
            ],
            rows.Order(StringComparer.Ordinal)
        );

        async Task RunAndUndoAsync(string tool, object arguments)
        {
            var answer = await rig.RunAsync(tool, arguments, confirmed: true, token);
            var undo = answer.GetProperty("result").GetProperty("undo");
            await rig.RunAsync(undo.GetProperty("tool").GetString()!, undo.GetProperty("args"), confirmed: true, token);
        }
    }

    [Theory]
    [InlineData("POST", "/cluster/ha/resources", """{"sid":"vm:104"}""")]
    [InlineData("DELETE", "/cluster/ha/resources/vm:100", null)]
    [InlineData("PUT", $"/cluster/backup/{Job}", """{"mode":"stop"}""")]
    public void The_general_tool_cannot_make_the_write_of_a_dedicated_tool(
        string method,
        string path,
        string? values
    ) =>
        Assert.All(Enum.GetValues<CallOrigin>(), origin =>
            Assert.Throws<WrongStateException>(() => SettingCall.Parse(method, path, values, origin))
        );
}
