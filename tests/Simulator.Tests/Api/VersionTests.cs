using System.Text.Json;
using Jarvis.Simulator.Hosting;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Tests.Api;

/// <summary>The simulator responds like the Proxmox VE version that it was started with.</summary>
public sealed class VersionTests
{
    [Theory]
    [InlineData(7, "7.4-20", "7.4")]
    [InlineData(8, "8.4.21", "8.4")]
    [InlineData(9, "9.1.6", "9.1")]
    public async Task Responses_follow_the_version(int major, string version, string release)
    {
        await using var rig = await Rig.StartAsync(SimulatorCommandLine.Parse([$"--pve-version={major}"]));
        await rig.AddFaultAsync("ceph", "cluster");
        var (from8, from9) = (major >= 8, major >= 9);

        var reported = (await rig.GetAsync("/version")).Data;
        Assert.Equal(version, reported.GetProperty("version").GetString());
        Assert.Equal(release, reported.GetProperty("release").GetString());

        var package = (await rig.GetAsync("/nodes/pve1/apt/versions")).FindRow("Package", "proxmox-ve");
        Assert.StartsWith(release, package.GetProperty("Version").GetString(), StringComparison.Ordinal);

        var status = (await rig.GetAsync("/nodes/pve1/status")).Data;
        Assert.Equal((from8, from9), (Has(status, "current-kernel"), Has(status.GetProperty("memory"), "available")));

        var resources = await rig.GetAsync("/cluster/resources");
        Assert.Equal(from8, Has(resources.FindRow("id", "node/pve1"), "hastate"));
        Assert.Equal(from9, Has(resources.FindRow("id", "qemu/100"), "memhost"));
        Assert.Equal(from9, resources.Text.Contains("\"type\":\"network\"", StringComparison.Ordinal));

        var day = (await rig.GetAsync("/nodes/pve1/rrddata?timeframe=day")).Data;
        Assert.Equal((from9 ? 1440 : 70, from9), (day.GetArrayLength(), Has(day[69], "arcsize")));

        var ha = (await rig.GetAsync("/cluster/ha/status/current")).Text;
        Assert.Equal(from9, ha.Contains("fencing", StringComparison.Ordinal));

        var safety = (await rig.GetAsync("/nodes/pve1/ceph/cmd-safety?service=osd&id=0&action=stop")).Data;
        Assert.Equal(from9 ? """{"safe":true}""" : """{"safe":1,"status":""}""", safety.GetRawText());

        var check = (await rig.GetAsync("/nodes/pve1/qemu/100/migrate")).Data;
        Assert.Equal((from8, from8), (Has(check, "not_allowed_nodes"), Has(check, "mapped-resources")));

        Assert.Equal(from8 ? 200 : 501, (await rig.GetAsync("/nodes/pve1/lxc/101/interfaces")).Status);
        Assert.Equal(from9 ? 200 : 501, (await rig.GetAsync("/nodes/pve1/lxc/101/migrate")).Status);
        Assert.Equal(from9 ? 200 : 501, (await rig.GetAsync("/cluster/ha/rules")).Status);

        var resize = await rig.PutAsync("/nodes/pve3/qemu/105/resize", ("disk", "scsi0"), ("size", "+1G"));
        Assert.Equal(from8 ? JsonValueKind.String : JsonValueKind.Null, resize.Data.ValueKind);

        var stop = await rig.PostAsync("/nodes/pve3/qemu/104/status/stop", ("overrule-shutdown", "1"));
        Assert.Equal(from8 ? 200 : 400, stop.Status);

        var token = await rig.PostAsync("/access/users/root@pam/token/bare", ("privsep", "1"));
        rig.UseToken("root@pam!bare=" + token.Data.GetProperty("value").GetString());
        Assert.Equal(from8 ? 200 : 403, (await rig.GetAsync("/cluster/replication")).Status);
        Assert.Equal(from9 ? 200 : 403, (await rig.GetAsync("/nodes/pve2/replication")).Status);
    }

    [Theory]
    [InlineData("6.4.1")]
    [InlineData("8.x")]
    [InlineData("")]
    public void An_unknown_version_is_refused(string version) =>
        Assert.Contains(
            "must be 7, 8 or 9",
            Assert.Throws<ArgumentException>(() => ScenarioCatalog.Load("three-nodes").WithVersion(version)).Message,
            StringComparison.Ordinal
        );

    private static bool Has(JsonElement element, string name) => element.TryGetProperty(name, out _);
}
