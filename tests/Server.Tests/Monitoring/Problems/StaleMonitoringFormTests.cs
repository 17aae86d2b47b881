using System.Net;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Two tabs load the same form, and then both save.</summary>
public sealed class StaleMonitoringFormTests
{
    [Fact]
    public async Task A_runbook_keeps_an_approval_that_was_added_meanwhile()
    {
        const string Route = "/api/custom-runbooks";
        const string Yaml =
            "name: sample\ntrigger: {alert: guest-crashed}\nsteps:\n  - tool: start_vm\n    args: {guest: '${guest}'}\n";
        const string WithApproval = Yaml + "approval: always\n";
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var admin = await SignInAsync(rig);
        var version = (await admin.PostAsync(Route, new { yaml = Yaml }))["version"];
        await admin.SaveFormAsync($"{Route}/sample", new { yaml = WithApproval }, version);

        var refused = await admin.SaveFormAsync(
            $"{Route}/sample",
            new { yaml = Yaml + "cooldown: 30m\n" },
            version,
            HttpStatusCode.PreconditionFailed
        );
        await admin.SaveFormAsync($"{Route}/sample", new { yaml = Yaml }, version);

        Assert.Equal("EDIT_CONFLICT", $"{refused["code"]}");
        var stored = (await admin.GetAsync(Route))[0]!;
        Assert.Equal(WithApproval, $"{stored["yaml"]}");
        Assert.True((bool?)stored["steps"]![0]!["needsApproval"]);
    }

    [Fact]
    public async Task A_service_check_keeps_both_changes()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var admin = await SignInAsync(rig);
        var settings = new
        {
            name = "Unit",
            kind = "systemd",
            target = "nginx",
            enabled = false,
        };
        var added = await admin.PostAsync("/api/service-checks", new { vmid = 100, settings });
        var path = $"/api/service-checks/{added["id"]}";

        await admin.SaveFormAsync(path, settings with { target = "caddy" }, added["version"]);
        var saved = await admin.SaveFormAsync(path, settings with { name = "Proxy" }, added["version"]);

        Assert.Equal(("Proxy", "caddy"), ($"{saved["name"]}", $"{saved["settings"]!["target"]}"));
    }

    [Fact]
    public async Task An_autonomy_level_that_was_lowered_meanwhile_is_not_raised()
    {
        const string Route = "/api/monitor/autonomy";
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var admin = await SignInAsync(rig);
        var version = (await admin.GetAsync("/api/monitor/status"))["clusters"]![0]!["version"];
        await admin.SaveFormAsync(Route, new { level = 1 }, version);

        await admin.SaveFormAsync(Route, new { level = 3 }, version, HttpStatusCode.PreconditionFailed);
        var rules = await admin.SaveFormAsync(Route, new { level = 0, tag = "web" }, version);

        Assert.Equal((1, 0), ((int)rules["level"]!, (int)rules["tags"]!["web"]!));
    }

    private static async Task<JsonClient> SignInAsync(RemediationRig rig) =>
        new(rig.Cluster.Server.Http, (await rig.Cluster.Server.SignInDirectlyAsync()).Access);
}
