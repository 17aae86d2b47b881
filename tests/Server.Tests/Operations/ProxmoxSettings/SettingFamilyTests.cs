using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.ProxmoxSettings;

/// <summary>An administrator's consent to changes of Proxmox settings, and the privileges that they need.</summary>
public sealed class SettingFamilyTests
{
    private const string Path = "/api/clusters/lab/setting-families";
    private const string PoolsOn = """{"family":"pools","enabled":true}""";

    [Fact]
    public async Task A_family_is_off_until_an_administrator_turns_it_on_and_again_after_the_cluster_is_removed()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], []) };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host);

        var refusal = await Assert.ThrowsAsync<WrongStateException>(() => RequireAsync(rig, SettingFamily.Pools));
        Assert.Equal((StateErrorKind.Permanent, CauseCode.SettingFamilyOff), (refusal.Kind, refusal.Cause));
        Assert.Contains("Settings → Allowed changes", refusal.Message, StringComparison.Ordinal);

        var (_, key) = await rig.SendAsync(
            """{"name":"script","role":"operator","ceiling":"yellow"}""",
            path: "/api/keys"
        );
        var (byKey, _) = await rig.SendAsync(
            PoolsOn,
            key.GetProperty("secret").GetString(),
            Path,
            method: HttpMethod.Put
        );
        Assert.Equal(HttpStatusCode.Forbidden, byKey);

        var (status, _) = await rig.SendAsync(PoolsOn, path: Path, method: HttpMethod.Put);
        Assert.Equal(HttpStatusCode.NoContent, status);
        await RequireAsync(rig, SettingFamily.Pools);
        await Assert.ThrowsAsync<WrongStateException>(() => RequireAsync(rig, SettingFamily.Storages));
        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();
        var changes = await events.ReadAsync(new() { Type = "cluster.changed" }, ToolRig.Cancellation);
        Assert.Contains(
            "allowed Jarvis to change pools",
            Assert.Single(changes.Items).Event.Summary,
            StringComparison.Ordinal
        );

        await rig.SendAsync("", path: "/api/clusters/lab", method: HttpMethod.Delete);
        await rig.Cluster.AddAsync("lab", host);
        await Assert.ThrowsAsync<WrongStateException>(() => RequireAsync(rig, SettingFamily.Pools));
    }

    [Theory]
    [InlineData("7.4.3", "pools storages jobs")]
    [InlineData("8.4.1", "pools mappings storages jobs")]
    [InlineData("9.1.6", "guestOptions pools mappings storages jobs")]
    public async Task The_listed_commands_grant_what_the_managing_token_lacks(string version, string lacking)
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], []) };
        var host = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "three-nodes",
                Version = version,
                PveumCommands = DocumentedCommands.Get("manage", version[..1]),
                Listen = new(IPAddress.Loopback, 0),
            },
            rig.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        rig.Cluster.Simulators.Add(host);
        await rig.Cluster.AddAsync("lab", host, host.PveumToken);

        var missing = await ListMissingAsync(rig);
        Assert.Equal(lacking.Split(' '), missing.Select(family => family.GetProperty("family").GetString()));
        Assert.All(missing, family => Assert.NotEmpty(family.GetProperty("risks").EnumerateArray()));

        // Two families can need the same role, which can be created only once.
        var commands = missing.SelectMany(family => family.GetProperty("commands").EnumerateArray());
        host.RunPveum(string.Join('\n', commands.Select(command => command.GetString()).Distinct()));
        Assert.Empty(await ListMissingAsync(rig));
    }

    [Fact]
    public void Unread_permissions_are_unknown_and_Proxmox_7_has_no_mappings()
    {
        var pools = SettingFamiliesApi.CreateView(SettingFamily.Pools, true, 9, null, PrivilegeCatalog.TokenId);
        var mappings = SettingFamiliesApi.CreateView(SettingFamily.Mappings, true, 7, null, PrivilegeCatalog.TokenId);

        Assert.Equal((SettingAccess.Unknown, SettingAccess.Unsupported), (pools.Access, mappings.Access));
        Assert.NotEmpty(pools.Commands);
    }

    private static Task RequireAsync(ToolRig rig, SettingFamily family) =>
        rig
            .Cluster.Server.Services.GetRequiredService<SettingFamilies>()
            .RequireEnabledAsync(rig.Cluster.Clusters.Only!, family, ToolRig.Cancellation);

    private static async Task<List<JsonElement>> ListMissingAsync(ToolRig rig)
    {
        await rig.TickAsync();
        var list = await rig.WithClockAsync(rig.Cluster.RequestAsync(Path));
        Assert.Equal(JsonValueKind.Null, list.GetProperty("error").ValueKind);
        return
        [
            .. list.GetProperty("families")
                .EnumerateArray()
                .Where(family => family.GetProperty("access").GetString() == "missing"),
        ];
    }
}
