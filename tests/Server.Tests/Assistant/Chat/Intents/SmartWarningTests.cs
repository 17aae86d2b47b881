using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class SmartWarningTests
{
    [Theory]
    [InlineData("Current_Pending_Sector", "8", "-", "8 pending sectors")]
    [InlineData("Offline_Uncorrectable", "1", "-", "1 uncorrectable sector")]
    [InlineData("Reallocated_Sector_Ct", "0 (2000 0)", "-", "")]
    [InlineData("Power_On_Hours", "26300", "-", "")]
    [InlineData("Spin_Retry_Count", "7", "NOW", "Spin_Retry_Count at or below its threshold")]
    public void ATA_attributes_give_warnings(string name, string raw, string fail, string expected)
    {
        var attribute = new SmartValue
        {
            Name = name,
            Raw = raw,
            Fail = fail,
        };

        var warnings = SmartWarnings.Find(new() { Health = "PASSED", Attributes = [attribute] });

        Assert.Equal(expected, string.Join(", ", warnings));
    }

    [Theory]
    [InlineData("Critical Warning:    0x00\nMedia and Data Integrity Errors:    0\n", "")]
    [InlineData("Critical Warning:    0x04\n", "critical warning 0x04")]
    [InlineData("Media and Data Integrity Errors:    1,024\n", "1024 media errors")]
    [InlineData("Elements in grown defect list: 3\n", "3 grown defects")]
    public void NVMe_and_SAS_reports_give_warnings(string text, string expected) =>
        Assert.Equal(expected, string.Join(", ", SmartWarnings.Find(new() { Health = "OK", Text = text })));

    [Fact]
    public async Task The_assistant_does_not_call_a_disk_with_pending_sectors_healthy()
    {
        await using var rig = await LlmRig.StartAsync();
        await rig
            .Tools.Cluster.Simulators[0]
            .AddFaultAsync(
                "smart-fail",
                "pve1",
                new Dictionary<string, string> { ["disk"] = "/dev/sdb", ["mode"] = "pending" },
                TestContext.Current.CancellationToken
            );

        var answer = await rig.AskAsync("are the disks of pve1 healthy?", provider: "built-in");

        var text = answer.GetProperty("text").GetString();
        Assert.Contains(", 1 with warnings.", text, StringComparison.Ordinal);
        Assert.Matches("- /dev/sdb: .*24 pending sectors", text);
        Assert.DoesNotContain("none fails", text, StringComparison.Ordinal);
    }
}
