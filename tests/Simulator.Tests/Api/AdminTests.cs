using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Tests.Api;

public sealed class AdminTests
{
    [Fact]
    public async Task Requests_are_counted_by_template_and_can_be_reset()
    {
        await using var rig = await Rig.StartAsync();
        await rig.GetAsync("/nodes/pve1/status");
        await rig.GetAsync("/nodes/pve2/status");
        await rig.GetAsync("/version");
        var counts = (await rig.AdminAsync("GET", "/requests")).Root;
        Assert.Equal(3, counts.GetProperty("total").GetInt32());
        Assert.Equal(2, counts.GetProperty("byPath").GetProperty("GET /nodes/{node}/status").GetInt32());
        await rig.AdminAsync("DELETE", "/requests");
        Assert.Equal(0, (await rig.AdminAsync("GET", "/requests")).Root.GetProperty("total").GetInt32());
    }

    [Fact]
    public async Task The_state_hash_changes_only_when_the_state_changes()
    {
        await using var rig = await Rig.StartAsync();
        var before = await GetStateHashAsync(rig);
        Assert.Equal(before, await GetStateHashAsync(rig));
        await rig.AddFaultAsync("guest-crash", "102");
        Assert.NotEqual(before, await GetStateHashAsync(rig));
    }

    [Fact]
    public async Task Time_can_be_advanced()
    {
        await using var rig = await Rig.StartAsync();
        var before = (await rig.GetAsync("/nodes/pve1/time")).Data.GetProperty("time").GetInt64();
        await rig.AdminAsync("POST", "/time", "{\"advance\":3600}");
        Assert.Equal(before + 3600, (await rig.GetAsync("/nodes/pve1/time")).Data.GetProperty("time").GetInt64());
    }

    [Theory]
    [InlineData("/faults", "{\"kind\":\"flood\",\"target\":\"x\"}", "unknown fault 'flood'; valid faults: guest-crash")]
    [InlineData("/faults", "{\"kind\":\"node-off\",\"target\":\"pve9\"}", "valid targets: pve1, pve2, pve3")]
    [InlineData(
        "/faults",
        "{\"kind\":\"errors\",\"target\":\"*\",\"params\":{\"colour\":\"red\"}}",
        "errors takes status, path, probability"
    )]
    [InlineData("/faults", "[]", "the body must be a JSON object")]
    [InlineData("/mend", "{\"node\":\"pve9\"}", "unknown node 'pve9'; valid nodes: pve1, pve2, pve3")]
    [InlineData("/time", "{\"advance\":-1}", "advance must be a number of seconds")]
    public async Task Invalid_input_is_rejected_with_the_valid_values(string path, string body, string text)
    {
        await using var rig = await Rig.StartAsync();
        var reply = await rig.AdminAsync("POST", path, body);
        Assert.Equal(400, reply.Status);
        Assert.Contains(text, reply.Root.GetProperty("error").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Faults_are_listed_until_they_are_removed()
    {
        await using var rig = await Rig.StartAsync();
        var id = await rig.AddFaultAsync("slow", "pve1", ("seconds", "0"));
        Assert.Equal(
            id,
            (await rig.AdminAsync("GET", "/faults")).Root.GetProperty("faults")[0].GetProperty("id").GetString()
        );
        Assert.Equal(200, (await rig.AdminAsync("DELETE", "/faults/" + id)).Status);
        Assert.Equal(404, (await rig.AdminAsync("DELETE", "/faults/" + id)).Status);
    }

    [Theory]
    [InlineData("--scenario moon", "homelab, three-nodes, fleet")]
    [InlineData("--colour red", "--scenario homelab|three-nodes|fleet")]
    [InlineData("--listen here", "127.0.0.1:8006")]
    [InlineData("--speed 0", "above 0")]
    [InlineData("--pve-version 6", "--pve-version must be one of 7, 8, 9, not '6'")]
    [InlineData("--seed", "needs a value")]
    [InlineData("--nodes 3", "require --scenario fleet")]
    [InlineData("--user root@pam", "must be used together")]
    [InlineData("--clock-origin soon", "2026-01-31T12:00:00Z")]
    public void An_invalid_flag_is_rejected_with_the_valid_values(string line, string text)
    {
        var error = Assert.Throws<ArgumentException>(() => SimulatorCommandLine.Parse(line.Split(' ')));
        Assert.Contains(text, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Valid_flags_are_parsed_into_options()
    {
        var options = SimulatorCommandLine.Parse(
            "--scenario fleet --nodes 4 --guests 9 --listen 127.0.0.1:0 --admin-port 0 --speed=144 --single-endpoint".Split(
                ' '
            )
        );
        Assert.Equal(
            ("fleet", 4, 9, 0, 144.0, true),
            (options.Scenario, options.Nodes, options.Guests, options.AdminPort, options.Speed, options.SingleEndpoint)
        );
    }

    [Fact]
    public async Task A_single_endpoint_serves_all_nodes()
    {
        await using var rig = await Rig.StartAsync(new SimulatorOptions { SingleEndpoint = true });
        Assert.Single(rig.Host.Endpoints);
        Assert.Equal(200, (await rig.GetAsync("/nodes/pve3/status")).Status);
    }

    private static async Task<string> GetStateHashAsync(Rig rig) =>
        (await rig.AdminAsync("GET", "/state")).Root.GetProperty("hash").GetString()!;
}
